name: Test

on:
  workflow_call:
    inputs:
      name:
        description: Names the results
        type: string
        required: true
      options:
        description: For .ci/run
        type: string
        default: ''

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.options == '' && 120 || 350 }}
    # The scripts require Debian. The lab needs loop devices, control groups, and a directory that is not on an overlay.
    container:
      image: debian:12
      options: --privileged --init
      volumes:
        - /dev:/dev
        - /var/tmp:/var/tmp
    steps:
      - name: Install git
        run: apt-get update && apt-get install -y --no-install-recommends ca-certificates git
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the lint and the scenario earlier-release read earlier commits
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        if: contains(inputs.options, '--shard')
        with:
          init-shell: none
      - name: Build and test
        shell: bash
        env:
          OPTIONS: ${{ inputs.options }}
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          read -r -a options <<<"$OPTIONS"
          .ci/run "${options[@]}"
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: results-${{ inputs.name }}
          path: build/results
