import { isConfirmation } from '../../../models/objections.ts';
import type { EndingKind } from '../vocabulary.ts';

/** How many values of each sort are kept, to compare answers with what was written. */
const MAX_VALUES = 2_000;
const MAX_OBJECTS = 50;

/** What the operations of one name answered. Those with an error or a timeout do not count. */
export class KindStats {
  count = 0;
  /** The answers that are not null, 0, "" or false. */
  filled = 0;
  /** The answers that are 0, although the argument is not. */
  zeros = 0;
  emptyTexts = 0;
  trues = 0;
  falses = 0;
  /** Texts and numbers other than 0 that neither repeat the argument nor confirm it. */
  readonly others: Set<unknown> = new Set();
  readonly objects: object[] = [];
}

/** How often a flag is true or false in the operations of one name. The others leave it out. */
export interface FlagCounts {
  yes: number;
  no: number;
  /** How many of those with `yes` have a filled answer. */
  yesFilled: number;
}

/** A field that holds only truth values. */
export interface FlagStats {
  /** What its name suggests. Undefined if the name is unknown, so that the field is not used. */
  readonly kind: EndingKind | undefined;
  /** Whether any record has it as false. If none has, the recorder may leave out false. */
  isEverFalse: boolean;
  readonly byKind: Map<string, FlagCounts>;
}

/** A flag in one record. */
export type Flag = readonly [path: string, value: boolean, kind: EndingKind | undefined];

/**
 * Counts the answers and flags of a file for each kind of operation. A recorder often has one
 * struct for all kinds, so only the whole file shows which fields mean something for which kind.
 */
export class AnswerStats {
  readonly kinds: Map<string, KindStats> = new Map();
  readonly flags: Map<string, FlagStats> = new Map();
  /** The first texts and numbers that were arguments. */
  readonly written: Set<unknown> = new Set();
  readonly writtenObjects: object[] = [];
  isZeroWritten = false;
  /** Whether each record holds both a call and its completion. */
  hasWholeOperations = false;
  /** The operations that ended with an error or a timeout. */
  troubled = 0;
  /** The paths of arguments and answers in the file. */
  paths: { readonly input: string; readonly output: string } = { input: 'value', output: 'value' };

  addArgument(input: unknown): void {
    if (Array.isArray(input)) {
      // The new value of a cas.
      if (input.length === 2 && typeof input[1] !== 'object') this.addArgument(input[1]);
    } else if (typeof input !== 'object') {
      if (input === 0 || input === '') this.isZeroWritten = true;
      else if (this.written.size < MAX_VALUES) this.written.add(input);
    } else if (input !== null && this.writtenObjects.length < MAX_OBJECTS)
      this.writtenObjects.push(input);
  }

  /** Counts an operation that was answered. Returns whether its answer is filled. */
  addAnswer(f: string, input: unknown, output: unknown): boolean {
    const kind = this.kinds.get(f) ?? this.#addKind(f);
    kind.count += 1;
    if (!output) {
      if (output === false) kind.falses += 1;
      else if (output === '') kind.emptyTexts += 1;
      else if (output === 0 && (input !== 0 || f === 'read' || f === 'get')) kind.zeros += 1;
      return false;
    }
    kind.filled += 1;
    if (output === input) return true;
    if (output === true) kind.trues += 1;
    else if (typeof output !== 'object') {
      if (kind.others.size < MAX_VALUES && !isConfirmation(output as string))
        kind.others.add(output);
    } else if (kind.objects.length < MAX_OBJECTS && !Array.isArray(output))
      kind.objects.push(output);
    return true;
  }

  /** @param f null if the operation ended with an error or a timeout */
  addFlag([path, value, kind]: Flag, f: string | null, isFilled: boolean): void {
    const flag = this.flags.get(path) ?? { kind, isEverFalse: false, byKind: new Map() };
    this.flags.set(path, flag);
    flag.isEverFalse ||= !value;
    if (f === null) return;
    const counts = flag.byKind.get(f) ?? { yes: 0, no: 0, yesFilled: 0 };
    flag.byKind.set(f, counts);
    if (value) counts.yes += 1;
    else counts.no += 1;
    if (value && isFilled) counts.yesFilled += 1;
  }

  #addKind(f: string): KindStats {
    const kind = new KindStats();
    this.kinds.set(f, kind);
    return kind;
  }

  /** Adds up the files of one history. One client may never see a flag that the others do. */
  static merge(all: readonly AnswerStats[]): AnswerStats {
    if (all.length === 1 && all[0] !== undefined) return all[0];
    const sum = new AnswerStats();
    for (const one of all) sum.#add(one);
    return sum;
  }

  #add(other: AnswerStats): void {
    this.paths = other.paths;
    this.troubled += other.troubled;
    this.hasWholeOperations ||= other.hasWholeOperations;
    this.isZeroWritten ||= other.isZeroWritten;
    for (const value of other.written) this.written.add(value);
    for (const value of other.writtenObjects) this.writtenObjects.push(value);
    for (const [f, from] of other.kinds) {
      const kind = this.kinds.get(f) ?? this.#addKind(f);
      for (const name of ['count', 'filled', 'zeros', 'emptyTexts', 'trues', 'falses'] as const)
        kind[name] += from[name];
      for (const value of from.others) kind.others.add(value);
      for (const value of from.objects) kind.objects.push(value);
    }
    for (const [path, { kind, isEverFalse, byKind }] of other.flags) {
      const flag = this.flags.get(path) ?? { kind, isEverFalse, byKind: new Map() };
      this.flags.set(path, flag);
      flag.isEverFalse ||= isEverFalse;
      for (const [f, { yes, no, yesFilled }] of byKind) {
        const sum = flag.byKind.get(f) ?? { yes: 0, no: 0, yesFilled: 0 };
        flag.byKind.set(f, {
          yes: sum.yes + yes,
          no: sum.no + no,
          yesFilled: sum.yesFilled + yesFilled,
        });
      }
    }
  }
}
