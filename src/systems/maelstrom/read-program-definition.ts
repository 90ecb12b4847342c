import { dirname, resolve } from 'node:path';
import { z } from 'zod';
import { durationMsOf } from '../../base/duration.ts';
import { YamlFile } from '../../base/yaml/yaml-file.ts';
import { problemIn, SHARED_FIELDS, textField } from '../definition-file.ts';
import { MAX_NODE_COUNT, NODE_COUNT, type ProgramDefinition } from './program-definition.ts';

/** Describes the value of each key, as the end of the sentence "expected …". */
const EXPECTED = {
  node: 'a command that starts one node, such as ./my-raft, or a .wasm file',
  nodes: `the number of nodes, from 1 to ${MAX_NODE_COUNT}`,
  workload: 'what the nodes do, if they are no key-value store, such as broadcast',
} as const;

const isNodeCount = (text: string): boolean => {
  return /^\d$/.test(text) && Number(text) >= 1 && Number(text) <= MAX_NODE_COUNT;
};

const { name, ...sharedFields } = SHARED_FIELDS;

const file = z.strictObject({
  name,
  node: textField(EXPECTED.node),
  nodes: textField(EXPECTED.nodes, isNodeCount).default(String(NODE_COUNT)),
  workload: textField(EXPECTED.workload).optional(),
  ...sharedFields,
});

/**
 * Reads and checks a `splitbrain.yaml` that has `node`.
 *
 * @throws UsageError that names the file, the line and the fix
 */
export function readProgramDefinition(
  path: string,
): ProgramDefinition & { readonly workload?: string } {
  const yaml = new YamlFile(path);
  const parsed = file.safeParse(yaml.text, { reportInput: true });
  if (!parsed.success) throw problemIn(yaml, parsed.error, Object.keys(file.shape));
  const { name, node, nodes, consistency, electionTimeout, settings = {} } = parsed.data;
  const { workload = consistency && 'transactions' } = parsed.data;
  return {
    ...{ name, command: node, nodeCount: Number(nodes), consistency, settings },
    folder: resolve(dirname(path)),
    electionTimeoutMs: durationMsOf(electionTimeout) ?? 0,
    ...(workload !== undefined && { workload }),
  };
}
