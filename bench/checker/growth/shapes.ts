import type { HistoryEvent } from '../../../checker/core/history/event.ts';
import type { Model } from '../../../checker/core/models/model.ts';
import {
  keysWithRevision,
  logWithChecksum,
  type OwnModel,
  withOldAnswer,
} from '../../../checker/testing/histories/own-models.ts';
import { syntheticHistory } from '../../../checker/testing/histories/synthetic.ts';
import { bank, structureHistory } from '../structures.ts';

/** A kind of history that is measured with more and more operations. */
export interface Shape {
  readonly name: string;
  readonly model: string | Model;
  /** The same model in `bench/porcupine/own.go`. */
  readonly porcupine?: string;
  history(operations: number): HistoryEvent[];
}

export const SHAPES: readonly Shape[] = [
  shape('register, 5 % unknown', 'cas-register', null, 50),
  shape('register, every key used once', 'register', 'keys used once'),
  shape('counter, 1 % unknown', 'counter', 'counter of amounts', 10),
  shape('set, 1 % unknown', 'set', 'set', 10),
  shape('set that is read whole', 'set', 'set read whole'),
  shape('fifo-queue, 1 % unknown', 'fifo-queue', 'fifo-queue', 10),
  shape('kv, one hot key, 20 % unknown', 'kv', 'kv', 200),
  {
    ...shape('own model, 1 % unknown: transfers between accounts', bank, 'bank', 10),
    porcupine: bank.name,
  },
  ...numberedShapes('keys with one revision', keysWithRevision),
  ...numberedShapes('a log with a checksum', logWithChecksum),
];

/**
 * Looks up a shape of history by its name.
 *
 * @throws RangeError if there is none
 */
export function findShape(name: string | undefined): Shape {
  const found = SHAPES.find((candidate) => candidate.name === name);
  if (found === undefined) throw new RangeError(`there is no shape ${name}`);
  return found;
}

/** @param structure for `structureHistory`; null for a register */
function shape(
  name: string,
  model: string | Model,
  structure: string | null,
  infoPerMille = 0,
): Shape {
  const history = (operations: number) => {
    const plan = planHistory(operations, infoPerMille);
    return structure === null
      ? syntheticHistory({ ...plan, keys: 1 })
      : structureHistory(structure, plan);
  };
  return { name, model, history };
}

function numberedShapes(store: string, { plain, numbered, history }: OwnModel): Shape[] {
  const name = `own model, 1 % unknown: ${store}`;
  const valid = (operations: number) => history(planHistory(operations, 10));
  const stale = (operations: number) => withOldAnswer(valid(operations));
  return [
    { name, model: plain, history: valid, porcupine: plain.name },
    { name: `${name}, number declared`, model: numbered, history: valid },
    { name: `${name}, number declared, one stale read`, model: numbered, history: stale },
  ];
}

function planHistory(operations: number, infoPerMille: number) {
  return { operations, clients: 10, infoPerMille, seed: 7 };
}
