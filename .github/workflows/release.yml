# Builds the files of a release. It gets no key and publishes nothing (docs/development/releasing.md#github-workflows).
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

jobs:
  ci:
    uses: ./.github/workflows/ci.yml
  long:
    uses: ./.github/workflows/long.yml
  build:
    needs: [ci, long]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    # The oldest Debian that the packages support.
    container: node:24-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: npm run release -- --tag "$GITHUB_REF_NAME" --out build/release
      - uses: actions/upload-artifact@v4
        with:
          name: holdfast-${{ github.ref_name }}
          path: build/release
          if-no-files-found: error
