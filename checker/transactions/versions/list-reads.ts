import type { Json } from '../../history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../history/json.ts';
import { valueText } from '../../history/text.ts';
import type { WrongRead } from '../anomalies.ts';
import type { Version, Writes } from './writes.ts';

const SHOWN_ELEMENTS = 6;

/** A list for a sentence. Of a long one, only the elements before `end`. */
export function listText(list: readonly Json[], end: number = list.length): string {
  const start = Math.max(0, end - SHOWN_ELEMENTS);
  const shown = list.slice(start, start + SHOWN_ELEMENTS).map(valueText);
  return `[${start > 0 ? '…, ' : ''}${shown.join(', ')}${start + shown.length < list.length ? ', …' : ''}]`;
}

/** Finds the versions that reads of one list saw. The longest read gives their order; all others must be prefixes. */
export class ListReads {
  readonly #writes: Writes;
  #longest: readonly Json[] = [];
  /** By length of the list: the version that has appended its last element. */
  readonly #owners: Version[];

  constructor(writes: Writes) {
    this.#writes = writes;
    this.#owners = [writes.initial];
  }

  /** @param own what this transaction has appended before the read */
  versionOf(row: number, value: Json, own: readonly Json[]): Version | WrongRead {
    const writes = this.#writes;
    const list = value ?? [];
    if (!isList(list)) {
      const problem = `expected a read of ${writes.keyName} to return a list or null`;
      return writes.history.refuse(row, `${problem}, got ${valueText(value)}`);
    }
    const length = list.length - own.length;
    if (length < 0 || !hasAt(list, length, own)) {
      const why = `it had just appended ${listText(own)} itself`;
      return this.#wrong('internal inconsistency', row, list, list.length, why);
    }
    const wrong = this.#compare(row, list, length) ?? this.#extend(row, list, length);
    if (wrong !== null) return wrong;
    const version = this.#owners[length] as Version;
    return this.#owners[length + 1] === version
      ? this.#partial(row, list, length - 1, length)
      : version;
  }

  #compare(row: number, list: readonly Json[], length: number): WrongRead | null {
    const longest = this.#longest;
    const owners = this.#owners;
    const shared = Math.min(length, owners.length - 1);
    for (let at = 0; at < shared; at++) {
      if (!sameJson(list[at] as Json, longest[at] as Json)) {
        const other = (owners.at(-1) as Version).seenBy;
        const why = `${this.#writes.history.nameOf(other)} read ${listText(longest, at + 1)}`;
        return this.#wrong('incompatible orders', row, list, at + 1, why, other);
      }
      if ((owners[at + 1] as Version).row === row) return this.#early(row, list, at);
    }
    return null;
  }

  #extend(row: number, list: readonly Json[], length: number): WrongRead | null {
    const owners = this.#owners;
    for (let at = owners.length - 1; at < length; at = owners.length - 1) {
      const version = this.#writes.writerOf(list[at] as Json);
      if (version === undefined || version.seenBy >= 0) return this.#wrongElement(row, list);
      if (version.row === row) return this.#early(row, list, at);
      if (!hasAt(list, at, version.values)) return this.#partial(row, list, at, length);
      (owners[at] as Version).precede(version);
      version.seenBy = row;
      for (const _ of version.values) owners.push(version);
      this.#longest = list;
    }
    return null;
  }

  #early(row: number, list: readonly Json[], at: number): WrongRead {
    const why = `it appended ${valueText(list[at])} itself only later`;
    return this.#wrong('internal inconsistency', row, list, at + 1, why);
  }

  /** The appends of the transaction that wrote this element are not all there, or not in a row. */
  #partial(row: number, list: readonly Json[], at: number, length: number): WrongRead {
    const { row: writer, values } = this.#writes.writerOf(list[at] as Json) as Version;
    const isCut = !list.some((element) => sameJson(element, values.at(-1) as Json));
    const why = `${this.#writes.history.nameOf(writer)} appended ${listText(values)} in one transaction`;
    const end = Math.min(length, at + values.length + 1);
    return this.#wrong(
      isCut ? 'intermediate read (G1b)' : 'dirty write (G0)',
      row,
      list,
      end,
      why,
      writer,
    );
  }

  /** A wrong element is the better explanation, because it also spoils the order. */
  #wrong(
    name: WrongRead['name'],
    row: number,
    list: readonly Json[],
    end: number,
    why: string,
    other = row,
  ): WrongRead {
    return (
      this.#wrongElement(row, list) ??
      this.#writes.wrong(name, row, listText(list, end), why, other)
    );
  }

  #wrongElement(row: number, list: readonly Json[]): WrongRead | null {
    const writes = this.#writes;
    const earlier = new Set<JsonKey>();
    for (const element of list) {
      const writer = writes.writerOf(element)?.row;
      if (writer === undefined) return writes.withoutWriter(row, element);
      if (earlier.has(jsonKey(element))) {
        const why = `${writes.history.nameOf(writer)} appended it only once`;
        return writes.wrong('duplicate append', row, `${valueText(element)} twice`, why, writer);
      }
      earlier.add(jsonKey(element));
    }
    return null;
  }
}

function hasAt(list: readonly Json[], start: number, part: readonly Json[]): boolean {
  for (let at = 0; at < part.length; at++) {
    if (!sameJson(list[start + at] as Json, part[at] as Json)) return false;
  }
  return true;
}
