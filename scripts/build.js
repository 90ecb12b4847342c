/** Builds `dist/`: this is `npm run build`. It checks no types. */
import { createHash } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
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
  await bundleQuickCheck();
  writeReleasedNodeEntry();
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

/** The usual `check` as one script, whose compiled code `bin/load-cached.cjs` can cache. */
async function bundleQuickCheck() {
  // `quick-start.ts` leaves the commands that need these modules to the whole package.
  const filter = /usage\/parser\.ts$|\/(systems|user-stores)\/|check-run\.ts$|report\/write\.ts$/;
  const leaveOut = {
    name: 'leave out',
    setup: ({ onResolve }) =>
      onResolve({ filter }, ({ kind }) => (kind === 'dynamic-import' ? { external: true } : null)),
  };
  const { outputFiles } = await build({
    ...FOR_NODE,
    entryPoints: ['src/cli/check/quick-start.ts'],
    write: false,
    format: 'cjs',
    define: { 'import.meta.url': 'ownUrl', 'process.features.require_module': 'true' },
    plugins: [leaveOut],
  });
  // A script from a cache cannot import modules by itself.
  const code = outputFiles[0].text.replaceAll(/\bimport\(/g, 'importModule(');
  const hash = createHash('sha256').update(code).digest('hex').slice(0, 16);
  const script = `/*${hash}*/(function (module, require, ownUrl, importModule) {\n${code}})\n`;
  writeFileSync('dist/bundle/check-script.js', script);
}

/** Users start a node of the bundled store with this path, so it stays wherever the source is. */
function writeReleasedNodeEntry() {
  mkdirSync('dist/src/node/host', { recursive: true });
  writeFileSync('dist/src/node/host/main.js', "import '../../store/server/host/main.js';\n");
}

/** The type declarations, and the modules that the image of a node copies. */
function compileModules() {
  return execa({ preferLocal: true, stdio: 'inherit' })`tsc -p tsconfig.build.json --noCheck`;
}
