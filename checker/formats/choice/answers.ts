import { SORT } from '../../core/models/answer-meanings.ts';
import { findingIn } from '../../core/models/failures.ts';
import { modelByName } from '../../core/models/index.ts';
import { WRITE } from '../../core/models/operation-table.ts';
import { guaranteeModels } from '../../other-criteria/guarantees/index.ts';
import { findType, type Profile } from '../profile/profile.ts';
import {
  type Alternative,
  mentionAside,
  type PossibleMeaning,
  type Question,
} from '../reading/question.ts';
import { entry, type FieldEntry, isObject } from '../reading/reading.ts';
import { ACQUIRES, isAttempt, READS, WRITES } from '../reading/vocabulary.ts';
import type { ReadHistory } from './read-history.ts';

const VALUES = SORT.number | SORT.text | SORT.object;
const TYPE_NAMES: Readonly<Record<string, string>> = { string: 'texts', object: 'lists or maps' };
/** With these answers, a read returns what one write has stored. */
const PLAIN_ANSWERS = ['none', 'value', 'swapped', 'changed', 'before'];
/** Each word that may stand for no value costs another check. */
const MAX_NULL_WORDS = 3;

/**
 * Asks what the answers of each operation mean. Those for a model of one's own stay as they are.
 */
export function askAboutAnswers(history: ReadHistory): Question[] {
  const { profile, reading, table } = history;
  // Without its argument, an answer cannot be told from an echo. The check itself then reads it.
  if (table === undefined || profile.shows.unpaired) return [];
  const { summary } = profile;
  const open = [...profile.answered.keys()].filter((f) => {
    const own = reading.byOperation.get(f) ?? [];
    const isSettled = own.some(({ role, path }) =>
      role === 'answer'
        ? !summary.has(f, SORT.number | SORT.text)
        : role === 'output' && path === '',
    );
    return !isSettled && reading.operations.get(f) !== f;
  });
  return [
    ...askAboutStructs(history),
    ...askAboutZeros([...profile.answered.keys()], profile),
    ...open.flatMap((f) => {
      if (summary.isFlag(f)) return askAboutSpelling(f, profile);
      return ACQUIRES.includes(f) && table.get(f)?.answer === 'granted'
        ? askAboutGrants(f, profile)
        : askAboutWrite(f, history);
    }),
    ...askAboutNull(history),
  ];
}

/** Lists the operations that answer with values which the model passes over. */
export function listUnchecked({ profile, model, table }: ReadHistory): string[] {
  const isGuarantee = guaranteeModels.some(({ name }) => name === model);
  const passedOver = [...profile.answered.keys()].filter((f) =>
    isGuarantee
      ? WRITES.includes(f) && profile.summary.has(f, SORT.one | SORT.number | SORT.text)
      : table?.get(f)?.answer === 'granted' && profile.summary.has(f, SORT.one | VALUES),
  );
  return [...passedOver, ...(table === undefined ? [] : profile.refusedWithValue)];
}

/**
 * Names the types of the values that were written and read, if no read has returned a type that was
 * written.
 */
export function findForeignAnswers({ profile, table }: ReadHistory): string | undefined {
  const { answered, summary, readTypes, shows } = profile;
  // Other models return more than was written: all elements of a set, or a value with its version.
  if (!table || (table.get('write') ?? table.get('put')) !== WRITE) return undefined;
  const isPlain = [...answered.keys()]
    .map((f) => table.get(f))
    .every((spec) => spec && !spec.accumulates && PLAIN_ANSWERS.includes(spec.answer));
  const written = new Set(summary.recentValues.map(findType));
  const fits = [...written].some((type) => readTypes.has(type));
  // One wrong value shows no other workload, however often it was read.
  if (!isPlain || written.size === 0 || fits || !shows.variedReads) return undefined;
  const list = (types: ReadonlySet<string>) =>
    [...types].map((type) => TYPE_NAMES[type] ?? `${type}s`).join(' and ');
  return `clients wrote ${list(written)}, but reads returned only ${list(readTypes)}`;
}

/** Go writes 0 where there is no answer. */
function askAboutZeros(names: readonly string[], { summary }: Profile): Question[] {
  const entries = names
    .filter((f) => summary.has(f, SORT.zero) && summary.listMeanings(f)[0] === 'acknowledgement')
    .flatMap((f) => leaveUnchecked(f).entries);
  const usual = { claim: '0 is no answer', entries, effect: 'states' } as const;
  return entries.length === 0 ? [] : [{ subject: 'zeros', usual, alternatives: [] }];
}

/**
 * The check itself would read such a yes or no, but a stream would not, and the user should see it.
 */
