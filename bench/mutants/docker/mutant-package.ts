import { cpSync, readdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** What a run in Docker needs of this package. */
const PARTS = ['bin', 'dist', 'docker', 'scenarios', 'package.json', 'splitbrain.yaml'];
const MISTAKES = 'src/systems/raft-kv/mistakes.js';

/** Copies the built package to a new folder. All nodes that the copy starts have the bug. */
export function copyWithBug(root: string, folder: string, id: string): void {
  for (const part of PARTS) cpSync(join(root, part), join(folder, part), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  const node = join(folder, 'dist/src/node');
  // From here, the catalogue's imports lead to dist/src, as they do in dist-bench/.
  const catalogue = join(node, 'mutants');
  cpSync(join(root, 'dist-bench/bench/mutants/catalogue'), catalogue, { recursive: true });
  // A node's image has no src/systems.
  cpSync(join(root, 'dist', MISTAKES), join(catalogue, 'mistakes.js'));
  for (const name of readdirSync(catalogue).filter((one) => one.endsWith('.js'))) {
    const code = readFileSync(join(catalogue, name), 'utf8');
    writeFileSync(join(catalogue, name), code.replace(`../../../${MISTAKES}`, './mistakes.js'));
  }
  renameSync(join(node, 'server.js'), join(node, 'correct-server.js'));
  writeFileSync(join(node, 'server.js'), flawedServer(id));
}

function flawedServer(id: string): string {
  return `import { Server as CorrectServer } from './correct-server.js';
import { MUTANTS } from './mutants/index.js';

const { rules } = Object.values(MUTANTS).flat().find(({ id }) => id === '${id}');

export class Server extends CorrectServer {
  constructor(host, config) {
    super(host, config, rules());
  }
}
`;
}
