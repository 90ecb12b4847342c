import { type NodeId, type NodeNames, nodeName } from '../base/network.ts';
import type { SourceFrame } from './source-line.ts';

/** Files in the `nodes/` folder of a run that record what the nodes sent. */
export const NODE_FILES = {
  messages: 'messages.jsonl',
  arrivals: 'arrivals.jsonl',
  answers: 'answers.jsonl',
  senders: 'senders.json',
} as const;

/** A file of messages or a program's log may lose its beginning once it has this size. */
export const MESSAGES_BYTES: number = 32 * 1024 * 1024;
export const LOG_BYTES: number = 1024 * 1024;
/** While a run goes on, the older half of such a file has this suffix. */
export const OLDER_SUFFIX = '.old';

/** `nodes/senders.json`: the lines of a program that sent its messages and answers. @internal */
export interface Senders {
  readonly lines: readonly (SourceFrame & { readonly text: string })[];
  /** Pairs of an `id` in `messages.jsonl` and an index into `lines`. */
  readonly messages: readonly (readonly [id: number, line: number])[];
  /** The same for `answers.jsonl`. */
  readonly answers: readonly (readonly [id: number, line: number])[];
}

/** A name that is safe as a file name. One that is a number could be another node's number. */
const SAFE_NAME = /^(?!\d+$)\w[\w.-]{0,200}$/;

/** The file name of a node's log, such as `n0.log`. It has the node's number if the name is unfit. */
export function nameLogFile(node: NodeId, names: NodeNames): string {
  const name = nodeName(node, names);
  // Some file systems ignore case.
  const isShared = names?.some(
    (other, i) => i + 1 !== node && other.toLowerCase() === name.toLowerCase(),
  );
  return `${SAFE_NAME.test(name) && !isShared ? name : node}.log`;
}
