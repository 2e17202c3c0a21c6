# docs/development/releasing.md#github-workflows
name: Long tests

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    # Applies to each shard.
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6]
    container:
      # The tests unpack their tools from Debian's packages.
      image: node:24-bookworm
      # They also create network namespaces and mounts, and need an init process that reaps killed servers.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v4
        with:
          # Some tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: npm run test:long -- --shard "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
          HOLDFAST_NO_SKIPS: '1'
          # The checkout belongs to another user than the container's.
          GIT_CONFIG_COUNT: '1'
          GIT_CONFIG_KEY_0: safe.directory
          GIT_CONFIG_VALUE_0: '*'
