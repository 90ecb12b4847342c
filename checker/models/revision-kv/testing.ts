import { newValue } from '../../testing/histories/invocation.ts';
import type { TestingModule } from '../../testing/histories/model-tests.ts';
import {
  type Answer,
  answer,
  changeTo,
  mismatch,
  type Request,
} from '../../testing/histories/spec.ts';

/** The key's revision is in the range [`min`, `max`]. A `max` of null means no upper bound. */
interface State {
  readonly value: unknown;
  readonly least: number;
  readonly most: number | null;
  /** Set after a delete: the revision that the next put must exceed. */
  readonly above?: number;
}

function spec(state: string, { f, input, ...request }: Request): Answer {
  const known = (JSON.parse(state) ?? { value: null, least: 0, most: 0 }) as State;
  const { value, least, most, above = least } = known;
  const isAbsent = state === 'null' || known.above !== undefined;
  if (f === 'delete') {
    return changeTo(isAbsent ? JSON.parse(state) : { value: null, least: 0, most: 0, above });
  }
  const isTried = 'output' in request;
  const isIn = (revision: unknown) =>
    Number(revision) >= least && (most === null || Number(revision) <= most);
  if (f === 'get') {
    if (isAbsent) return { ...answer(state, null), error: 'ErrNoKey' };
    const seen = Array.isArray(request.output) ? request.output[1] : null;
    const revision = isTried && isIn(seen) ? Number(seen) : least;
    // A get without an answer reveals nothing, so the state stays the same.
    const next = isTried && request.output === undefined ? state : null;
    return answer(next ?? JSON.stringify({ value, least: revision, most: revision }), [
      value,
      revision,
    ]);
  }
  const [written, expected] = input as readonly [unknown, number | null];
  const isCertain = expected === null || (least === most && expected === least);
  const isRefused =
    request.outcome === 'mismatch' ? !isCertain : expected !== null && !isIn(expected);
  if (isRefused) return mismatch(state, 'ErrVersion');
  const next = Math.max(expected ?? 0, above) + 1;
  if (isTried && typeof request.output !== 'number') {
    return changeTo({ value: written, least: next, most: null });
  }
  // Skip a revision, as if another key had been changed in between.
  const got = isTried ? Math.max(next, Number(request.output)) : next + 1;
  return answer(JSON.stringify({ value: written, least: got, most: got }), got);
}

export const tests: TestingModule['tests'] = {
  'revision-kv': {
    spec,
    draw: (context) => {
      const { chance, state, style } = context;
      const f = chance.pick(['get', 'get', 'put', 'put', 'put', style.removes ? 'delete' : 'get']);
      if (f !== 'put') return { f };
      const { least } = (JSON.parse(state) ?? { least: 0 }) as { least: number };
      const isFree = style.reads || chance.percent(20);
      const expected = isFree ? null : chance.pick([least, least, least, chance.int(4)]);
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
