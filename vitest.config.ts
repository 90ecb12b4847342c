import { defineConfig, type ViteUserConfig } from 'vitest/config';

const MAIN_JOB = 'src/cli/main-job.docker.test.ts';
const MINUTE_MS = 60_000;

/** For the tests that `.ci/test.js` runs with the lowest priority. */
const BACKGROUND = { setupFiles: ['.ci/no-real-time.js'] };

const TAGS = [
  { name: 'nightly', description: 'A variation or a longer form of a test in the gate' },
];

function defineProject(name: string, include: string, timeoutMs: number, options: object = {}) {
  // A process for each file would take as long as the tests. No module keeps state between tests.
  const shared = { isolate: false, testTimeout: timeoutMs, hookTimeout: timeoutMs };
  // The projects import the same modules. Without the cache, each spends 10 s or more to transform them again.
  const experimental = { fsModuleCache: true };
  // Other tests would pull and build images whenever they start a night.
  const env = /\.(docker|kubernetes)\./.test(include) ? {} : { DOCKER_HOST: 'unix:///no-engine' };
  return {
    test: { name, env, include: [include], tags: TAGS, experimental, ...shared, ...options },
  };
}

const filesEndingIn = (suffix: string) => `{bench,checker,docs,workloads,src}/**/*.${suffix}`;

/** The name of a test file says which project it is in. CONTRIBUTING.md says when each runs. */
const config: ViteUserConfig = defineConfig({
  test: {
    // By default, vitest leaves one core free. On two cores, that is half of them.
    maxWorkers: '100%',
    tags: TAGS,
    globalSetup: '.ci/no-leftovers.js',
    projects: [
      defineProject('fast', filesEndingIn('test.ts'), MINUTE_MS, {
        exclude: ['**/*.{random,slow,realtime,browser,docker,kubernetes}.test.ts'],
      }),
      defineProject('random', filesEndingIn('random.test.ts'), 10 * MINUTE_MS, BACKGROUND),
      defineProject('slow', filesEndingIn('slow.test.ts'), 10 * MINUTE_MS, BACKGROUND),
      defineProject('realtime', filesEndingIn('realtime.test.ts'), 10 * MINUTE_MS),
      defineProject('browser', filesEndingIn('browser.test.ts'), 10 * MINUTE_MS),
      defineProject('main-job', MAIN_JOB, 15 * MINUTE_MS),
      defineProject('docker', filesEndingIn('docker.test.ts'), 15 * MINUTE_MS, {
        exclude: [MAIN_JOB],
      }),
      defineProject('kubernetes', filesEndingIn('kubernetes.test.ts'), 15 * MINUTE_MS),
    ],
  },
});

export default config;
