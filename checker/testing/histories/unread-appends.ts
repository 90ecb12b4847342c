/** Histories of one key with stretches of concurrent appends whose order no read sees. */
import type { HistoryEvent, Json } from '../../core/history/event.ts';
import { isList, sameJson } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import type { Chance } from './chance.ts';

/** The parameters of `drawAppends`. */
export interface AppendsPlan {
  readonly model: 'kv' | 'porcupine-kv';
  readonly clients: number;
  /** The operations in the order of their calls. */
  readonly script: readonly Step[];
  /** What appends and puts choose from. Default: each has a value of its own. */
  readonly values?: readonly Json[] | undefined;
  /** The percentage of operations that time out. Half of them take effect. */
  readonly timeouts: number;
}

/**
 * A cas expects the value that the answers so far suggest, as in the workload `kv`. Another order
 * may explain a wrong answer. None explains an impossible get, which ends in -1.
 */
export type Step =
  | 'append'
  | 'get'
  | 'wrong get'
  | 'impossible get'
  | 'put'
  | 'delete'
  | 'counted delete'
  | 'cas'
  | 'wrong cas'
  | 'get-and-put'
  | 'put-if-absent'
  | 'get-and-append';

/** An operation that a client has called. */
interface Call {
  readonly step: Step;
  readonly process: number;
  readonly f: string;
  readonly input: Json;
  readonly isLost: boolean;
  /** Set once the store has handled the call. */
  answer?: Pick<HistoryEvent, 'type' | 'value' | 'error'>;
}

/** Runs the script on a store that is linearizable, except for the wrong and impossible steps. */
export function drawAppends(plan: AppendsPlan, chance: Chance): HistoryEvent[] {
  const store = new Store(plan, chance);
  const events: HistoryEvent[] = [];
  const open: Call[] = [];
  const record = ({ process, f }: Call, rest: NonNullable<Call['answer']>) =>
    events.push({ index: events.length, time: events.length, process, f, key: 'x', ...rest });
  for (let next = 0; next < plan.script.length || open.length > 0; ) {
    const step = plan.script[next];
    if (step !== undefined && open.length < plan.clients && chance.percent(70)) {
      const call = store.call(step, next++);
      open.push(call);
      record(call, { type: 'invoke', value: call.input });
    } else if (open.length > 0) {
      const call = chance.pick(open);
      if (call.answer === undefined) call.answer = store.perform(call);
      else {
        open.splice(open.indexOf(call), 1);
        record(call, store.complete(call));
      }
    }
  }
  return events;
}

/** One key, and what its clients believe that it holds. */
class Store {
  readonly #plan: AppendsPlan;
  readonly #chance: Chance;
  readonly #empty: Json;
  #held: Json;
  #believed: Json;

  constructor(plan: AppendsPlan, chance: Chance) {
    this.#plan = plan;
    this.#chance = chance;
    this.#empty = plan.model === 'kv' ? null : '';
    this.#held = this.#empty;
    this.#believed = this.#empty;
  }