function askAboutSpelling(f: string, { summary, paths }: Profile): Question {
  const entries = [entry(`${f}.answer`, paths.output)];
  const found = { claim: `${f} answers with the value that it found`, entries: [entry(f, f)] };
  return {
    subject: `answers of ${f}`,
    usual: { claim: `${f} answers yes or no`, entries, effect: 'corrects' },
    alternatives: summary.listMeanings(f).includes(f) ? [{ ...found, standing: 'equal' }] : [],
  };
}

function askAboutWrite(f: string, { profile, table }: ReadHistory): Question[] {
  const { summary, paths } = profile;
  const subject = `answers of ${f}`;
  const unchecked = leaveUnchecked(f);
  const toClaim = (form: string): PossibleMeaning => ({
    claim: `${f} answers with the value ${table?.get(form)?.answer} it`,
    entries: [entry(form, f)],
  });
  const yesOrNo = {
    claim: `true says that ${f} changed something`,
    entries: [entry(`${f}.answer`, paths.output)],
  };
  const [meaning] = summary.listMeanings(f);
  const [form, ...otherForms] = summary.listForms(f).map(toClaim);
  // The check itself reads a yes or a no.
  if (meaning === 'yes or no') {
    // A delete's 1 or 0 may be the old value if it also answers null, or if other writes return
    // theirs.
    const hasOldValues = [...profile.answered.keys()].some(
      (name) =>
        table?.get(name)?.answer === 'before' ||
        summary.listForms(name).includes(summary.listMeanings(name)[0] ?? ''),
    );
    if (form === undefined) return [];
    if (!hasOldValues || !(summary.isWritten(1) || summary.isWritten(0)))
      return summary.has(f, SORT.nothing) ? [mentionAside(form)] : [];
    const usual = { claim: `${f} answers whether it changed something`, entries: [entry(f, f)] };
    return [{ subject, usual, alternatives: [{ ...form, standing: 'weaker' }], asides: [form] }];
  }
  if (meaning === f)
    return isAttempt(f) && table?.get(f)?.answer === 'before'
      ? askAboutFoundValues(f, profile)
      : [];
  if (meaning === 'acknowledgement') {
    if (table?.get(f)?.answer === 'changed' && summary.has(f, SORT.true))
      return [mentionAside(yesOrNo)];
    // Two adds of 1 that both answer 1 may be echoes, or a lost update.
    const mayBeSums = otherForms.length > 0 && summary.has(f, SORT.echo | SORT.echoOrBit);
    return form && mayBeSums && paths.input !== paths.output ? [mentionAside(form)] : [];
  }
  // The model refuses what is left.
  if (form === undefined || (meaning === undefined && !summary.has(f, VALUES | SORT.one)))
    return [];
  const usual = { ...form, effect: otherForms.length > 0 ? 'states' : 'corrects' } as const;
  if (meaning === undefined)
    return [{ subject, usual, alternatives: [{ ...unchecked, standing: 'weaker' }] }];
  const alternatives = otherForms.map((meaning) => ({ ...meaning, standing: 'equal' }) as const);
  const aside = { ...unchecked, entries: [entry(f, f), ...unchecked.entries], isWeaker: true };
  return [{ subject, usual, alternatives, asides: [aside] }];
}

function leaveUnchecked(f: string): PossibleMeaning {
  return { claim: `the answer of ${f} means something else`, entries: [entry(`${f}.output`, '')] };
}

/** If no `put-if-absent` found the key empty, it may answer yes or no, or repeat its argument. */
function askAboutFoundValues(f: string, { summary, paths, shows }: Profile): Question[] {
  if (summary.has(f, SORT.nothing)) return [];
  const usual = { claim: `${f} answers with the value that it found`, entries: [entry(f, f)] };
  const yesOrNo = {
    claim: `${f} answers whether it stored its value`,
    entries: [entry(`${f}.answer`, paths.output)],
  };
  const other = summary.has(f, VALUES | SORT.echo) ? leaveUnchecked(f) : yesOrNo;
  // In standard events, a value has its declared meaning, as it has for `check`.
  if (!shows.wholeOperations && other !== yesOrNo && !summary.has(f, SORT.true))
    return [mentionAside({ ...other, isWeaker: true })];
  return [{ subject: `answers of ${f}`, usual, alternatives: [{ ...other, standing: 'weaker' }] }];
}

/**
 * A store may answer 0 or null if it did not grant a lock, and else a yes or a token. Others count
 * holds or free permits.
 */
