# Runs the parts of tests/run side by side. What is tested is decided there, not here.
name: tests

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        part: [check, bare, sanitizers, stories]
    container:
      image: debian:12
      # The lab boots containers of its own. Their overlays cannot lie on Docker's, so they get a volume.
      options: --init --privileged --cgroupns=host --volume /var/tmp
    steps:
      # Without git, the next step would download a tarball instead of cloning.
      - name: Install git
        run: |
          apt-get update
          apt-get install -y --no-install-recommends ca-certificates git
          git config --system safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - run: tests/run ${{ matrix.part }}
