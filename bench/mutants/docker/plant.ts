import { cpSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { build, type Plugin } from 'esbuild';

/** What a run in containers reads from the package. */
const PARTS = ['package.json', 'bin', 'dist', 'docker', 'scenarios'];

/**
 * A mutant must use the classes of its node. A second copy of one could not read their private
 * fields.
 */
const USE_COMPILED_STORE: Plugin = {
  name: 'use the compiled store',
  setup: ({ onResolve }) =>
    onResolve({ filter: /\/src\// }, ({ path }) => ({
      path: path.replace(/^.*\/src\/(.*)\.ts$/, '../../../$1.js'),
      external: true,
    })),
};

/**
 * Makes a copy of the built package whose nodes have a mistake of the list. A run builds the image
 * of its nodes from its own package, so the one that we ship needs no way to load the catalogue.
 *
 * @param copy a folder that does not exist yet
 */
export async function plantInCopy(root: string, copy: string, id: string): Promise<void> {
  for (const part of PARTS) cpSync(join(root, part), join(copy, part), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'));
  const entry = join(copy, 'dist/src/store/server/host');
  renameSync(join(entry, 'main.js'), join(entry, 'correct-main.js'));
  await build({
    entryPoints: [join(root, 'bench/mutants/docker/list.ts')],
    outfile: join(entry, 'list.js'),
    bundle: true,
    format: 'esm',
    plugins: [USE_COMPILED_STORE],
  });
  writeFileSync(
    join(entry, 'main.js'),
    `import { withDefaults } from '../rules.js';
import { findRules } from './list.js';
const rules = withDefaults({});
for (const [part, broken] of Object.entries(findRules(${JSON.stringify(id)})))
  Object.assign(rules[part], broken);
await import('./correct-main.js');
`,
  );
}
