import type { Json } from '../../../core/history/event.ts';
import { isList, type JsonKey, jsonKey, sameJson } from '../../../core/history/json.ts';
import { valueText } from '../../../core/history/text.ts';
import type { WrongRead } from '../anomalies.ts';
import { KeyVersion, type Writes } from './writes.ts';

const MAX_SHOWN_ELEMENTS = 6;

/** Formats a list for an explanation. A long list shows only a few elements, up to index `end`. */
export function formatList(list: readonly Json[], end: number = list.length): string {
  const start = Math.max(0, end - MAX_SHOWN_ELEMENTS);
  const shown = list.slice(start, start + MAX_SHOWN_ELEMENTS).map(valueText);
  return `[${start > 0 ? '…, ' : ''}${shown.join(', ')}${start + shown.length < list.length ? ', …' : ''}]`;
}

/**
 * Returns the list that a read saw. Null counts as an empty list.
 *
 * @throws HistoryError if a read of a list returned something else
 */
export function toList({ history, key }: Writes, row: number, value: Json): readonly Json[] {
  const list = value ?? [];
  if (isList(list)) return list;
  const problem = `expected a read of ${history.keyName(key)} to return a list or null`;
  return history.refuse(row, `${problem}, got ${valueText(value)}`);
}

/**
 * Finds out which version of a list each read saw. A version is the list after one transaction's
 * appends. The longest read defines the order of the versions, and every other read must be a
 * prefix of the longest, unless the list may branch.
 */
export class ListReads {
  readonly #writes: Writes;
  #longest: readonly Json[] = [];
  /**
   * The initial version, then for each element of the longest read the version that appended it. If
   * T1 appended 1 and 2, and T2 appended 3, a read of `[1, 2, 3]` gives `[initial, T1, T1, T2]`.
   */
  readonly #owners: KeyVersion[];

  /** For each branch, the longer ones by the version that they add. Null if there may be none. */
  readonly #children: Map<KeyVersion, Map<KeyVersion, KeyVersion>> | null;

  constructor(writes: Writes, mayBranch: boolean) {
    this.#children = mayBranch ? new Map() : null;
    this.#writes = writes;
    this.#owners = [writes.initial];
  }

  /**
   * Returns the version of the list that a read saw, or the reason why the read is wrong.
   *
   * @param own the elements that the reading transaction itself appended before the read
   */
  findVersion(row: number, value: Json, own: readonly Json[]): KeyVersion | WrongRead {
    const list = toList(this.#writes, row, value);
    const length = list.length - own.length;
    if (length < 0 || !hasAt(list, length, own)) {
      const why = `it had just appended ${formatList(own)} itself`;
      return this.#wrong('internal inconsistency', row, list, list.length, why);
    }
    if (this.#children !== null)
      return this.#wrongElement(row, list) ?? this.#findBranch(row, list, length);
    const wrong = this.#compare(row, list, length) ?? this.#extend(row, list, length);
    if (wrong !== null) return wrong;
    const version = this.#owners[length] as KeyVersion;
    return this.#owners[length + 1] === version
      ? this.#partial(row, list, length - 1, length)
      : version;
  }

  #findBranch(row: number, list: readonly Json[], length: number): KeyVersion | WrongRead {
    let branch = this.#writes.initial;
    for (let at = 0; at < length; at += branch.values.length) {
      const version = this.#writes.findWriter(list[at] as Json) as KeyVersion;
      if (version.row === row) return this.#early(row, list, at);
      if (!hasAt(list, at, version.values)) return this.#partial(row, list, at, length);
      if (version.seenBy < 0) version.seenBy = row;
      const children = this.#children?.get(branch) ?? new Map<KeyVersion, KeyVersion>();
      if (!children.has(version)) {
        const child = new KeyVersion(version.row, version.values);
        child.previous = branch;
        this.#writes.branches.push(child);
        this.#children?.set(branch, children.set(version, child));
      }
      branch = children.get(version) as KeyVersion;
    }
    return branch;
  }

  #compare(row: number, list: readonly Json[], length: number): WrongRead | null {
    const longest = this.#longest;
    const owners = this.#owners;
    const shared = Math.min(length, owners.length - 1);
    for (let at = 0; at < shared; at++) {
      if (!sameJson(list[at] as Json, longest[at] as Json)) {
        const other = (owners.at(-1) as KeyVersion).seenBy;
        const why = `${this.#writes.history.formatName(other)} read ${formatList(longest, at + 1)}`;
        return this.#wrong('incompatible orders', row, list, at + 1, why, other);
      }
      if ((owners[at + 1] as KeyVersion).row === row) return this.#early(row, list, at);
    }
    return null;
  }

  #extend(row: number, list: readonly Json[], length: number): WrongRead | null {
    const owners = this.#owners;
    for (let at = owners.length - 1; at < length; at = owners.length - 1) {
      const version = this.#writes.findWriter(list[at] as Json);
      if (version === undefined || version.seenBy >= 0) return this.#wrongElement(row, list);
      if (version.row === row) return this.#early(row, list, at);
      if (!hasAt(list, at, version.values)) return this.#partial(row, list, at, length);
      (owners[at] as KeyVersion).precede(version);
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

  /** Reports that the appends of one transaction are incomplete or not contiguous in the list. */
  #partial(row: number, list: readonly Json[], at: number, length: number): WrongRead {
    const { row: writer, values } = this.#writes.findWriter(list[at] as Json) as KeyVersion;
    const isCut = !list.some((element) => sameJson(element, values.at(-1) as Json));
    const why = `${this.#writes.history.formatName(writer)} appended ${formatList(values)} in one transaction`;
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

  /**
   * Reports a wrong read of a list as the anomaly `name`. If the list has a duplicate or
   * uncommitted element, that element is reported instead.
   */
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
      this.#writes.reportWrongRead(name, row, formatList(list, end), why, other)
    );
  }

  #wrongElement(row: number, list: readonly Json[]): WrongRead | null {
    const writes = this.#writes;
    const earlier = new Set<JsonKey>();
    for (const element of list) {
      const writer = writes.findWriter(element)?.row;
      if (writer === undefined) return writes.reportUnwritten(row, element);
      if (earlier.has(jsonKey(element))) return writes.reportDuplicate(row, element, writer, 2);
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
