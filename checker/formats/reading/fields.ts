import type { Json } from '../../core/history/event.ts';
import { stripColon } from '../../other-criteria/guarantees/guarantee-model.ts';
import { findFirstObject } from '../records/log/json-in-text.ts';
import { toTime } from '../values/time-units.ts';
import type { FlagRole, Properties, Reading, Unit } from './reading.ts';
import {
  FIELD_NAMES,
  findByPath,
  getLastName,
  isObject,
  readTag,
  splitExpression,
} from './reading.ts';
import {
  type AssumedUnit,
  createTimeFinder,
  findDate,
  normalizeTime,
  parseUnitSuffix,
} from './time-fields.ts';
import {
  classifyField,
  classifyFlag,
  type EndingKind,
  parseBoolean,
  READS,
  TIME_NAME,
} from './vocabulary.ts';

/** An event or operation under construction. Its properties have the standard field names. */
export type Draft = Record<string, unknown>;

/**
 * Says what each property of a parsed object or row is for: an event field, a status or error, or
 * nothing. Objects with the same property names share one layout.
 */
interface RecordLayout {
  readonly names: readonly string[];
  /** Each event field and its name in the record, such as `process` and `Process`. */
  readonly fields: readonly { field: string; name: string }[];
  /**
   * The properties that say how an operation ended, such as `status`. If `isFlag` is set, only a
   * boolean value counts: `acked=true` is a status, but `acked=3` is an unused field.
   */
  readonly endings: readonly { name: string; kind: EndingKind; isFlag: boolean }[];
  /** The unused properties. Flags like `acked` are listed too, in case they hold no boolean. */
  readonly others: readonly string[];
  /** The properties that `--fields` has a path into, such as `output` for `output=output.value`. */
  readonly containers: readonly string[];
  /** Those of `DETAIL_FIELDS` that the record has. */
  readonly details: readonly string[];
  /** Whether all event fields in the record already have their standard names. */
  readonly isDraft: boolean;
  /** Whether the record has only the fields of a standard event. */
  readonly isEvent: boolean;
}

/** The values of a record's unused properties, by path. */
export type UnusedValues = Map<string, unknown>;

/** A status or error field of an operation, such as `status=503` or `error=timeout`. */
export interface EndingField {
  readonly name: string;
  readonly kind: EndingKind;
  readonly value: unknown;
  /**
   * The reader's guess about this field, to be shown to the user. It has the form of a `--fields`
   * entry: `outcome=status`. Undefined if nothing was guessed.
   */
  readonly guess?: string;
  /** What the flag means, if `--fields` says so. */
  readonly role?: FlagRole;
}

/**
 * A parsed object or row, split up. In `{"f":"read","status":503,"host":"a"}`, `f` goes into
 * `draft`, `status` into `endingFields`, and the unused `host` into `others`.
 */
export interface ParsedRecord {
  readonly record: Properties;
  readonly draft: Draft;
  readonly endingFields: EndingField[];
  readonly others: UnusedValues;
}

/** Shown in place of a field name if the times come from the date in each line's log prefix. */
const LINE_DATE = 'the date of each line';
/** Extra integer fields in the events that splitbrain itself writes. */
const DETAIL_FIELDS = ['index', 'node', 'logIndex', 'term'];
const JEPSEN_FIELDS = ['index', 'time', 'process', 'type', 'f', 'key', 'value', 'error'];
const EVENT_FIELDS = [...JEPSEN_FIELDS, ...DETAIL_FIELDS, 'recorder'];
/** JSON that was made from Jepsen's EDN may keep the colons of names and of words. */
const KEYWORD_FIELDS = new Set([':process', ':type', ':f']);
const TIME_FIELDS = ['time', 'callAt', 'returnAt'];
const ALL_NAMES = [...FIELD_NAMES, ...DETAIL_FIELDS];
/** Matches a path such as `op.args`, which holds a list of arguments. */
const ARGUMENTS = /(?:^|\.)(?:args|arguments|params|parameters)$/i;
/** Nested objects are flattened into paths such as `a.b.c`, down to this depth. */
const MAX_PATH_LENGTH = 5;
/** How many `RecordLayout`s are cached. Few files have more distinct sets of property names. */
const MAX_LAYOUTS = 32;
/**
 * The `optional` fields that are not null if they are left out. The `Interpreter` fills them in.
 */
const ZEROS: readonly string[] = ['key', 'f', 'process', 'type', 'callAt', 'time'];

