import type { Json } from '../../core/history/event.ts';
import { isList, type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { timesText, valueText } from '../../core/history/text.ts';
import {
  describeWrongType,
  rejectDifferentAnswer,
  rejectMissingAnswer,
  rejectMissingArgument,
  rejectReadArgument,
} from '../../core/models/objections.ts';
import { countLeading } from '../../count-leading.ts';
import { plural } from '../../plural.ts';
import {
  type Context,
  describeFailedWrite,
  ensureEntry,
  type GuaranteeModel,
  isFinal,
  sumOf,
} from './guarantee-model.ts';

/** What a set calls its elements, and whose rules it follows. */
interface SetRules {
  /** The operation that adds one. */
  readonly add: string;
  readonly added: string;
  readonly element: 'element' | 'message';
  /** If true, a read may repeat an element, and each read with `:final?` must be complete. */
  readonly isOfMaelstrom: boolean;
}

/** Counts of acknowledged elements. */
interface SetFacts {
  /** Those that a final read had to return. */
  readonly checked: number;
  readonly unchecked: number;
  /** The checked ones that a read missed after they were acknowledged. */
  readonly stale: number;
  /** Reads with `:final?` that may lack elements, because only the last read counts. */
  readonly unusedMarks: number;
}

/** One element of the set: who added it, and which reads saw it. */
interface Element {
  readonly value: Json;
  /** The adds that may have happened, in the order of their calls. */
  readonly adds: Operation[];
  failedAdd?: Operation;
  /** The first add to be acknowledged, and the first read to return the element. */
  acknowledged?: Operation;
  seen?: Operation;
  /** How many reads returned it that began after it was acknowledged. */
  laterReads: number;
  /** The read that is being examined, and how often that one has returned it so far. */
  read?: Operation;
  copies: number;
}

type Elements = ReadonlyMap<JsonKey, Element>;

const ELEMENTS = { add: 'add', added: 'added', element: 'element' } as const;

/** Jepsen's `set-full`: reads may be stale, but in the end no element is missing. */
export const setFull: GuaranteeModel<SetFacts> = defineSet('set-full', {
  ...ELEMENTS,
  isOfMaelstrom: false,
});

export const gSet: GuaranteeModel<SetFacts> = defineSet('g-set', {
  ...ELEMENTS,
  isOfMaelstrom: true,
});

export const broadcast: GuaranteeModel<SetFacts> = defineSet('broadcast', {
  add: 'broadcast',
  added: 'broadcast',
  element: 'message',
  isOfMaelstrom: true,
});

/** A set whose final reads must return each element that was acknowledged, or read before. */
function defineSet(name: string, rules: SetRules): GuaranteeModel<SetFacts> {
  return {
    name,
    describe: `no ${rules.element} is lost${rules.isOfMaelstrom ? ' or made up' : ', made up or duplicated'}`,
    operationNames: [rules.add, 'read'],
    judge: (operations, context) => {
      for (const operation of operations) validate(operation, context);
      const elements = collectElements(operations.filter(({ f }) => f === rules.add));
      const reads = operations.filter(({ f, outcome }) => f === 'read' && outcome === 'ok');
      for (const read of reads) examineRead(read, elements, rules, context);
      const isMarked =
        context.settledAt !== undefined ||
        (rules.isOfMaelstrom && operations.some((operation) => isFinal(operation, context)));
      const finalReads = isMarked
        ? reads.filter((read) => isFinal(read, context))
        : reads.slice(-1);
      // What one final read shows first may not have reached the other nodes yet.
      const settledAt = context.settledAt ?? startOf(finalReads[0]);
      for (const read of finalReads) findLost(read, elements, rules, { ...context, settledAt });
      const marked = isMarked ? [] : reads.slice(0, -1).filter((read) => isFinal(read, context));
      const facts = { ...count(elements, reads, finalReads[0]), unusedMarks: marked.length };
      const doubt = `no final read began after an acknowledged ${rules.add}, so a lost ${rules.element} would go unnoticed`;
      return { facts, doubt: facts.checked > 0 ? null : doubt, isVacuous: facts.unchecked === 0 };
    },
    describeBasis: (facts, isValid) => (isValid ? describeBasis(facts, rules) : []),
  };
}

function validate(operation: Operation, { refuse }: Context): void {
  const { f, output = null } = operation;
  const problem =
    f !== 'read'
      ? (rejectMissingArgument(operation) ?? rejectDifferentAnswer(operation, true))
      : output === null || isList(output)
        ? (rejectMissingAnswer(operation) ?? rejectReadArgument(operation))
        : describeWrongType('the value of an ok read', 'a list of all elements', output);
  if (problem !== null) refuse(operation, problem);
}

function collectElements(adds: readonly Operation[]): Elements {
  const elements = new Map<JsonKey, Element>();
  for (const add of adds) {
    const value = add.input ?? null;
    const element = ensureEntry(elements, jsonKey(value), (): Element => {
      return { value, adds: [], laterReads: 0, copies: 0 };
    });
    if (add.outcome === 'fail') element.failedAdd ??= add;
    else element.adds.push(add);
    if (add.outcome === 'ok' && add.returnAt < endOf(element.acknowledged))
      element.acknowledged = add;
  }
  return elements;
}

/** Notes what a read returned. Each copy of an element needs an add of its own. */
function examineRead(read: Operation, elements: Elements, rules: SetRules, context: Context): void {
  const answered = (what: string) =>
    `${context.who(read)} returned ${what} at ${context.when(read.returnAt)}`;
  for (const value of valuesOf(read)) {
    const element = elements.get(jsonKey(value));
    if (element === undefined || startOf(element.adds[0]) > read.returnAt) {
      const failed = startOf(element?.failedAdd) > read.returnAt ? undefined : element?.failedAdd;
      context.report(`made-up ${rules.element}`, read, failed ? [failed] : [], () => {
        const why = failed ? describeFailedWrite(failed) : `which nobody had ${rules.added}`;
        return `${answered(valueText(value))}, ${why}`;
      });
    } else if (element.read !== read) {
      element.read = read;
      element.copies = 1;
      if (read.returnAt < endOf(element.seen)) element.seen = read;
      if (read.callAt > endOf(element.acknowledged)) element.laterReads += 1;
    } else if (!rules.isOfMaelstrom && startOf(element.adds[element.copies]) > read.returnAt) {
      const { adds, copies } = element;
      context.report(`duplicate ${rules.element}`, read, adds.slice(0, 1), () => {
        const what = `${valueText(value)} more than ${timesText(copies)}`;
        return `${answered(what)}, but it had been ${rules.added} only ${timesText(copies)}`;
      });
    } else element.copies += 1;
  }
}

/** Reports the elements that a final read lacks, although clients knew that they were there. */
function findLost(read: Operation, elements: Elements, rules: SetRules, context: Context): void {
  const { who, when, settledAt = read.callAt } = context;
  const returned = new Set(valuesOf(read).map(jsonKey));
  const lost: (readonly [Element, proof: Operation])[] = [];
  for (const [key, element] of elements) {
    const proof = [element.acknowledged, element.seen].find(
      (operation) => endOf(operation) < settledAt,
    );
    if (proof !== undefined && !returned.has(key)) lost.push([element, proof]);
  }
  if (lost[0] === undefined) return;
  const [{ value, adds }, proof] = lost[0];
  const others = lost.length - 1;
  const isAdd = proof.f === rules.add;
  const contradicts = isAdd ? [proof] : [...adds.slice(0, 1), proof];
  context.report(`lost ${rules.element}`, read, contradicts, () => {
    const why = isAdd ? `had been ${rules.added}` : `${who(proof)} had returned`;
    const more = others === 0 ? '' : `. It is missing ${others} more`;
    return `at the end, ${who(read)} did not return ${valueText(value)}, which ${why} at ${when(proof.returnAt)}${more}`;
  });
}

function count(elements: Elements, reads: readonly Operation[], final?: Operation) {
  const facts = { checked: 0, unchecked: 0, stale: 0 };
  for (const { acknowledged, laterReads } of elements.values()) {
    if (acknowledged === undefined) continue;
    const { returnAt } = acknowledged;
    if (final === undefined || final.callAt <= returnAt) facts.unchecked += 1;
    else {
      facts.checked += 1;
      const earlierReads = countLeading(reads.length, (at) => startOf(reads[at]) <= returnAt);
      if (earlierReads + laterReads < reads.length) facts.stale += 1;
    }
  }
  return facts;
}

function describeBasis(facts: readonly SetFacts[], { add, element }: SetRules): string[] {
  const unchecked = sumOf(facts, 'unchecked');
  const stale = sumOf(facts, 'stale');
  const lines = [
    `the final read returned the ${plural(sumOf(facts, 'checked'), element)} acknowledged before it`,
  ];
  if (unchecked > 0)
    lines.push(
      `${plural(unchecked, `${element} was`, `${element}s were`)} acknowledged too late for it`,
    );
  if (stale > 0) {
    const missed = `stale reads missed ${plural(stale, element)} for a while`;
    lines.push(add === 'add' ? `${missed}; to forbid that, pass --model set` : missed);
  }
  if (sumOf(facts, 'unusedMarks') > 0)
    lines.push(
      'not checked: :final?; to require that each final read is complete, pass --model g-set',
    );
  return lines;
}

function valuesOf({ output }: Operation): readonly Json[] {
  return isList(output) ? output : [];
}

function startOf(operation: Operation | undefined): number {
  return operation?.callAt ?? Number.POSITIVE_INFINITY;
}

function endOf(operation: Operation | undefined): number {
  return operation?.returnAt ?? Number.POSITIVE_INFINITY;
}
