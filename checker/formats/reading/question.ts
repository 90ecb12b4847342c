import type { FieldEntry } from './reading.ts';

/** Something that a file may mean: in words, and as entries of `--fields`. */
export interface PossibleMeaning {
  /** For messages: `id is the key`. */
  readonly claim: string;
  readonly entries: readonly FieldEntry[];
}

/** Another answer to a question than the usual one. */
export interface Alternative extends PossibleMeaning {
  /**
   * How it relates to the usual answer:
   *
   * - `stricter`: it checks something that the usual one does not. It is always tried.
   * - `weaker`: it drops or changes answers, or divides the history. It is tried after a violation,
   *   and never makes the verdict `valid`.
   * - `rival`: like `weaker`, but always tried, because the usual one may pass by chance.
   * - `equal`: it checks the same answers by another convention. If either passes, the history
   *   does.
   */
  readonly standing: 'stricter' | 'weaker' | 'rival' | 'equal';
  /** A role that only one field can have, such as `key`. */
  readonly role?: string;
}

/** A reading that the plain meaning rules out. If its verdict is another, the output says so. */
export interface Aside extends PossibleMeaning {
  /** Whether it can only turn a violation into a pass. */
  readonly isWeaker?: boolean;
}

/**
 * One point on which a file must be interpreted. A reading answers each of the file's questions.
 */
export interface Question {
  /** What it is about, such as `field id`. Each subject is asked once. */
  readonly subject: string;
  readonly usual: PossibleMeaning & {
    /**
     * What its entries do to the events as they have been read: they correct them, add answers, or
     * state what the check would find out by itself. Undefined if they change nothing.
     */
    readonly effect?: 'corrects' | 'adds' | 'states' | undefined;
  };
  readonly alternatives: readonly Alternative[];
  readonly asides?: readonly Aside[];
}

/** Makes the question for a point that is settled, but may be worth a remark. */
export function mentionAside(aside: Aside): Question {
  const usual = { claim: '', entries: [] };
  return { subject: aside.claim, usual, alternatives: [], asides: [aside] };
}
