import type { Alias, ParsedNode, Scalar, YAMLMap } from 'yaml';
import type { UsageError } from '../errors.ts';
import { yaml } from './library.ts';
import { MAX_LEVELS, MAX_REPEATED, TOO_DEEP } from './limits.ts';

/** A value without aliases. */
interface Replaced {
  readonly node: ParsedNode;
  /** How many values it has, itself and repeated ones included. */
  readonly values: number;
  /** How deeply they are nested. */
  readonly levels: number;
}

/**
 * Puts the value of each anchor, such as `&evidence`, in the place of its aliases, such as
 * `*evidence`. The library would refuse more than 100 aliases, and take long for thousands.
 */
export class AliasReplacer {
  /** Null while the value is being visited. */
  readonly #anchors = new Map<string, Replaced | null>();
  readonly #errorAt: (offset: number, message: string) => UsageError;
  #repeated = 0;

  /** @param errorAt creates an error about an offset in the file */
  constructor(errorAt: (offset: number, message: string) => UsageError) {
    this.#errorAt = errorAt;
  }

  /**
   * @throws UsageError if an alias has no value or is a part of it, if a key is there twice, and if
   *   values are repeated too often or nested too deeply
   */
  replace(node: ParsedNode): Replaced {
    if (yaml().isAlias(node)) return this.#valueOf(node);
    const { anchor } = node;
    if (anchor !== undefined) this.#anchors.set(anchor, null);
    const parts = this.#replaceParts(node);
    const levels = parts.reduce((most, part) => Math.max(most, part.levels), 0) + 1;
    if (levels > MAX_LEVELS) {
      throw this.#errorAt(node.range[0], TOO_DEEP);
    }
    const replaced = { node, values: parts.reduce((sum, { values }) => sum + values, 1), levels };
    if (anchor !== undefined) this.#anchors.set(anchor, replaced);
    return replaced;
  }

  #replaceParts(node: ParsedNode): readonly Replaced[] {
    const { isMap, isSeq } = yaml();
    if (isMap(node)) return this.#replaceInMap(node);
    if (!isSeq(node)) return [];
    const parts = node.items.map((item) => this.replace(item));
    node.items = parts.map((part) => part.node);
    return parts;
  }

  #replaceInMap({ items }: YAMLMap.Parsed): readonly Replaced[] {
    const names = new Set<unknown>();
    return items.flatMap((pair) => {
      const key = pair.key as Scalar.Parsed;
      if (names.has(key.value)) {
        throw this.#errorAt(key.range[0], `the key '${key.value}' is there twice. Remove one.`);
      }
      const isMerge = key.value === '<<' && key.type === 'PLAIN';
      if (!isMerge) names.add(key.value);
      if (pair.value === null) return [];
      const part = this.replace(pair.value);
      pair.value = part.node;
      if (isMerge && !hasKeys(part.node)) {
        throw this.#errorAt(key.range[0], "'<<' needs a value that has keys, such as <<: *name");
      }
      return [part];
    });
  }

  #valueOf({ source: name, range }: Alias.Parsed): Replaced {
    const replaced = this.#anchors.get(name);
    if (replaced === undefined) {
      const fix = `Mark a value above with &${name}, or put the text into quotes.`;
      throw this.#errorAt(range[0], `*${name} stands for a value that does not exist. ${fix}`);
    }
    if (replaced === null) {
      throw this.#errorAt(range[0], `*${name} stands for a value that contains it. Remove it.`);
    }
    this.#repeated += replaced.values;
    if (this.#repeated <= MAX_REPEATED) return replaced;
    const limit = MAX_REPEATED.toLocaleString('en');
    throw this.#errorAt(
      range[0],
      `names such as *${name} repeat more than ${limit} values, which is the limit. Use fewer of them.`,
    );
  }
}

/** Whether these are keys with values, or a list of such. */
function hasKeys(node: ParsedNode): boolean {
  const { isMap, isSeq } = yaml();
  return isSeq(node) ? node.items.every(isMap) : isMap(node);
}
