/** Bundles the usual `check` into one script. V8 can cache the compiled code of a script, in every version of Node. */
import { createHash } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { build } from 'esbuild';

/** `quick-start.ts` leaves the commands that need these modules to the whole package. */
const LEFT_OUT = /usage\/parser\.ts$|\/(systems|user-stores)\/|check-run\.ts$|report\/write\.ts$/;

const leaveOut = {
  name: 'leave out',
  setup: ({ onResolve }) =>
    onResolve({ filter: LEFT_OUT }, ({ kind }) =>
      kind === 'dynamic-import' ? { external: true } : null,
    ),
};
const { outputFiles } = await build({
  entryPoints: ['src/cli/check/quick-start.ts'],
  bundle: true,
  write: false,
  packages: 'external',
  platform: 'node',
  format: 'cjs',
  target: 'node20',
  define: { 'import.meta.url': 'ownUrl', 'process.features.require_module': 'true' },
  plugins: [leaveOut],
  logLevel: 'warning',
});
// A script from a cache cannot import modules by itself.
const code = outputFiles[0].text.replaceAll(/\bimport\(/g, 'importModule(');
const hash = createHash('sha256').update(code).digest('hex').slice(0, 16);
const script = `/*${hash}*/(function (module, require, ownUrl, importModule) {\n${code}})\n`;
writeFileSync('dist/bundle/check-script.js', script);
