name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  run:
    name: ${{ matrix.part }}
    env:
      PART: ${{ matrix.part }}
      # Everything runs each night, for a release's tag, and on request.
      ALL: ${{ (github.event_name == 'schedule' || github.event_name == 'workflow_dispatch' || github.ref_type == 'tag') && 'all' || '' }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { part: lint, minutes: 20 }
          - { part: package, minutes: 20 }
          - { part: gate, minutes: 30 }
          - { part: test, minutes: 30 }
          - { part: slow, minutes: 180 }
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          # The gate compares with the previous commit.
          fetch-depth: 2
          persist-credentials: false

      # Only the host can change this, so the job starts its container itself.
      - name: Allow user namespaces, which the sandbox needs
        run: sudo sysctl --write kernel.apparmor_restrict_unprivileged_userns=0

      # Tests of every sandbox layer need more than a site's container allows, and an init process.
      # Chromium needs the shared memory.
      # The checkout is copied because git refuses a repository that belongs to another user.
      - name: Run .ci/run ${{ env.ALL }} ${{ matrix.part }} as root on Debian
        run: |
          docker run --rm --init --shm-size 2g \
            --security-opt seccomp=unconfined \
            --security-opt systempaths=unconfined \
            --security-opt apparmor=unconfined \
            --volume "$PWD:/checkout:ro" --env ALL --env PART node:26-bookworm \
            bash -c 'cp -R /checkout /truthlab && exec /truthlab/.ci/run $ALL "$PART"'
