# Builds the files of a tag, and attaches them with their provenance to a draft release. docs/releasing.md has the checklist.
#
# This workflow has never run on GitHub. It passes actionlint, but a hosted runner's disk or time limit may need changes.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

jobs:
  # It runs the build scripts of all dependencies, so it can neither sign nor publish. It uses no cache.
  build:
    name: Build
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    permissions:
      contents: read
    # Debian 12 with rustup and git, as root. Its C library goes into the image.
    container: rust:bookworm
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Let git read the clone, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Check that the tag names the version
        run: |
          version=$(sed -n 's/^version = "\(.*\)"$/\1/p' Cargo.toml)
          if [ "$GITHUB_REF_NAME" != "v$version" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but Cargo.toml has the version $version. Tag the release's commit as v$version."
            exit 1
          fi
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install && rustup target add x86_64-pc-windows-gnu
      - name: Install Debian's security updates and the packaging tools
        run: apt-get update && apt-get upgrade --yes && ops/rig/install.sh
        env:
          DEBIAN_FRONTEND: noninteractive
      - run: cargo fetch --locked
      - run: ops/package/release.sh out
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: out
          if-no-files-found: error
          compression-level: 0
          retention-days: 7

  # It runs no code of the repository.
  attach:
    name: Attach
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write # to create the release
      id-token: write # to get the certificate that signs the provenance
      attestations: write # to store the provenance
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
          path: out
      - run: sha256sum --check --strict SHA256SUMS
        working-directory: out
      - name: Sign the provenance
        id: provenance
        uses: actions/attest@v4
        with:
          subject-path: out/*
      - name: Create the draft
        run: |
          cp "$BUNDLE" "out/passquorum-${GITHUB_REF_NAME#v}.sigstore.json"
          gh release create "$GITHUB_REF_NAME" out/* --draft --verify-tag --title "passquorum ${GITHUB_REF_NAME#v}" \
            --notes "Read the upgrade steps in the [change log]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md) first."
        env:
          BUNDLE: ${{ steps.provenance.outputs.bundle-path }}
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
