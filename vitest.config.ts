import { defineConfig, type ViteUserConfig } from 'vitest/config';

const MAIN_JOB = 'src/cli/main-job.docker.test.ts';
const MINUTE_MS = 60_000;

function defineProject(name: string, include: string, timeoutMs: number, exclude: string[] = []) {
  // A process for each file would take as long as the tests. No module keeps state between tests.
  const shared = { isolate: false, testTimeout: timeoutMs, hookTimeout: timeoutMs };
  // The projects import the same modules. Without the cache, each spends 10 s or more to transform them again.
  const experimental = { fsModuleCache: true };
  return { test: { name, include: [include], exclude, experimental, ...shared } };
}

const filesEndingIn = (suffix: string) => `{bench,checker,workloads,src}/**/*.${suffix}`;

/** The name of a test file says which project it is in. ARCHITECTURE.md says when each runs. */
const config: ViteUserConfig = defineConfig({
  test: {
    // By default, vitest leaves one core free. On two cores, that is half of them.
    maxWorkers: '100%',
    globalSetup: '.ci/no-leftovers.js',
    projects: [
      defineProject('fast', filesEndingIn('test.ts'), MINUTE_MS, [
        '**/*.{random,slow,docker,kubernetes}.test.ts',
      ]),
      defineProject('random', filesEndingIn('random.test.ts'), 10 * MINUTE_MS),
      defineProject('slow', filesEndingIn('slow.test.ts'), 10 * MINUTE_MS),
      defineProject('main-job', MAIN_JOB, 15 * MINUTE_MS),
      defineProject('docker', filesEndingIn('docker.test.ts'), 15 * MINUTE_MS, [MAIN_JOB]),
      defineProject('kubernetes', filesEndingIn('kubernetes.test.ts'), 15 * MINUTE_MS),
    ],
  },
});

export default config;
