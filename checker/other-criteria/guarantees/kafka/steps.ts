import type { Json } from '../../../core/history/event.ts';
import { isList, isMap, nameOf, sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { valueText } from '../../../core/history/text.ts';
import { type Context, stripColon } from '../guarantee-model.ts';

/** `["send", key, message]`, answered as `["send", key, [offset, message]]`. */
export interface Send {
  readonly f: 'send';
  readonly key: string;
  readonly value: Json;
  /** Null unless the completion shows one. */
  readonly offset: number | null;
}

/** `["poll"]`, answered as `["poll", {key: [[offset, message], …]}]`. */
export interface Poll {
  readonly f: 'poll';
  /**
   * Where the poll begins in each key, if it was invoked as `["poll", {key: offset}]`. Otherwise,
   * it continues where its consumer stopped.
   */
  readonly from: Offsets | null;
  readonly entries: readonly (readonly [key: string, entries: readonly PolledMessage[]])[];
}

export type KafkaStep = Send | Poll;
export type PolledMessage = readonly [offset: number, message: Json];
export type Offsets = ReadonlyMap<string, number>;

const ASKED = 'a list of steps like ["send",key,message] or ["poll"]';
const ANSWERED = {
  send: '["send",key,[offset,message]] with the key and the message of its invoke',
  poll: '["poll",{key:[[offset,message],…]}]',
};

/** The steps of a `send`, a `poll` or a `txn`. Even one that is not `ok` may have some answers. */
export function parseSteps(operation: Operation, { refuse, extras }: Context): KafkaStep[] {
  const { id, f, input, outcome, output = extras?.get(id)?.value } = operation;
  const expect = (event: string, expected: string, got: Json | undefined) =>
    refuse(operation, `expected the ${event} of ${f} to carry ${expected}, got ${valueText(got)}`);
  if (!isList(input)) return expect('invoke', ASKED, input);
  if (outcome === 'ok' && !(isList(output) && output.length === input.length))
    return expect('ok', 'as many steps as its invoke', output);
  return input.map((asked, at) => {
    const step = (isList(asked) && parseAsked(asked)) || expect('invoke', ASKED, asked);
    if (!isList(output)) return step;
    const answered = addAnswer(step, output[at]);
    return answered ?? (outcome === 'ok' ? expect('ok', ANSWERED[step.f], output[at]) : step);
  });
}

/** Parses `{key: offset}`. Undefined if the value is something else. */
export function parseOffsets(value: Json | undefined): Offsets | undefined {
  if (!isMap(value) || !Object.values(value).every(Number.isSafeInteger)) return undefined;
  return new Map(Object.entries(value) as [string, number][]);
}

/**
 * Whether the value is like `{key: [[offset, message], …]}`. A key may have null for no entries.
 */
export function isPolled(
  value: Json,
): value is Readonly<Record<string, readonly PolledMessage[] | null>> {
  const isEntry = (entry: Json) =>
    isList(entry) && entry.length === 2 && Number.isSafeInteger(entry[0]);
  const areEntries = (entries: Json) =>
    entries === null || (isList(entries) && entries.every(isEntry));
  return isMap(value) && Object.values(value).every(areEntries);
}

function parseAsked([word, key = null, value, ...rest]: readonly Json[]): KafkaStep | undefined {
  const f = stripColon(word);
  if (f === 'send' && value !== undefined && rest.length === 0)
    return { f, key: nameOf(key), value, offset: null };
  if (f !== 'poll' || value !== undefined) return undefined;
  const from = key === null ? null : parseOffsets(key);
  return from === undefined ? undefined : { f, from, entries: [] };
}

function addAnswer(step: KafkaStep, answer: Json | undefined): KafkaStep | undefined {
  if (!isList(answer) || stripColon(answer[0]) !== step.f) return undefined;
  const [, second = null, third = null] = answer;
  if (step.f === 'poll') {
    if (second === null) return step;
    if (!isPolled(second)) return undefined;
    return { ...step, entries: Object.entries(second).map(([key, some]) => [key, some ?? []]) };
  }
  if (nameOf(second) !== step.key) return undefined;
  if (sameJson(third, step.value)) return step;
  if (!isList(third) || third.length !== 2 || !sameJson(third[1] ?? null, step.value))
    return undefined;
  const [offset] = third;
  if (offset === null) return step;
  return Number.isSafeInteger(offset) ? { ...step, offset: offset as number } : undefined;
}