/**
 * Finds the event fields (`process`, `f`, `value`, …) in a parsed object or row. It looks at the
 * path that `--fields` gives for a field, or else under the field's standard name.
 */
export class FieldFinder {
  /** The event fields whose path from `--fields` has not been found in the file so far. */
  readonly missing: Set<string>;
  /**
   * The reader's guess for the path of the time field, such as `ts`. Null if there is no guess, and
   * undefined before the first event.
   */
  guessedTime: string | null | undefined;
  assumedUnit: AssumedUnit | null = null;
  /** The unit of the file's times, if the name of their field or `--fields` states it. */
  timeUnit: Unit | undefined;
  readonly #reading: Reading;
  readonly #usual: readonly string[];
  readonly #finders: (readonly [field: string, find: (record: Properties) => unknown])[];
  /** The paths that `--fields` mentions. For example, `f=op,ignore=host` has `op` and `host`. */
  readonly #named: readonly string[];
  /**
   * The paths of fields that only some operations have, such as `swapped` in `cas.answer=swapped`.
   */
  readonly #own: readonly string[];
  /** The paths of arguments, answers and flags. An object that contains one is opened. */
  readonly #inner: readonly string[];
  /** The name under which each standard field was last found, such as `Output` for `output`. */
  readonly #names = new Map<string, string>();
  /** The prefix of the event fields in a nested record: `op.` if `--fields` has `f=op.kind`. */
  #parentPath = '';
  readonly #layouts: RecordLayout[] = [];

