import { defineConfig, type Plugin, type ViteUserConfig } from 'vitest/config';

const CONTRACT = 'src/user-stores/compose/contract.docker.test.ts';
const MINUTE_MS = 60_000;

const ONLY_COMPUTING = { setupFiles: ['scripts/tests/no-real-time.js'] };

const TAGS = [
  { name: 'nightly', description: 'A variation or a longer form of a test in the gate' },
];

/**
 * Vitest keeps a module's exports as getters in a hash table, so V8 cannot inline a call of an
 * imported function. This makes them plain properties once the module has run, so a module must not
 * export a `let`. V8 gives up the hash table when `for…in` meets the object as a prototype.
 */
const PLAIN_EXPORTS: Plugin = {
  name: 'plain-exports',
  enforce: 'post',
  transform(code, path) {
    if (!path.endsWith('.ts')) return null;
    const ending = `
      for (const [name, value] of Object.entries(__vite_ssr_exports__))
        Object.defineProperty(__vite_ssr_exports__, name, { value, writable: true });
      for (const _ in Object.create(__vite_ssr_exports__));`;
    return { code: code + ending, map: null };
  },
};

/** @param timeoutMs only ends a test that hangs. Even a busy machine must stay far below it */
function defineProject(name: string, include: string, timeoutMs: number, options: object = {}) {
  // A process for each file would take as long as the tests. No module keeps state between tests.
  const shared = { isolate: false, testTimeout: timeoutMs, hookTimeout: timeoutMs };
  // The projects import the same modules. Without the cache, each spends 10 s or more to transform
  // them again.
  const experimental = { fsModuleCache: true };
  // Other tests would pull and build images whenever they start a night.
  const env = /\.(docker|kubernetes)\./.test(include) ? {} : { DOCKER_HOST: 'unix:///no-engine' };
  return {
    plugins: [PLAIN_EXPORTS],
    test: { name, env, include: [include], tags: TAGS, experimental, ...shared, ...options },
  };
}

const filesEndingIn = (suffix: string) =>
  `{bench,checker,compat,docs,workloads,src}/**/*.${suffix}`;

/** The name of a test file says which project it is in. CONTRIBUTING.md says when each runs. */
const config: ViteUserConfig = defineConfig({
  test: {
    // By default, vitest leaves one core free. On two cores, that is half of them.
    maxWorkers: '100%',
    tags: TAGS,
    globalSetup: ['scripts/tests/plain-environment.js', 'scripts/tests/no-leftovers.js'],
    projects: [
      defineProject('fast', filesEndingIn('test.ts'), 5 * MINUTE_MS, {
        setupFiles: ['scripts/tests/busy-machine.js'],
        expect: { poll: { timeout: MINUTE_MS } },
        exclude: ['**/*.{random,slow,virtual,realtime,browser,docker,kubernetes}.test.ts'],
      }),
      defineProject('random', filesEndingIn('random.test.ts'), 10 * MINUTE_MS, ONLY_COMPUTING),
      defineProject('slow', filesEndingIn('slow.test.ts'), 10 * MINUTE_MS, ONLY_COMPUTING),
      defineProject('virtual', filesEndingIn('virtual.test.ts'), 10 * MINUTE_MS, {
        setupFiles: ['scripts/tests/busy-machine.js'],
      }),
      defineProject('realtime', filesEndingIn('realtime.test.ts'), 10 * MINUTE_MS),
      defineProject('browser', filesEndingIn('browser.test.ts'), 10 * MINUTE_MS),
      defineProject('contract', CONTRACT, 15 * MINUTE_MS),
      defineProject('docker', filesEndingIn('docker.test.ts'), 15 * MINUTE_MS, {
        exclude: [CONTRACT],
      }),
      defineProject('kubernetes', filesEndingIn('kubernetes.test.ts'), 15 * MINUTE_MS),
    ],
  },
});

export default config;
