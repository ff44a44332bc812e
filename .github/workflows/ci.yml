name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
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
          fetch-depth: 0 # the lint compares with an earlier commit
          persist-credentials: false
      - name: Build and test
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          .ci/run
      - uses: actions/upload-artifact@v4
        if: failure()
        with:
          name: results
          path: build/results
