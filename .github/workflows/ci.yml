name: ci
on:
  push:
    branches: [main]
  pull_request:

jobs:
  verify:
    runs-on: ubuntu-latest
    strategy:
      matrix:
        node: ["20.19", "22", "24", "26"]
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # Runs `npm ci` and the build, and proves that a fresh clone can be installed as the manual says.
      - run: npm pack "$GITHUB_WORKSPACE" && npm install --prefix . ./splitbrain-*.tgz
        working-directory: ${{ runner.temp }}
      # Its tests include the compatibility tests, in compat/.
      - run: npm run verify
  test:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: "22"
          cache: npm
      - run: sudo apt-get update && sudo apt-get install --yes docker-registry
      - run: npm ci && npm test && npm run test:long
        env:
          SPLITBRAIN_REQUIRE_DOCKER: "1"
  # README's two commands. These machines have no Docker, so the tests in containers are skipped.
  macos:
    runs-on: macos-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: "24"
          cache: npm
      - run: npm ci && npm start
      - run: npm ci && npm test
  workflows:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - run: go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
