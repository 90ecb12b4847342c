import { expect, test } from 'vitest';
import { check } from '../../../check.ts';
import { Chance } from '../../../testing/histories/chance.ts';
import type { HistoryEvent, Json } from '../../history/event.ts';

const SEED = 8_000_000;
const CLIENTS = 8;

interface Step {
  readonly process: number;
  readonly callAt: number;
  readonly returnAt: number;
  readonly at: number;
  /** The appended value; null for a get. */
  readonly value: number | null;
  seen: readonly number[];
}

/** Generates 400 operations by 8 clients on one key. The store loses one acknowledged append. */
function generateSteps(chance: Chance): { steps: readonly Step[]; lost: Step } {
  const freeAt = Array.from({ length: CLIENTS }, () => 0);
  const steps = Array.from({ length: 400 }, (_, value): Step => {
    const process = freeAt.indexOf(Math.min(...freeAt));
    const callAt = (freeAt[process] ?? 0) + 1 + chance.int(3_000);
    const at = callAt + 1 + chance.int(9_000);
    const returnAt = at + 1 + chance.int(3_000);
    freeAt[process] = returnAt;
    const isGet = chance.int(5) < 2 || value === 0;
    return { process, callAt, at, returnAt, value: isGet ? null : value, seen: [] };
  });
  const lost = steps.find(({ value }) => value !== null && value > 250) as Step;
  const list: number[] = [];
  for (const step of steps.toSorted((a, b) => a.at - b.at)) {
    if (step.value === null) step.seen = [...list];
    else if (step !== lost) list.push(step.value);
  }
  return { steps, lost };
}

function historyOf(steps: readonly Step[], asText: boolean): HistoryEvent[] {
  const shown = (values: readonly number[]): Json => {
    if (asText) return values.map((value) => `${value};`).join('');
    return values.length === 0 ? null : values;
  };
  const events = steps.flatMap(({ process, callAt, returnAt, value, seen }) => {
    const f = value === null ? 'get' : 'append';
    const input = value === null ? null : asText ? `${value};` : value;
    return [
      { time: callAt, process, type: 'invoke' as const, f, value: input },
      {
        time: returnAt,
        process,
        type: 'ok' as const,
        f,
        value: value === null ? shown(seen) : input,
      },
    ];
  });
  return events.toSorted((a, b) => a.time - b.time).map((event, index) => ({ index, ...event }));
}

test.each([
  ['kv', false],
  ['porcupine-kv', true],
])(
  `%s names the first get without a lost append (20 histories from seed ${SEED})`,
  (model, asText) => {
    for (let seed = SEED; seed < SEED + 20; seed++) {
      const { steps, lost } = generateSteps(new Chance(seed));
      const history = historyOf(steps, asText);
      const { counterexample } = check(history, model, { nowMs: () => 0 });
      const isLater = ({ callAt }: Step) => callAt > lost.returnAt;
      const later = new Set(steps.filter(isLater).map(({ value }) => value));
      // A get that contains a later append must also contain the lost value.
      const wrong = steps.filter((step) => {
        return (
          step.value === null && (isLater(step) || step.seen.some((value) => later.has(value)))
        );
      });
      const first = wrong.toSorted((a, b) => a.returnAt - b.returnAt)[0];
      const named = history[counterexample?.violatingOperation ?? 0];
      expect([seed, named]).toMatchObject([seed, { time: first?.callAt, process: first?.process }]);
      const append = asText ? `append("${lost.value};")` : `append(${lost.value})`;
      const said = `but ${append} by process ${lost.process} had finished`;
      // For strings, the explainer knows only the direct case: a get lacks a completed append.
      if (!asText || isLater(first as Step)) expect(counterexample?.explanation).toContain(said);
    }
  },
);
