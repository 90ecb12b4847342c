import { dirname, resolve } from 'node:path';
import type { z } from 'zod';
import { splitWords } from '../base/command-line.ts';
import { YamlFile } from '../base/yaml/yaml-file.ts';
import type { Settings, System } from '../contract/system.ts';
import { definitionFile } from '../systems/find-definition.ts';
import { describeCode, describeDefinition } from '../systems/version/describe-code.ts';
import type { ClientFinding } from './common/check-client/check-client.ts';
import type { StoreCheck } from './common/check-client/check-system.ts';
import type { ComposeEngine } from './compose/engine.ts';

/**
 * The store that a `splitbrain.yaml` describes: a compose project, pods on Kubernetes, or a
 * program that runs as a node.
 *
 * @param path the folder of the file, or the file itself
 * @param workload the only one that the nodes of a program know. Default: a key-value store's
 * @throws UsageError that names the file, the line and the fix
 */
export async function loadSystem(
  path: string,
  workload?: string,
  engine?: ComposeEngine,
): Promise<System> {
  const file = definitionFile(path);
  if (hasKey(file, 'node')) {
    const { loadProgramFrom } = await import('./programs/index.ts');
    return withFullVersion(await loadProgramFrom(file, workload), file);
  }
  if (hasKey(file, 'kubernetes')) {
    const { loadKubernetesSystem } = await import('./kubernetes/index.ts');
    return withFullVersion(await loadKubernetesSystem(file), file);
  }
  const { loadComposeSystem } = await import('./compose/index.ts');
  return withFullVersion(await loadComposeSystem(file, engine), file);
}

/**
 * Adds the keys of the file to the version, and the client, which decides what a history records.
 */
function withFullVersion(system: System, file: string): System {
  const { client, command = '' } = new YamlFile(file).text as { client?: string; command?: string };
  const words = client === undefined ? splitWords(command) : [client];
  const paths = words.map((word) => resolve(dirname(file), word));
  const config = describeDefinition(file);
  const version = async (settings: Settings, releases?: readonly Settings[]) => {
    const code = await describeCode(paths);
    const parts = [await system.version(settings, releases), code && `client ${code}`, config];
    return parts.filter(Boolean).join(', ');
  };
  return { ...system, version };
}

/**
 * Starts a store, and looks for mistakes that would make a correct one look broken.
 *
 * @throws UsageError if the `splitbrain.yaml` is wrong
 */
export async function checkSystem(
  path: string,
  check: StoreCheck,
  engine?: ComposeEngine,
): Promise<readonly ClientFinding[]> {
  const file = definitionFile(path);
  if (hasKey(file, 'node')) {
    const { checkProgram, readProgramDefinition } = await import('./programs/index.ts');
    const { settings, onCluster, onFinding } = check;
    return await checkProgram(readProgramDefinition(file), settings, onCluster, onFinding);
  }
  if (hasKey(file, 'kubernetes')) {
    const { checkKubernetesSystem } = await import('./kubernetes/check-system.ts');
    return await checkKubernetesSystem(file, check);
  }
  const { checkComposeSystem } = await import('./compose/index.ts');
  return await checkComposeSystem(file, check, engine);
}

/** The keys that this kind of `splitbrain.yaml` can have. */
export async function loadKeys(file: string): Promise<z.ZodRawShape> {
  if (hasKey(file, 'node')) return (await import('./programs/program-definition.ts')).KEYS;
  if (hasKey(file, 'kubernetes')) return (await import('./kubernetes/read-definition.ts')).KEYS;
  return (await import('./compose/read-definition.ts')).KEYS;
}

function hasKey(file: string, key: string): boolean {
  const content = new YamlFile(file).text;
  return typeof content === 'object' && content !== null && key in content;
}
