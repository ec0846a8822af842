name: Gate and sweep

on:
  schedule:
    - cron: '17 18 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  checks:
    name: ${{ matrix.run }} ${{ matrix.shard }}
    strategy:
      fail-fast: false
      matrix:
        run: [release, sweep]
        shard: [1, 2, 3, 4, 5, 6]
    runs-on: ubuntu-latest
    # The browsers are Debian's packages.
    container:
      image: node:26-bookworm
      options: --init --shm-size=1g
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
          persist-credentials: false
      # The checkout belongs to the runner's user, and the tests clone it.
      - run: chown -R root .
      - run: npm ci
      - run: npm run install-browsers -- --all
      # The runners lack the external data, which may not be published.
      - run: npm run test:${{ matrix.run }} -- --shard ${{ matrix.shard }}/6 --allow-skipped
      - uses: actions/upload-artifact@v6
        if: always()
        with:
          name: results-${{ matrix.run }}-${{ matrix.shard }}
          path: test-results/checks
