import { statSync } from 'node:fs';
import { basename, extname, resolve } from 'node:path';
import type { Consistency } from '../../../checker/transactions/consistency.ts';

/** A program that runs as a node, as a user describes it. */
export interface ProgramDefinition {
  readonly name: string;
  /** How to start it: a command for the shell, or the path of a WebAssembly program with its arguments. */
  readonly command: string;
  /** The folder in which the command runs. */
  readonly folder: string;
  readonly nodeCount: number;
  /** The shortest time after which nodes replace a lost leader. */
  readonly electionTimeoutMs: number;
  /** The values that each setting can have; the first is the default. */
  readonly settings: Readonly<Record<string, readonly string[]>>;
  /** What it promises about transactions. */
  readonly consistency?: Consistency | undefined;
}

export const NODE_COUNT = 3;
export const MAX_NODE_COUNT = 9;
export const ELECTION_TIMEOUT_MS = 1000;

/** The words of a command, if the shell need not do more than split it. */
export function wordsOf(command: string): readonly string[] {
  const words = command.matchAll(/"([^"]*)"|'([^']*)'|(\S+)/g);
  return [...words].map(([, double, single, plain]) => double ?? single ?? plain ?? '');
}

export function isWebAssembly(command: string): boolean {
  return extname(wordsOf(command)[0] ?? '') === '.wasm';
}

/** The path of the program: the first word that is a file. Null if there is none. */
export function programFile(command: string, folder: string): string | null {
  const paths = wordsOf(command).map((word) => resolve(folder, word));
  return paths.find((path) => statSync(path, { throwIfNoEntry: false })?.isFile()) ?? null;
}

/** `my-raft` for `./my-raft`, and `raft` for `python3 raft.py`. */
export function nameOf(command: string, folder: string): string {
  const name = basename(programFile(command, folder) ?? wordsOf(command)[0] ?? 'node');
  return basename(name, extname(name)).replaceAll(/[^\w.-]/g, '-') || 'node';
}

/**
 * What programs call nodes 1, 2, and so on. The last one is n0, because Maelstrom counts from there, and in many
 * programs n0 leads. The others keep their number.
 */
export function nodeNamesOf(nodeCount: number): readonly string[] {
  return Array.from({ length: nodeCount }, (_, i) => `n${(i + 1) % nodeCount}`);
}
