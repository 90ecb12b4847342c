import type { Effect } from '../../effects.ts';
import type { Configuration, Entry, NodeId, RaftMessage } from '../../messages.ts';
import { IDS_PER_INCARNATION } from '../../state.ts';
import { placeholderCommand } from '../messages.ts';

export type NameOf = (id: NodeId) => string;

/** Fields that are printed together with another one. */
const OMITTED_FIELDS: ReadonlySet<string> = new Set(['type', 'prevLogTerm', 'lastLogTerm']);

/**
 * Describes a message in one line. Omits fields that are zero, false, null or empty. Fields that
 * this function does not know are printed as JSON, so new messages need no change here.
 */
export function describeMessage(message: RaftMessage): string {
  const fields: Readonly<Record<string, unknown>> = { ...message };
  const words = Object.entries(fields)
    .filter(([name]) => !OMITTED_FIELDS.has(name))
    .map(([name, value]) => describeField(name, value, fields));
  return [message.type, ...words.filter((word) => word !== '')].join(' ');
}

function describeField(
  name: string,
  value: unknown,
  fields: Readonly<Record<string, unknown>>,
): string {
  switch (name) {
    case 'term':
      return `term=${value}`;
    case 'prevLogIndex':
      return `prev=${value}/t${fields.prevLogTerm}`;
    case 'lastLogIndex':
      return `last=${value}/t${fields.lastLogTerm}`;
    case 'entries':
      return isEmpty(value) ? '' : `entries=[${describeEntries(value as readonly Entry[])}]`;
    case 'configuration':
      return `[${describeConfiguration(value as Configuration)}]`;
    case 'granted':
      return value ? 'granted' : 'denied';
    case 'success':
      return value ? 'success' : 'rejected';
    case 'readRound':
    case 'id':
      return describeId(name, value as number);
    default:
      return isEmpty(value) ? '' : `${name}=${JSON.stringify(value)}`;
  }
}

/** A read round or read request, counted from the start of its incarnation. */
function describeId(name: string, value: number): string {
  const id = value % IDS_PER_INCARNATION;
  return id === 0 ? '' : `${name}=${id}`;
}

/** Lists entries as `index/term command`. Omits placeholder commands. */
function describeEntries(entries: readonly Entry[]): string {
  return entries
    .map(({ index, term, command, configuration }) => {
      const place = `${index}/t${term}`;
      if (configuration !== undefined) return `${place} ${describeConfiguration(configuration)}`;
      if (command === '') return `${place} no-op`;
      return command === placeholderCommand(index, term) ? place : `${place} ${command}`;
    })
    .join(', ');
}

/** For example `voters 1,2,3 learners 4`, or `voters 1,2,3 -> 3,4,5` while joint. */
export function describeConfiguration({ voters, outgoing, learners }: Configuration): string {
  const before = outgoing.length > 0 ? `${outgoing.join()} -> ` : '';
  const after = learners.length > 0 ? ` learners ${learners.join()}` : '';
  return `voters ${before}${voters.join()}${after}`;
}

/** Describes an effect in one line; null if the line of another effect already covers it. */
export function describeEffect(effect: Effect, term: number, nameOf: NameOf): string | null {
  switch (effect.type) {
    case 'persist':
      return describeWrite(effect, nameOf);
    case 'install': {
      const { index, term: lastTerm } = effect.snapshot;
      return `writes #${effect.seq}: snapshot of ${index}/t${lastTerm}`;
    }
    case 'apply':
      return `commits and applies ${describeEntries(effect.entries)}`;
    case 'readReady':
      return `confirms ${describeReads(effect.ids)} at index ${effect.index}`;
    case 'readRefused':
      return `refuses ${describeReads(effect.ids)}`;
    case 'leadershipLost':
      return 'is no longer leader: the outcome of its pending commands is unknown';
    case 'trace':
      return describeTrace(effect.event, term);
    default:
      return describeUnknown(effect);
  }
}

function describeWrite(
  { seq, hardState, truncateFrom, entries }: Extract<Effect, { readonly type: 'persist' }>,
  nameOf: NameOf,
): string {
  const parts: string[] = [];
  if (hardState !== null) {
    const { term, votedFor, removedAtIndex } = hardState;
    parts.push(`term ${term}, ${votedFor === null ? 'no vote' : `vote for ${nameOf(votedFor)}`}`);
    if (removedAtIndex !== undefined) parts.push(`removed by entry ${removedAtIndex}`);
  }
  if (truncateFrom !== null) parts.push(`truncate from ${truncateFrom}`);
  if (entries.length > 0) parts.push(describeEntries(entries));
  return `writes #${seq}: ${parts.join('; ')}`;
}

export function describeLength(lastIndex: number): string {
  return lastIndex === 0 ? 'no entries' : `entries up to ${lastIndex}`;
}

function describeReads(ids: readonly number[]): string {
  return `${ids.length === 1 ? 'read' : 'reads'} ${ids.join(', ')}`;
}

type Trace = Extract<Effect, { readonly type: 'trace' }>['event'];

function describeTrace(event: Trace, term: number): string | null {
  switch (event.ev) {
    case 'role':
      return `becomes ${event.role} in term ${term}`;
    case 'snapshot':
      return `has a snapshot of ${event.index}/t${event.lastTerm} on disk`;
    case 'install': {
      const rest = event.keepsSuffix ? 'keeps the entries after it' : 'drops its own log';
      return `installs the snapshot of ${event.index}/t${event.lastTerm} and ${rest}`;
    }
    case 'durable':
      return `has term ${event.durableTerm} and ${describeLength(event.index)} on disk`;
    case 'append':
    case 'truncate':
    case 'commit':
    case 'read':
      return null;
    default:
      return describeUnknown(event);
  }
}

/** Describes effects and events that this file does not know. */
function describeUnknown(thing: unknown): string {
  const fields = Object.entries(thing as Readonly<Record<string, unknown>>)
    .filter(([, value]) => !isEmpty(value))
    .map(([name, value], i) => (i === 0 ? `${value}` : `${name}=${JSON.stringify(value)}`));
  return fields.join(' ');
}

function isEmpty(value: unknown): boolean {
  return !value || (Array.isArray(value) && value.length === 0);
}