function askAboutGrants(f: string, { summary, paths }: Profile): Question[] {
  const hasZero = summary.has(f, SORT.zero) && !summary.has(f, VALUES) && !isAttempt(f);
  const hasNull = summary.has(f, SORT.nothing) && summary.has(f, SORT.true | SORT.one | VALUES);
  if (!(hasZero || hasNull) || summary.has(f, SORT.false)) return [];
  const claim = `${hasZero ? 0 : null} says that ${f} did not get the lock`;
  const entries = [entry(`${f}.answer`, paths.output)];
  const alternatives = [{ claim, entries, standing: 'weaker' } as const];
  return [{ subject: `answers of ${f}`, usual: leaveUnchecked(f), alternatives }];
}

/** Go has 0 or "" for no value. A recorder that can write null has no need for another word. */
function askAboutNull({ profile, reading, model = '', table }: ReadHistory): Question[] {
  const { summary, shows, answered } = profile;
  const returning = [...answered.keys()].filter(
    (f) => READS.includes(f) || table?.get(f)?.answer === 'before',
  );
  const has = (sort: number) =>
    returning.some((f) => summary.has(f, sort) && !summary.has(f, SORT.nothing));
  const zero = has(SORT.zero) ? '0' : has(SORT.emptyText) ? '""' : null;
  if (zero === null || shows.zeroWritten || reading.nulls !== null) return [];
  if (JSON.stringify(modelByName(model).init()) === zero) return [];
  const usual = { claim: `${zero} is a value`, entries: [entry('null', '')] };
  const other = { claim: `${zero} stands for no value`, entries: [entry('null', zero)] };
  return [{ subject: 'null', usual, alternatives: [{ ...other, standing: 'weaker' }] }];
}

/**
 * Asks whether an answer that nobody wrote, such as `NotFound`, stands for no value. It may also be
 * garbage from the store, so only the user can make such a history valid.
 *
 * @param placeholders the words like `NA` that were read as null. Any `null=` must repeat them.
 */
export function askAboutUnwrittenWords(
  { profile, reading, model = '', table }: ReadHistory,
  placeholders: readonly string[],
): Question[] {
  const unwritten = profile.unwrittenWords.list();
  if (table === undefined || unwritten.length === 0 || reading.nulls?.includes('')) return [];
  // A recorder that can write null needs no word for it. Sums and appended texts are never written.
  const needsKnownWord =
    profile.shows.nullAnswers || ['number', 'string'].includes(typeof modelByName(model).init());
  const words = unwritten
    .filter((word) => !needsKnownWord || findingIn(word) === 'not found')
    .slice(0, MAX_NULL_WORDS);
  const toEntries = (nulls: readonly string[]) =>
    [...new Set([...placeholders, ...nulls])].map((placeholder) => entry('null', placeholder));
  const claim = `${words.join(' and ')} ${words.length === 1 ? 'is a value' : 'are values'}`;
  // Two clients, or two paths of one client, may each have a word of their own.
  const known = words.filter((word) => findingIn(word) === 'not found');
  const groups = [...words.map((word) => [word]), ...(known.length > 1 ? [known] : [])];
  const alternatives = groups.map(
    (group): Alternative => ({
      claim: `${group.join(' and ')} ${group.length === 1 ? 'stands' : 'stand'} for no value`,
      entries: toEntries(group),
      standing: 'weaker',
    }),
  );
  return [{ subject: 'unwritten words', usual: { claim, entries: toEntries(['']) }, alternatives }];
}

/** Recognizes a write of 7 or `{"value":7}`, and an answer like `{"value":7,"found":true}`. */
function askAboutStructs({ profile, reading }: ReadHistory): Question[] {
  const entries = reading.paths.has('output') ? null : findInnerValue(profile);
  if (entries === null) return [];
  const whole = [entry('output', profile.paths.output)];
  const usual = { claim: 'the whole answer is the value', entries: whole };
  const claim = 'only a property of the answer is the value';
  return [{ subject: 'structs', usual, alternatives: [{ claim, entries, standing: 'weaker' }] }];
}

function findInnerValue({ readObjects, summary, paths }: Profile): FieldEntry[] | null {
  const getShape = (value: object) => Object.keys(value).sort().join();
  const written = summary.recentValues.filter(isObject);
  const shapes = new Set(written.map(getShape));
  if (readObjects.every((object) => shapes.has(getShape(object)))) return null;
  const properties = written.flatMap(Object.entries).toReversed();
  const innerNames = new Map(properties.map(([name, value]) => [value, name]));
  for (const [name, value] of readObjects.flatMap(Object.entries)) {
    if (!value || value === true || isObject(value) || name.includes(',')) continue;
    const output = [entry('output', `${paths.output}.${name}`), entry('optional', 'output')];
    if (summary.isWritten(value)) return output;
    const inner = innerNames.get(value);
    if (inner !== undefined && !inner.includes(','))
      return [entry('input', `${paths.input}.${inner}`), ...output];
  }
  return null;
}
