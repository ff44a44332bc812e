name: Nightly

on:
  schedule:
    - cron: '17 1 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  sanitizers:
    uses: ./.github/workflows/test.yml
    with:
      name: sanitizers
      options: --sanitizers

  lab:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    uses: ./.github/workflows/test.yml
    with:
      name: shard-${{ matrix.shard }}
      options: --shard ${{ matrix.shard }}/${{ strategy.job-total }}
