# Tests every night what the store promises. Written by: splitbrain init --github
name: nightly
on:
  schedule:
    - cron: 17 2 * * *
  workflow_dispatch:
    inputs:
      budget:
        description: Time for all runs together
        default: 90m
permissions:
  contents: read
env:
  BUDGET: ${{ inputs.budget || '90m' }}
jobs:
  night:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Remember earlier nights
        uses: actions/cache/restore@v5
        with:
          path: |
            results/night-*/night.json
            results/night-*/failures.jsonl
          key: nights-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: nights-
      - run: npx splitbrain nightly --budget "$BUDGET"
      - name: Remember this night
        if: always()
        uses: actions/cache/save@v5
        with:
          path: |
            results/night-*/night.json
            results/night-*/failures.jsonl
          key: nights-${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: night
          path: results
          overwrite: true
  # Added by hand: the long tests and their variations, with new seeds.
  long-tests:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      # The command prints the seed, and so does the title of each random test.
      - run: SPLITBRAIN_TEST_SEED=$((RANDOM * 32768 + RANDOM)) npm run test:nightly
        env:
          SPLITBRAIN_REQUIRE_DOCKER: "1"
