/** Builds `dist/`: this is `npm run build`. It checks no types. */
import { rmSync } from 'node:fs';
import { build } from 'esbuild';
import { execa } from 'execa';

/**
 * The command, the `exports` of package.json and the worker threads, by their names in the bundle.
 */
const ENTRY_POINTS = {
  command: 'src/cli/main.ts',
  index: 'src/index.ts',
  checker: 'checker/index.ts',
  formats: 'checker/formats/index.ts',
  vitest: 'checker/in-your-tests/vitest/to-be-linearizable.ts',
  workers: 'checker/faster/workers/check-with-workers.ts',
  workloads: 'workloads/index.ts',
  'checker-worker': 'checker/faster/workers/worker.ts',
  'simulate-worker': 'src/worker.ts',
  'wasm-worker': 'src/user-stores/programs/simulated/wasi/worker.ts',
  'javascript-worker': 'src/user-stores/programs/simulated/javascript/worker.ts',
};
const COMMON = { bundle: true, logLevel: 'warning' };
const FOR_NODE = { ...COMMON, packages: 'external', platform: 'node', target: 'node20' };

try {
  await bundlePages();
  await bundlePackage();
  await compileModules();
} catch (error) {
  // esbuild and the compiler have printed their errors.
  if (error.errors === undefined && error.exitCode === undefined) throw error;
  process.exitCode = 1;
}

/** The scripts and styles that reports embed. */
function bundlePages() {
  const files = [
    'browser/copy.ts',
    'browser/night.ts',
    'browser/report.ts',
    'style/night.css',
    'style/report.css',
  ];
  return build({
    ...COMMON,
    entryPoints: files.map((file) => `src/report/${file}`),
    minify: true,
    target: ['chrome120', 'firefox121', 'safari17'],
    outbase: '.',
    outdir: 'dist',
  });
}

/** What users run and import. Node starts sooner with a few large files. */
function bundlePackage() {
  const outdir = 'dist/bundle';
  rmSync(outdir, { recursive: true, force: true });
  return build({ ...FOR_NODE, entryPoints: ENTRY_POINTS, splitting: true, format: 'esm', outdir });
}

/** The type declarations, and the modules that the image of a node copies. */
function compileModules() {
  return execa({ preferLocal: true, stdio: 'inherit' })`tsc -p tsconfig.build.json --noCheck`;
}
