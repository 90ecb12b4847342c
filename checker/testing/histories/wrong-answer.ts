import type { Chance } from './chance.ts';
import type { Invocation } from './invocation.ts';
import type { ModelTest } from './model-tests.ts';
import type { Answer } from './spec.ts';

/**
 * Draws an answer that is usually wrong. It is either the answer that the object would give in one
 * of its past `states`, or an altered copy of the right answer.
 */
export function drawWrongAnswer(
  right: Answer,
  invocation: Invocation,
  process: number,
  { spec, change = changeValue }: ModelTest,
  states: readonly string[],
  chance: Chance,
): Answer {
  const request = { process, input: null, ...invocation };
  if (right.seen === null) {
    const answers = states.map((state) => spec(state, request));
    if (answers.some(({ error }) => error !== undefined)) return chance.pick(answers);
    const failure = invocation.f === 'cas' && chance.percent(70) ? 'mismatch' : 'fail';
    return { ...right, outcome: right.outcome === 'ok' ? failure : 'ok' };
  }
  if (invocation.counts === true) return { ...right, seen: right.seen === '1' ? '0' : '1' };
  if (chance.percent(60)) return spec(chance.pick(states), request);
  return { ...right, seen: JSON.stringify(change(JSON.parse(right.seen), chance)) };
}

function changeValue(value: unknown, chance: Chance): unknown {
  if (typeof value === 'boolean') return !value;
  if (typeof value === 'string') return chance.pick([`${value}0.`, value.slice(2)]);
  if (!Array.isArray(value)) return typeof value === 'number' ? value + chance.pick([-1, 1]) : null;
  const dropped = chance.int(value.length + 1);
  const others = value.filter((_, i) => i !== dropped);
  if (chance.percent(50)) return others;
  // Brute force compares sets as texts, so their elements must be sorted.
  return [...value, chance.int(8)].sort();
}
