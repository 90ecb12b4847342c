import type { GuaranteeModel, WrongAnswer } from '../checker/guarantees/guarantee-model.ts';
import { findDoubt, type JudgedObject, judgeObjects } from '../checker/guarantees/judge.ts';
import type { HistoryEvent, Json } from '../checker/history/event.ts';
import type { Operation } from '../checker/history/operation.ts';
import { formatSeconds } from '../src/base/time.ts';
import { type EventPair, pairEvents } from './pair-events.ts';
import type { Guarantee } from './workload.ts';

/** As long as in Maelstrom. */
export const SETTLE_MS = 10_000;

/** Checks runs with a model of the checker, the same that `check --model` uses for files. */
export function toGuarantee(model: GuaranteeModel, initialValue?: Json): Guarantee {
  const judge = (history: readonly HistoryEvent[], nameOf: (node: number) => string) => {
    const pairs = pairEvents(history).sort((a, b) => a.call.index - b.call.index);
    const nodes = new Map(pairs.map(({ call, answer }) => [call.index, answer?.node]));
    const objects = judgeObjects(model, pairs.map(toOperation), {
      initialValue,
      settledAt: findFinalPhase(history) ?? Number.POSITIVE_INFINITY,
      when: (index) => formatSeconds(history[index]?.time ?? 0),
      nodeOf: ({ id }) => {
        const node = nodes.get(id);
        return node === undefined ? undefined : nameOf(node);
      },
      refuse: ({ id }, problem) => {
        throw new Error(`event ${id}: ${problem}`);
      },
    });
    return { objects, nodes };
  };
  return {
    describe: model.describe,
    check: (history, nameOf) => {
      const { objects, nodes } = judge(history, nameOf);
      return pickFirst(objects, nodes);
    },
    findDoubt: (history) =>
      findFinalPhase(history) === undefined ? null : findDoubt(judge(history, String).objects),
  };
}

/** The index of the event at which all faults had healed, and the clients fell silent. */
function findFinalPhase(history: readonly HistoryEvent[]): number | undefined {
  return history.find(
    ({ process, f, value }) => process === 'nemesis' && f === 'phase' && value === 'final',
  )?.index;
}

/** One recorder wrote all events of a run, so their indices give their exact order. */
function toOperation({ call, answer }: EventPair): Operation {
  const outcome = answer?.type ?? 'info';
  return {
    id: call.index,
    process: call.process,
    f: call.f,
    key: call.key ?? null,
    input: call.value ?? null,
    output: outcome === 'ok' ? (answer?.value ?? null) : undefined,
    outcome,
    error: answer?.error,
    callAt: call.index,
    returnAt: answer === null || outcome === 'info' ? Number.POSITIVE_INFINITY : answer.index,
  };
}

/** One wrong answer of each kind from each node. Those of other keys have the same cause. */
function pickFirst(
  objects: readonly JudgedObject[],
  nodes: ReadonlyMap<number, number | undefined>,
): WrongAnswer[] {
  const first = new Map<string, WrongAnswer>();
  for (const wrong of objects.flatMap(({ wrongAnswers }) => wrongAnswers)) {
    const name = `${wrong.kind} ${nodes.get(wrong.operation)}`;
    if (wrong.operation < (first.get(name)?.operation ?? Infinity)) first.set(name, wrong);
  }
  return [...first.values()];
}
