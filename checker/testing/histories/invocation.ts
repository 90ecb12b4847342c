import type { Json } from '../../core/history/event.ts';
import type { Chance } from './chance.ts';

/** Settings for the operations of one random history. */
export interface OperationStyle {
  /** Whether every written value is new. */
  readonly unique: boolean;
  /** For sets: whether to generate reads of the whole set. */
  readonly reads: boolean;
  /** Whether to generate operations that remove an element or delete a key. */
  readonly removes: boolean;
  /** Whether changes say what they found, such as `get-and-put`, or a delete that answers 1. */
  readonly answers?: boolean;
  /** The amount that each `add` adds to a counter; null for random amounts. */
  readonly delta: number | null;
}

/** An operation to invoke. */
export interface Invocation {
  readonly f: string;
  readonly input?: Json;
  /** Whether the answer is the number of keys or elements that the operation changed. */
  readonly counts?: boolean;
}

/** The input of a function that draws the next random operation. */
export interface GeneratorContext {
  readonly chance: Chance;
  readonly style: OperationStyle;
  /** A value that nobody has written yet: the number of operations so far. */
  readonly fresh: number;
  /** The state of the object, as JSON text. */
  readonly state: string;
  /** The name (`f`) of this process's last successful operation; null if there is none. */
  readonly last: string | null;
}

/** Draws a value to write: an unused one if `style.unique` is set, else 0, 1 or 2. */
export function newValue({ chance, style, fresh }: GeneratorContext): number {
  return style.unique ? fresh : chance.int(3);
}

/** Draws a value that an earlier operation may have written. */
export function oldValue({ chance, style, fresh }: GeneratorContext): number {
  return style.unique ? chance.int(fresh + 1) : chance.int(3);
}

/** Draws a cas. In 70 % of the cases, it expects the value that the object holds now. */
export function cas(context: GeneratorContext): Invocation {
  const { chance, state } = context;
  const isCurrent = chance.percent(70);
  const from = isCurrent ? (JSON.parse(state) as Json) : oldValue(context);
  return { f: 'cas', input: [from, newValue(context)] };
}
