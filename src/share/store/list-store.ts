import { dirname, join } from 'node:path';
import { listReferences } from '../../base/secrets/command.ts';
import { findLiteralSecrets } from '../../base/secrets/find-secrets.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { listReleaseSettings } from '../../contract/upgrade.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import { toEnvironment } from '../../runtimes/containers/project/environment.ts';
import { addCode, addCommand, shortenTool } from './add-code.ts';
import { addCompose } from './add-compose.ts';
import { Inventory, isInside } from './inventory.ts';

/** Where the store of a run is on this machine. Paths are absolute. */
export type StoreLocation =
  | { readonly kind: 'bundled' }
  | { readonly kind: 'definition'; readonly file: string }
  | {
      readonly kind: 'program';
      readonly command: string;
      readonly folder: string;
      readonly latency: string | undefined;
    };

/** What a store needs, and how a run chooses its copy. */
export interface ListedStore {
  readonly inventory: Inventory;
  /** The options of `run`, and the folder of the copy in which they work. */
  readonly target: readonly string[];
  readonly workingFolder: string;
}

/**
 * Lists the files of a store. It runs none of them, and needs no container engine.
 *
 * @throws UsageError if a file is not YAML
 */
export async function listStore(store: StoreLocation, config: RunConfig): Promise<ListedStore> {
  const inventory = new Inventory();
  if (store.kind === 'bundled')
    return { inventory, target: ['--cluster', config.cluster], workingFolder: '.' };
  if (store.kind === 'definition') {
    await addDefinition(inventory, store.file, config);
    // The defaults may have changed since the run.
    const settings = Object.entries(config.settings).flatMap(([name, value]) => [
      '--set',
      `${name}=${value}`,
    ]);
    return {
      inventory,
      target: ['--system', inventory.locate(store.file), ...settings],
      workingFolder: '.',
    };
  }
  const { command, folder, latency } = store;
  const origin = join(folder, '--node');
  await addCommand(inventory, origin, command);
  inventory.secrets.push(...findLiteralSecrets('', command));
  for (const name of listReferences(command)) inventory.variables.add(name);
  const workingFolder = inventory.roots.some((root) => isInside(folder, root))
    ? inventory.locate(folder)
    : '.';
  const node = inventory.relocate(origin, shortenTool(command), workingFolder);
  // A scenario has the number of nodes only if the seed has drawn it.
  const target = [
    '--node',
    node,
    '--nodes',
    `${config.nodes.length}`,
    '--workload',
    config.workload,
  ];
  return { inventory, workingFolder, target: latency ? [...target, '--latency', latency] : target };
}

async function addDefinition(inventory: Inventory, file: string, config: RunConfig): Promise<void> {
  const { name, compose, client, operations, command, node, kubernetes } = Object(
    new YamlFile(file).text,
  );
  const follow = (...paths: unknown[]) =>
    paths
      .flat()
      .filter(Boolean)
      .map((path) => inventory.follow(file, String(path)));
  inventory.addRoot(dirname(file));
  inventory.add(file, 'definition');
  inventory.publicWords.add(name);
  for (const settings of listReleaseSettings(config))
    addCompose(inventory, follow(compose), toEnvironment(settings));
  for (const module of follow(client, operations)) await addCode(inventory, module);
  if (command ?? node) await addCommand(inventory, file, String(command ?? node));
  if (kubernetes) {
    const note = `the store must run there already. Fill in context, namespace and image in ${inventory.locate(file)}`;
    inventory.needed.push({ name: 'a Kubernetes cluster', note });
  }
}
