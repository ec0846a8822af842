name: Test

on:
  pull_request:
  # A push to main is tested by pages.yml, before it publishes.
  workflow_call:
    inputs:
      systems:
        description: The runners' labels, as a JSON array
        type: string
        required: true

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}-${{ inputs.systems }}
  cancel-in-progress: true

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: ${{ fromJSON(inputs.systems || '["ubuntu-latest", "macos-latest", "windows-latest"]') }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      # npm 12 has stricter defaults than the npm that comes with Node.
      - run: npm install --global npm@12
      - run: npm ci
      # The browser tests use the Chrome that the runners come with.
      - run: npm run test:ci
      - run: npm test -- installation
        # PowerShell may swallow the two hyphens.
        shell: bash
