import { newValue } from '../../../testing/histories/invocation.ts';
import type { TestingModule } from '../../../testing/histories/model-tests.ts';
import {
  type Answer,
  answer,
  changeTo,
  mismatch,
  type Request,
  withCount,
} from '../../../testing/histories/spec.ts';

/** A key's value, and the lowest and highest revision it can have. A null `max` is unbounded. */
interface State {
  readonly value: unknown;
  readonly min: number;
  readonly max: number | null;
  /** The revision that the next put must exceed. Only a deleted key has this field. */
  readonly above?: number;
}

function spec(state: string, { f, input, ...request }: Request): Answer {
  const known = (JSON.parse(state) ?? { value: null, min: 0, max: 0 }) as State;
  const { value, min, max, above = min } = known;
  const isAbsent = state === 'null' || known.above !== undefined;
  if (f === 'delete') {
    const next = isAbsent ? JSON.parse(state) : { value: null, min: 0, max: 0, above };
    return withCount(changeTo(next), !isAbsent, { f, input, ...request });
  }
  const isTried = 'output' in request;
  const isIn = (revision: unknown) =>
    Number(revision) >= min && (max === null || Number(revision) <= max);
  if (f === 'get') {
    if (isAbsent) return { ...answer(state, null), error: 'ErrNoKey' };
    const seen = Array.isArray(request.output) ? request.output[1] : null;
    const revision = isTried && isIn(seen) ? Number(seen) : min;
    // A get without an answer reveals nothing, so the state stays the same.
    const next = isTried && request.output === undefined ? state : null;
    return answer(next ?? JSON.stringify({ value, min: revision, max: revision }), [
      value,
      revision,
    ]);
  }
  const [written, expected] = input as readonly [unknown, number | null];
  const isCertain = expected === null || (min === max && expected === min);
  const isRefused =
    request.outcome === 'mismatch' ? !isCertain : expected !== null && !isIn(expected);
  if (isRefused) return mismatch(state, 'ErrVersion');
  const next = Math.max(expected ?? 0, above) + 1;
  if (isTried && typeof request.output !== 'number') {
    return changeTo({ value: written, min: next, max: null });
  }
  // The put's new revision. A check uses the recorded one, which must be at least `next`. A
  // generated history skips one revision, as if another key had changed.
  const got = isTried ? Math.max(next, Number(request.output)) : next + 1;
  return answer(JSON.stringify({ value: written, min: got, max: got }), got);
}

export const tests: TestingModule['tests'] = {
  'revision-kv': {
    spec,
    draw: (context) => {
      const { chance, state, style } = context;
      const f = chance.pick(['get', 'get', 'put', 'put', 'put', style.removes ? 'delete' : 'get']);
      if (f === 'delete' && style.answers === true) return { f, counts: true };
      if (f !== 'put') return { f };
      const { min } = (JSON.parse(state) ?? { min: 0 }) as { min: number };
      const isFree = style.reads || chance.percent(20);
      const expected = isFree ? null : chance.pick([min, min, min, chance.int(4)]);
      return { f, input: [newValue(context), expected] };
    },
    change: (seen, chance) => {
      if (typeof seen === 'number') return Math.max(1, seen + chance.pick([-2, -1, 1]));
      const [value, revision] = (seen ?? [0, 1]) as readonly [number, number];
      return chance.percent(50) ? [value + 1, revision] : [value, revision + chance.pick([-1, 1])];
    },
    states: [null],
  },
};
