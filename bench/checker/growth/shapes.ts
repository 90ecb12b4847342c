import type { HistoryEvent } from '../../../checker/history/event.ts';
import type { Model } from '../../../checker/models/model.ts';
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
  history(operations: number): HistoryEvent[];
}

export const HOT_KEY: Shape = shape('kv, one hot key, 20 % unknown', 'kv', 'kv', 200);
export const BANK: Shape = shape(
  'own model, 1 % unknown: transfers between accounts',
  bank,
  'bank',
  10,
);

export const shapes: readonly Shape[] = [
  shape('register, 5 % with an unknown outcome', 'cas-register', null, 50),
  shape('register, every key used once', 'register', 'keys used once'),
  shape('counter, 1 % unknown', 'counter', 'counter of amounts', 10),
  shape('set, 1 % unknown', 'set', 'set', 10),
  shape('set that is read whole', 'set', 'set read whole'),
  shape('fifo-queue, 1 % unknown', 'fifo-queue', 'fifo-queue', 10),
  HOT_KEY,
  BANK,
];

/** The histories of a store with a number that never goes back. */
export type NumberedShapes = Readonly<Record<'plain' | 'numbered' | 'stale', Shape>>;

export const KEYS: NumberedShapes = numberedShapes('keys with one revision', keysWithRevision);
export const LOG: NumberedShapes = numberedShapes('a log with a checksum', logWithChecksum);

/** @throws RangeError if there is none */
export function findShape(name: string | undefined): Shape {
  const all = [...shapes, ...Object.values(KEYS), ...Object.values(LOG)];
  const found = all.find((one) => one.name === name);
  if (found === undefined) throw new RangeError(`there is no shape ${name}`);
  return found;
}

/** @param structure for `structureHistory`; null for a register */
function shape(
  name: string,
  model: string | Model,
  structure: string | null,
  crashedPerMille = 0,
): Shape {
  const history = (operations: number) => {
    const plan = planHistory(operations, crashedPerMille);
    return structure === null
      ? syntheticHistory({ ...plan, keys: 1 })
      : structureHistory(structure, plan);
  };
  return { name, model, history };
}

function numberedShapes(store: string, { plain, numbered, history }: OwnModel): NumberedShapes {
  const name = `own model, 1 % unknown: ${store}`;
  const valid = (operations: number) => history(planHistory(operations, 10));
  const stale = (operations: number) => withOldAnswer(valid(operations));
  return {
    plain: { name, model: plain, history: valid },
    numbered: { name: `${name}, number declared`, model: numbered, history: valid },
    stale: { name: `${name}, number declared, one stale read`, model: numbered, history: stale },
  };
}

function planHistory(operations: number, crashedPerMille: number) {
  return { operations, clients: 10, crashedPerMille, seed: 7 };
}
