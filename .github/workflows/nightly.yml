# Tests the claims of the store every night. Written by: splitbrain init --github
# Changed by hand: a longer budget, and a night fails if it cannot start containers.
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
  actions: read
concurrency:
  group: splitbrain-nightly
env:
  BUDGET: ${{ inputs.budget || '90m' }}
jobs:
  night:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.budget && 360 || 150 }}
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          submodules: recursive
          lfs: true
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Remember earlier nights
        id: earlier
        uses: actions/cache/restore@v5
        with:
          path: |
            results/night-*/night.json
            results/night-*/failures.jsonl
          key: nights:.:${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: |
            nights:.:
            nights-
      - name: Stop if earlier nights were lost
        id: missing
        if: steps.earlier.outputs.cache-matched-key == ''
        env:
          GH_TOKEN: ${{ github.token }}
          NODE_USE_ENV_PROXY: "1"
          KEY: "nights:.:"
        run: |
          caches=$(node --eval '
            const { GITHUB_API_URL, GITHUB_REPOSITORY, GITHUB_REF, GH_TOKEN, KEY } = process.env;
            const query = new URLSearchParams({ key: KEY, ref: GITHUB_REF });
            fetch(GITHUB_API_URL + "/repos/" + GITHUB_REPOSITORY + "/actions/caches?" + query, {
              headers: { authorization: "Bearer " + GH_TOKEN },
            }).then((reply) => reply.json()).then((list) => console.log(String(list.total_count)));
          ') || caches=unknown
          if [ "$caches" = 0 ]; then
            echo 'first=true' >> "$GITHUB_OUTPUT"
            echo '::warning::No earlier night was found, so this one starts without their bugs and evidence. That is normal for the first night. GitHub also deletes a cache that was not used for 7 days.'
          else
            echo '::error::The earlier nights could not be restored, so this night would forget their open bugs. Run the job again.'
            exit 1
          fi
      - run: npx splitbrain nightly --budget "$BUDGET" --docker always
      - name: Remember this night
        if: always() && (steps.earlier.outputs.cache-matched-key != '' || steps.missing.outputs.first == 'true')
        uses: actions/cache/save@v5
        with:
          path: |
            results/night-*/night.json
            results/night-*/failures.jsonl
          key: nights:.:${{ github.run_id }}-${{ github.run_attempt }}
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: night
          path: results
          overwrite: true
          retention-days: 7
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
      - run: sudo apt-get update && sudo apt-get install --yes docker-registry
      # The command prints the seed, and so does the title of each random test.
      - run: SPLITBRAIN_TEST_SEED=$((RANDOM * 32768 + RANDOM)) npm run test:nightly
        env:
          SPLITBRAIN_REQUIRE_DOCKER: "1"
