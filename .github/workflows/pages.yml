# Needs "GitHub Actions" as the source under Settings > Pages.
name: Publish the site

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: pages
  # A newer push must not wait for this one's tests on the other systems.
  cancel-in-progress: true

jobs:
  linux:
    uses: ./.github/workflows/test.yml
    with:
      systems: '["ubuntu-latest"]'

  other-systems:
    uses: ./.github/workflows/test.yml
    with:
      systems: '["macos-latest", "windows-latest"]'

  build:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run build
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  deploy:
    needs: [linux, build]
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
