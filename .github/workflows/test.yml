name: Test and publish
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: npm test
  # The two jobs below run what `npm run test:all` runs, on several machines. The job above has the types and the linter.
  unit-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        paths:
          - test/analysis/advice/ test/analysis/answer/ test/analysis/causes/ test/analysis/choose/ test/analysis/sweep/ test/analysis/workers/
          - test/tools/ test/analysis/configFiles/
          - test/analysis/results/ test/analysis/documents/ test/analysis/export/ test/analysis/learn/ test/stories/
          - test/labs/ test/simulation/ test/golden/
          - test/app/ test/drawing/
          - test/base/ test/entry/ test/compat/ test/docs/ test/layers. test/sampleTests. test/spelling.
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: npm run test:all -- ${{ matrix.paths }}
  browser-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      - run: node scripts/setup.mjs --browser
      - run: npm run unused
      - run: npm run build
      - run: npx playwright test --forbid-only
        env:
          TEST_SAMPLE: test:all
  # In the repository's settings, set Pages > Source to "GitHub Actions" first.
  publish:
    needs: [test, unit-tests, browser-tests]
    if: github.ref == 'refs/heads/main' && github.event_name != 'pull_request'
    concurrency: pages
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deploy.outputs.page_url }}
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
          cache: npm
      # This also builds the page and the command.
      - run: npm ci
      - run: node lib/cli.js site _site
      - uses: actions/upload-pages-artifact@v5
      - id: deploy
        uses: actions/deploy-pages@v5
