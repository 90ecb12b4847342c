import type { NodeId } from '../base/network.ts';

/** What a violation is blamed on. Times are on the cluster's clock. @internal */
export type Culprit =
  /** The message behind an event of Raft. `event` has the fields that the verdict keeps of it. */
  | { readonly kind: 'message'; readonly atNs: number; readonly event: object }
  /** The answer that reached its client at this time. */
  | { readonly kind: 'answer'; readonly atNs: number }
  | { readonly kind: 'exception'; readonly node: NodeId };

/** A function call in the user's source. @internal */
export interface SourceFrame {
  /** Relative to the folder of the store, with slashes. */
  readonly file: string;
  /** From 1. */
  readonly line: number;
  /** Null if it has no name. */
  readonly function: string | null;
}

/** `source.json` in the folder of a run: the line of a program behind its violation. @internal */
export interface SourceLine extends SourceFrame {
  readonly kind: Culprit['kind'];
  /** What the program calls the node. */
  readonly node: string;
  /** The line itself, without its indentation. */
  readonly text: string;
  /**
   * The lines around it, from line `first` on, with their indentation. Missing in runs of older
   * versions.
   */
  readonly context?: { readonly first: number; readonly lines: readonly string[] };
  /** The top of the stack, innermost first. It includes helpers such as `send`. */
  readonly frames: readonly SourceFrame[];
}

/**
 * The `id` and the `time` of a message or an answer, and an index into `Senders.lines`.
 * @internal
 */
export type SentBy = readonly [id: number, time: number, line: number];

/** `nodes/senders.json`: the lines of a program that sent messages and answers. @internal */
export interface Senders {
  /** `text` is the line itself, without its indentation. */
  readonly lines: readonly (SourceFrame & { readonly text: string })[];
  /** For lines of `messages.jsonl`. An entry counts only if its `id` and its `time` both match. */
  readonly messages: readonly SentBy[];
  /** The same for `answers.jsonl`. */
  readonly answers: readonly SentBy[];
}

/** What a replay has found in the source of a program. @internal */
export interface FoundLines {
  /** Null if no line is behind the culprit. */
  readonly line: SourceLine | null;
  readonly senders: Senders;
}

export const SOURCE_FILE = 'source.json';

/** What the node does at that line, as the rest of a sentence that begins with its name. */
export const CULPRIT_PHRASES: Readonly<Record<Culprit['kind'], string>> = {
  message: 'sends the message that breaks the rule',
  answer: 'sends the answer that shows the violation',
  exception: 'throws the exception',
};

/** Such as `server.ts:57, in handle`. */
export function describeFrame(frame: SourceFrame): string {
  return `${frame.file}:${frame.line}${frame.function === null ? '' : `, in ${frame.function}`}`;
}
