import { CONSISTENCIES } from '../../../checker/other-criteria/transactions/consistency.ts';
import { forReader } from '../../base/command-line.ts';
import { durationMsOf } from '../../base/duration.ts';
import { RUN_OPTIONS } from '../../contract/run-options.ts';
import { type FaultKind, toKind } from '../../nemesis/faults/list.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import { neededDurationMs } from '../../run/plan/duration.ts';
import { MIN_DURATION_MS } from '../../run/plan/phases.ts';
import { isFile } from '../../systems/find-definition.ts';
import { ELECTION_TIMEOUT_MS } from '../../user-stores/programs/index.ts';
import { type ForeignWordError, findOurWord } from './other-tools.ts';

/** An option with its value, or a word that belongs to no option. */
interface Argument {
  /** The option as the user typed it. */
  readonly typed: string;
  /** Our name for it. Empty for a word without an option, such as a file. */
  readonly name: string;
  readonly value: string | undefined;
}

/** Returns the value of an option of the line, by our name. */
type FindValue = (name: string) => string | undefined;

/** What Maelstrom takes if `--node-count` is missing. */
const USUAL_NODE_COUNT = 5;
/** The other tools take these times as plain numbers. */
const UNITS: Readonly<Record<string, string>> = { '--duration': 's', '--latency': 'ms' };
const LEVELS: readonly string[] = [...CONSISTENCIES, 'all'];
const COUNTS: Readonly<Record<string, { readonly max: number }>> = {
  '--concurrency': RUN_OPTIONS.concurrency,
  '--rate': RUN_OPTIONS.rate,
  '--keys': RUN_OPTIONS.keys,
};

/**
 * Translates the command line of another tool into one that we accept, and says what it has lost.
 *
 * @param known the options of our command
 * @returns sentences for the end of a message, with a space before them
 */
export function offerCommand(
  { command, args }: ForeignWordError,
  known: readonly string[],
): string {
  const all = splitArguments(command, args);
  const find: FindValue = (name) => all.findLast((argument) => argument.name === name)?.value;
  const words: string[] = [];
  const lacking: string[] = [];
  const notes: string[] = [];
  for (const { typed, name, value } of all) {
    const isKnown = name === '' || known.includes(name) || known.includes(name.replace('no-', ''));
    if (!isKnown) {
      lacking.push(typed);
      // The word after an unknown option is its value, unless it is a history.
      if (command === 'check' && value !== undefined && isFile(value)) words.push(value);
    } else if (name === '' || value === undefined) words.push(value ?? name);
    else {
      const wanted = translateValue(name, value, find);
      const accepted = fitValue(name, wanted, find);
      if (accepted !== null) words.push(name, accepted);
      if (accepted === null) notes.push(`${typed} ${value} does not apply, and is left out.`);
      else if (accepted !== wanted) notes.push(`${name} has to be ${accepted}, not ${wanted}.`);
    }
  }
  // Without --nemesis, Maelstrom injects no fault, but our seed would choose some.
  const hasFaults = ['--faults', '--scenario'].some((name) => words.includes(name));
  if (command === 'run' && !hasFaults && all.some(({ typed }) => typed === '--bin'))
    words.push('--faults', 'none');
  if (lacking.length > 0)
    notes.unshift(`'${command}' has no equivalent of ${lacking.join(' or ')}.`);
  return ['', ...notes, `Try: ${forReader.command(...command.split(' '), ...words)}`].join(' ');
}

function splitArguments(command: string, args: readonly string[]): Argument[] {
  const words = args.flatMap((word) => /^(--[^=]+)=(.*)$/s.exec(word)?.slice(1) ?? word);
  const isOption = (word = '') => /^--?[a-z]/i.test(word);
  return words.flatMap((word, at): Argument[] => {
    if (!isOption(word))
      return isOption(words[at - 1]) ? [] : [{ typed: '', name: '', value: word }];
    const value = isOption(words[at + 1]) ? undefined : words[at + 1];
    return [{ typed: word, name: findOurWord(command, word) ?? word, value }];
  });
}

/** Writes a value in our words and units. */
function translateValue(name: string, value: string, find: FindValue): string {
  // In Jepsen, `2n` means two clients for each node.
  if (name === '--concurrency' && /^\d+n$/.test(value))
    return String(Number.parseInt(value, 10) * Number(find('--nodes') ?? USUAL_NODE_COUNT));
  if (name === '--faults')
    return value.replaceAll(/[^,]+/g, (word) => findOurWord(name, word) ?? word);
  const unit = /^[\d.]+$/.test(value) ? (UNITS[name] ?? '') : '';
  return findOurWord(name, value) ?? value + unit;
}

/** Returns the nearest value that our option accepts, or null if the option must be left out. */
function fitValue(name: string, value: string, find: FindValue): string | null {
  const count = COUNTS[name];
  if (count !== undefined)
    return Number(value) > 0 ? String(Math.min(Math.ceil(Number(value)), count.max)) : null;
  if (name === '--latency') return (durationMsOf(value) ?? 0) > 0 ? value : null;
  if (name === '--consistency') return LEVELS.includes(value) ? value : null;
  if (name === '--faults') return value === 'none' ? value : listFaults(find).join() || null;
  if (name !== '--duration') return value;
  const faults = listFaults(find);
  const minMs = faults.length > 0 ? neededDurationMs(ELECTION_TIMEOUT_MS, faults) : MIN_DURATION_MS;
  return (durationMsOf(value) ?? 0) < minMs ? `${minMs / 1000}s` : value;
}

/** The faults of the line that we have. A single node has no links to cut. */
function listFaults(find: FindValue): FaultKind[] {
  return translateValue('--faults', find('--faults') ?? '', find)
    .split(',')
    .map(toKind)
    .filter((kind) => faultKinds.includes(kind))
    .filter((kind) => kind !== 'partition' || find('--nodes') !== '1');
}