  /** @param isJepsen whether to accept only Jepsen's field names */
  constructor(reading: Reading, isJepsen: boolean) {
    this.#reading = reading;
    this.timeUnit = reading.unit;
    this.#usual = isJepsen ? JEPSEN_FIELDS : ALL_NAMES;
    // Skip the `--fields` entries that name no path, such as `time=` and `recorder=process`.
    const paths = [...reading.paths].filter((pair) => !/,$|^recorder,process$/.test(`${pair}`));
    this.#named = [...reading.ignored, ...paths.flatMap(([, path]) => splitExpression(path))];
    this.#own = [...reading.byOperation.values()].flat().map(({ path }) => path);
    const values = ['value', 'input', 'output', 'expected'].map((role) => reading.paths.get(role));
    this.#inner = [
      ...this.#own,
      ...reading.ignored,
      ...values.filter((value) => value !== undefined),
    ];
    this.#finders = paths.map(([field, path]) => [field, this.#createFinder(field, path)]);
    // A file without any error field is fine: perhaps nothing failed.
    this.missing = new Set(paths.map(([field]) => field).filter((field) => field !== 'error'));
    if (reading.optional.includes('f'))
      this.#parentPath = /^.*\./.exec(reading.paths.get('f') ?? '')?.[0] ?? '';
    if (isJepsen || reading.paths.has('time')) this.guessedTime = null;
  }

  /**
   * Splits a record into event fields, status or error fields, and unused fields.
   *
   * @param text the text before the record in its log line, such as a date
   * @param canChange whether `record` may be modified, which saves a copy
   */
  find(record: Properties, text: string | undefined, canChange: boolean): ParsedRecord {
    const path = this.#reading.paths.get('f') ?? '';
    const name = path.includes('.') ? findByPath(record, path)?.name : undefined;
    if (name !== undefined && this.#parentPath !== path.slice(0, -name.length)) {
      this.#parentPath = path.slice(0, -name.length);
      this.#layouts.length = 0;
    }
    let properties = record;
    let layout = this.findLayout(record);
    const isNested = (name: string) => this.#open(name, record[name]) !== null;
    if (layout.others.some(isNested) || layout.containers.some(isNested)) {
      properties = this.#flatten(record, '', 0, Object.create(null));
      layout = this.findLayout(properties);
    }
    const draft: Draft = canChange && layout.isDraft ? (record as Draft) : {};
    if (draft !== properties)
      for (const { field, name } of layout.fields)
        draft[field] = KEYWORD_FIELDS.has(name)
          ? stripColon(properties[name] as Json)
          : properties[name];
    for (const [field, find] of this.#finders) {
      const value = find(record);
      if (value === undefined) continue;
      draft[field] = value;
      if (value !== null || findByPath(record, this.#reading.paths.get(field) ?? ''))
        this.missing.delete(field);
    }
    for (const field of this.#reading.optional) {
      if (!ZEROS.includes(field)) draft[field] ??= null;
      this.missing.delete(field);
    }
    if (this.#reading.paths.get('recorder') === 'process') draft.recorder = draft.process;
    const others: UnusedValues = new Map();
    for (const other of layout.others) others.set(other, properties[other]);
    if (
      (draft.type ?? '') !== '' &&
      (draft.f || this.guessedTime) &&
      (draft.time ?? draft.callAt ?? null) === null
    ) {
      if (this.guessedTime === undefined) this.guessedTime = this.#guessTime(others, text);
      if (this.guessedTime === LINE_DATE) draft.time = findDate(text ?? '');
      else if (this.guessedTime !== null) draft.time = properties[this.guessedTime];
      others.delete(this.guessedTime ?? '');
    }
    if (this.#reading.unit !== undefined) this.#applyUnit(draft);
    // splitbrain's own files have fields such as `node` and `term`. In another program's file,
    // these names could mean anything, so list them among the unused fields.
    for (const detail of layout.details) {
      if (canChange && detail !== 'node') continue;
      const value = draft[detail];
      const isOurs = Number.isInteger(value) && (canChange || this.#usual === JEPSEN_FIELDS);
      if (value === undefined || isOurs) continue;
      others.set(detail, value);
      if (!canChange && (detail === 'index' || !Number.isInteger(value))) draft[detail] = undefined;
    }
    const endingFields = takeEndingFields(layout, properties, draft, others);
    return { record, draft, endingFields, others };
  }

  /** Where the file has its arguments and its answers. */
  get valuePaths(): { readonly input: string; readonly output: string } {
    const find = (field: string) => this.#reading.paths.get(field) ?? this.#names.get(field);
    return {
      input: find('input') ?? find('value') ?? 'input',
      output: find('output') ?? find('value') ?? 'output',
    };
  }

  /** Layouts are cached, because classifying the property names is slow. */
  findLayout(properties: Properties): RecordLayout {
    for (const layout of this.#layouts) if (hasNames(properties, layout.names)) return layout;
    const layout = this.#createLayout(Object.keys(properties));
    if (this.#layouts.push(layout) > MAX_LAYOUTS) this.#layouts.shift();
    return layout;
  }

  #createLayout(names: readonly string[]): RecordLayout {
    const free = names.filter((name) => !this.#named.includes(name));
    const fields = this.#usual.flatMap((field) => {
      const spellings = DETAIL_FIELDS.includes(field) ? [field] : spellField(field);
      const name = spellings
        .map((spelling) => this.#parentPath + spelling)
        .find((path) => free.includes(path));
      return name === undefined || this.#reading.paths.has(field) ? [] : [{ field, name }];
    });
    for (const { field, name } of fields) this.#names.set(field, name);
    const rest = free.filter(
      (name) => !this.#own.includes(name) && !fields.some((field) => field.name === name),
    );
    const endings = rest.flatMap((name) => {
      const own = classifyField(getLastName(name));
      const kind =
        this.#usual === JEPSEN_FIELDS ? undefined : (own ?? classifyFlag(getLastName(name)));
      return kind === undefined ? [] : [{ name, kind, isFlag: own === undefined }];
    });
    const others = rest.filter(
      (name) => !endings.some((ending) => ending.name === name && !ending.isFlag),
    );
    const own = fields.filter(({ field, name }) => field === name).length;
    const isDraft =
      own === fields.length && own === names.filter((known) => ALL_NAMES.includes(known)).length;
    const isEvent = isDraft && names.every((name) => EVENT_FIELDS.includes(name));
    const details = DETAIL_FIELDS.filter((detail) => fields.some(({ field }) => field === detail));
    const containers = names.filter((name) => this.#isContainer(name));
    return { names, fields, endings, others, containers, details, isDraft, isEvent };
  }

  #isContainer(path: string): boolean {
    return this.#inner.some((inner) => inner.startsWith(`${path}.`));
  }

  /**
   * Returns `value` if it is a nested object, and null if not. A string that holds JSON counts as
   * an object if `--fields` has a path into it: `f=log.f` parses the string in the field `log`.
   */
  #open(path: string, value: unknown): Properties | null {
    if (typeof value !== 'string') return isObject(value) && !Array.isArray(value) ? value : null;
    const isAround = this.#named.some((named) => named.startsWith(`${path}.`));
    return isAround ? (findFirstObject(value) as Properties | null) : null;
  }

  #flatten(object: Properties, prefix: string, depth: number, flat: Draft): Properties {
    for (const [name, value] of Object.entries(object)) {
      const path = prefix + name;
      const isField = prefix === this.#parentPath && this.#usual.includes(name.toLowerCase());
      const isAround = this.#parentPath.startsWith(`${path}.`) || this.#isContainer(path);
      const isNamed = this.#named.includes(path) || this.#own.includes(path);
      const isWhole = !isAround && (isField || isNamed || classifyField(name) !== undefined);
      const inner = isWhole || depth === MAX_PATH_LENGTH ? null : this.#open(path, value);
      if (inner === null) flat[path] = value;
      else this.#flatten(inner, `${path}.`, depth + 1, flat);
    }
    return flat;
  }

  /** The finders have converted the times that `--fields` names. This converts the others. */
  #applyUnit(draft: Draft): void {
    const unit = parseUnitSuffix(this.guessedTime ?? '') ?? this.#reading.unit;
    for (const field of TIME_FIELDS) {
      if (field in draft && !this.#reading.paths.has(field))
        draft[field] = normalizeTime(draft[field], unit);
    }
  }

  #createFinder(field: string, path: string): (record: Properties) => unknown {
    if (TIME_FIELDS.includes(field)) {
      const assume = (assumed: AssumedUnit) => {
        if (this.assumedUnit?.doubted === undefined) this.assumedUnit = assumed;
      };
      return createTimeFinder(path, this.#reading.unit, assume, (unit) => {
        this.timeUnit = unit ?? this.timeUnit;
      });
    }
    if (field === 'outcome') return (record) => readTag(findByPath(record, path)?.value);
    const parts = field === 'key' && path.includes('+') ? path.split('+') : null;
    const isArguments = ARGUMENTS.test(path);
    return (record) => {
      const value = findByPath(record, path)?.value;
      if (value === undefined && parts !== null) {
        const values = parts.map((part) => findByPath(record, part)?.value ?? null);
        return values.includes(null) ? undefined : values;
      }
      // Unwrap a single argument: `[7]` becomes `7`, but the `[7, 9]` of a cas stays a list.
      return isArguments && Array.isArray(value) && value.length < 2 ? (value[0] ?? null) : value;
    };
  }

  /**
   * Guesses the path of the time field. If there are several candidates, the one nested closest to
   * the operation's name wins. For example, with `f=op.kind`, `op.ts` is preferred to `ts`.
   *
   * @returns the path; else `LINE_DATE` if `text` has a date; else null
   */
  #guessTime(others: UnusedValues, text: string | undefined): string | null {
    const times = [...others.keys()].filter((path) => {
      const name = getLastName(path);
      const isAround = this.#parentPath.startsWith(path.slice(0, -name.length));
      return isAround && TIME_NAME.test(name) && toTime(others.get(path)) !== null;
    });
    const nearest = times.sort((a, b) => b.split('.').length - a.split('.').length)[0];
    return nearest ?? (findDate(text ?? '') === undefined ? null : LINE_DATE);
  }
}

