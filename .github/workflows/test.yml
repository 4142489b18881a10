name: Test
on:
  push:
    branches: [main]
  pull_request:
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
      - run: npm test
  # The two jobs below run what `npm run test:all` runs, on several machines. The job above has the types and the linter.
  unit-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        paths:
          - test/analysis/causes/ test/analysis/choose/ test/analysis/sweep/ test/analysis/workers/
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
      - run: npm run test:all -- ${{ matrix.paths }}
  browser-tests:
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 22
      - run: node scripts/setup.mjs --browser
      - run: npm run unused
      - run: npm run build
      - run: npx playwright test --forbid-only
        env:
          TEST_SAMPLE: test:all