  call(step: Step, process: number): Call {
    const { model, values, timeouts } = this.#plan;
    const unique = model === 'kv' ? process : `${process};`;
    const value = values === undefined ? unique : this.#chance.pick(values);
    const written = model === 'kv' && this.#chance.percent(90) ? [value] : value;
    const f = step.replace(/^(wrong|impossible|counted) /, '');
    const inputs: Record<string, Json> = {
      get: null,
      delete: null,
      cas: [this.#believed, written],
    };
    const input = f in inputs ? (inputs[f] as Json) : f === 'append' ? value : written;
    const isLost = !/^(wrong|impossible)/.test(step) && this.#chance.percent(timeouts);
    return { step, process, f, input, isLost };
  }

  perform({ step, f, input, isLost }: Call): NonNullable<Call['answer']> {
    const before = this.#held;
    if (isLost && this.#chance.percent(50)) return { type: 'info', value: input };
    if (step === 'impossible get') return { type: 'ok', value: this.#extend(before, -1) ?? [-1] };
    if (f === 'get') return { type: 'ok', value: step === 'get' ? before : this.#distort(before) };
    if (f === 'cas' && isList(input)) {
      if (sameJson(before, input[0] as Json) === (step === 'wrong cas'))
        return { type: 'fail', value: input, error: 'mismatch' };
      this.#held = input[1] as Json;
    } else if (f.endsWith('append')) {
      const longer = this.#extend(before, input);
      if (longer === undefined) return { type: 'fail', value: input };
      this.#held = longer;
    } else this.#held = f === 'put-if-absent' ? (before ?? input) : input;
    if (step === 'counted delete') return { type: 'ok', value: Number(before !== null) };
    return { type: 'ok', value: f.includes('-') ? before : input };
  }

  complete({ f, input, isLost, answer }: Call): NonNullable<Call['answer']> {
    if (isLost || answer === undefined) return { type: 'info', value: input };
    if (answer.type !== 'ok') return answer;
    if (f === 'append') this.#believed = this.#extend(this.#believed, input) ?? [input];
    else if (f === 'cas' && isList(input)) this.#believed = input[1] as Json;
    else this.#believed = f === 'get' ? (answer.value ?? null) : input;
    return answer;
  }

  /** Returns undefined if nothing can be appended to `before`. */
  #extend(before: Json, value: Json): Json | undefined {
    if (this.#plan.model !== 'kv') return `${before}${value}`;
    return before === null ? [value] : isList(before) ? [...before, value] : undefined;
  }

  /**
   * Drops, repeats or moves one part. With concurrent appends, the result may still be possible.
   */
  #distort(value: Json): Json {
    const isText = this.#plan.model !== 'kv';
    const pattern = this.#plan.values === undefined ? /\d+;/g : /./g;
    const parts = isText ? [...(String(value).match(pattern) ?? [])] : isList(value) && [...value];
    if (!parts || parts.length === 0) return this.#extend(this.#empty, isText ? '0;' : 0) as Json;
    const taken = parts.splice(this.#chance.int(parts.length), 1);
    for (let copies = this.#chance.int(3); copies > 0; copies--)
      parts.splice(this.#chance.int(parts.length + 1), 0, ...taken);
    return isText ? parts.join('') : parts.length === 0 ? null : parts;
  }
}

const SMALL_STEPS: Readonly<Record<AppendsPlan['model'], readonly Step[]>> = {
  kv: [
    ...(['get', 'get', 'wrong get', 'wrong get', 'delete', 'delete', 'counted delete'] as const),
    ...(['put', 'cas', 'cas', 'cas', 'wrong cas', 'get-and-put', 'put-if-absent'] as const),
  ],
  'porcupine-kv': ['get', 'get', 'wrong get', 'wrong get', 'put', 'put', 'get-and-append'],
};

/** Values that repeat, are empty, or are prefixes of each other. */
const FEW_VALUES: Readonly<Record<AppendsPlan['model'], readonly Json[]>> = {
  kv: [1, 12, 2, '', [], [1], '1,', null],
  'porcupine-kv': ['a', 'b', 'ab', 'aa', ''],
};

/** Draws a history that is small enough for brute force. Most of its operations are appends. */
export function drawFewAppends(model: AppendsPlan['model'], chance: Chance): HistoryEvent[] {
  const script = Array.from({ length: 5 + chance.int(7) }, (): Step => {
    return chance.percent(55) ? 'append' : chance.pick(SMALL_STEPS[model]);
  });
  const some = Array.from({ length: 2 + chance.int(5) }, () => chance.pick(FEW_VALUES[model]));
  const values = chance.percent(50) ? some : undefined;
  const timeouts = chance.pick([0, 0, 15, 50]);
  return drawAppends({ model, script, values, timeouts, clients: 2 + chance.int(4) }, chance);
}

/** True if two answered appends overlap, and no answer contains either of their values. */
export function hasUnreadAppends(operations: readonly Operation[]): boolean {
  const answered = operations.filter(({ outcome }) => outcome === 'ok');
  const seen = answered.flatMap(({ f, input, output }) => {
    if (f === 'cas' && isList(input)) return [input[0]];
    return f.startsWith('get') ? [output] : [];
  });
  const isIn = (whole: Json | undefined, part: Json) =>
    isList(whole)
      ? whole.some((element) => sameJson(element, part))
      : typeof whole === 'string' && whole.includes(String(part));
  const unread = answered.filter(({ f, input = null }) => {
    return f === 'append' && !seen.some((whole) => isIn(whole, input));
  });
  return unread.some((a) => unread.some((b) => a.callAt < b.callAt && b.callAt < a.returnAt));
}