/** Finds the status and error fields of a record, and removes them from `others`. */
function takeEndingFields(
  layout: RecordLayout,
  properties: Properties,
  draft: Draft,
  others: UnusedValues,
): EndingField[] {
  const endingFields: EndingField[] = [];
  for (const { name, kind, isFlag } of draft.process === 'nemesis' ? [] : layout.endings) {
    const given = properties[name] ?? '';
    // `ok=1` means true and `ok=0` means false. The completion event of a read is an exception:
    // there, `ok=1` may mean that the read returned 1.
    const mayBeAnswer = typeof given === 'number' && READS.includes(draft.f) && !draft.returnAt;
    const isTruth = (kind === 'flag' || kind === 'answer') && !mayBeAnswer;
    const value = isTruth ? (parseBoolean(given) ?? given) : given;
    if (value === '' || (isFlag && typeof value !== 'boolean')) continue;
    endingFields.push({
      name,
      kind: kind === 'status' && typeof value === 'boolean' ? 'flag' : kind,
      value,
      guess: `${kind === 'error' ? kind : 'outcome'}=${name}`,
    });
    others.delete(name);
  }
  return endingFields;
}

/**
 * Lists the accepted spellings of a field name, such as `process`, `Process`, `PROCESS` and
 * `:process`.
 */
export function spellField(field: string): string[] {
  const capital = field.charAt(0).toUpperCase() + field.slice(1);
  return [field, capital, field.toUpperCase(), field.toLowerCase(), `:${field}`];
}

function hasNames(object: object, names: readonly string[]): boolean {
  let at = 0;
  for (const name in object) {
    if (at === names.length || name !== names[at]) return false;
    at += 1;
  }
  return at === names.length;
}
