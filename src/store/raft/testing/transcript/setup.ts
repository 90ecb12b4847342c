import type { RaftConfig } from '../../config.ts';
import { RULES } from '../../rules.ts';
import { logOf } from '../messages.ts';
import { PLAIN_RAFT } from '../server.ts';
import { ScriptError } from './script.ts';
import type { ServerSetup } from './world.ts';

export type ScriptConfig = Omit<RaftConfig, 'id' | 'members'>;

/**
 * The settings of a script without `options`. Election timeouts are not random, so that the output
 * never changes.
 */
export const DEFAULTS: ScriptConfig = {
  electionTimeoutMs: 100,
  heartbeatMs: 30,
  maxEntriesPerAppend: 100,
  maxCommandLengthPerAppend: 1000,
  ...PLAIN_RAFT,
  rules: RULES,
  randomInt: () => 0,
};

/**
 * Reads `name=value` pairs. The names are those of the numbers and booleans in the core's settings.
 *
 * @throws ScriptError for an unknown name, or a value of the wrong type
 */
export function configFrom(words: readonly string[]): ScriptConfig {
  const known = Object.entries(DEFAULTS).filter(([, value]) => isScalar(value));
  const config: Record<string, unknown> = { ...DEFAULTS };
  for (const [name, text] of pairsOf(words)) {
    const standard = known.find(([each]) => each === name)?.[1];
    if (standard === undefined) {
      const names = known.map(([each]) => each).join(', ');
      throw new ScriptError(`there is no option "${name}"; the options are ${names}`);
    }
    const value = text === 'true' || text === 'false' ? text === 'true' : Number(text);
    if (typeof value !== typeof standard || Number.isNaN(value)) {
      throw new ScriptError(`${name} must be a ${typeof standard}, not "${text}"`);
    }
    config[name] = value;
  }
  return config as unknown as ScriptConfig;
}

/** New servers with the names S1, S2, …. */
export function newServers(count: number): ServerSetup[] {
  if (!(count >= 1 && count <= 9)) throw new ScriptError('a script can have from 1 to 9 servers');
  return Array.from({ length: count }, (_, i) => ({
    name: `S${i + 1}`,
    held: { hardState: { term: 0, votedFor: null }, entries: [] },
  }));
}

/**
 * Servers from lines such as `S1 1 1 2 term=3 vote=S2`: the name, the term of each entry in the
 * log, and optionally the current term and vote.
 */
export function serversFrom(lines: readonly (readonly string[])[]): ServerSetup[] {
  const names = lines.map(([name = '']) => name);
  return lines.map(([name = '', ...words]) => {
    const terms = words.filter((word) => !word.includes('=')).map((word) => integer(word));
    let term = terms.at(-1) ?? 0;
    let votedFor: number | null = null;
    for (const [key, value] of pairsOf(words.filter((word) => word.includes('=')))) {
      if (key === 'term') term = integer(value);
      else if (key === 'vote') votedFor = idOf(value, names);
      else throw new ScriptError(`there is no setting "${key}="; the settings are term= and vote=`);
    }
    return { name, held: { hardState: { term, votedFor }, entries: logOf(...terms) } };
  });
}

/**
 * Parses a whole number in a script.
 *
 * @throws ScriptError if `word` is not a whole number
 */
export function integer(word: string): number {
  if (!/^\d+$/.test(word)) throw new ScriptError(`"${word}" is not a whole number`);
  return Number(word);
}

function pairsOf(words: readonly string[]): [string, string][] {
  return words.map((word) => {
    const [name = '', value, ...more] = word.split('=');
    if (value === undefined || more.length > 0) {
      throw new ScriptError(`"${word}" does not have the form name=value`);
    }
    return [name, value];
  });
}

function idOf(name: string, names: readonly string[]): number {
  const at = names.indexOf(name);
  if (at < 0) throw new ScriptError(`there is no server "${name}" to vote for`);
  return at + 1;
}

function isScalar(value: unknown): boolean {
  return typeof value === 'number' || typeof value === 'boolean';
}
