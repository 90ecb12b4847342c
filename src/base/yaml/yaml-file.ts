import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Alias, Document, LineCounter, Node, Pair, Scalar, YAMLError, YAMLMap } from 'yaml';
import { UsageError } from '../errors.ts';

const require = createRequire(import.meta.url);

/** Where YAML expects an ordinary space. Text from web pages may have it. */
const NO_BREAK_SPACE = /(^|[:,-])\s*\u00a0/;

/** More levels could exhaust the stack of functions that call themselves on each one. */
const MAX_LEVELS = 100;
const TOO_DEEP: string = `there are more than ${MAX_LEVELS} levels of values, which is the limit for YAML. Nest them less deeply.`;

/** For problems that the library describes in words of the YAML standard. */
const MESSAGES: Partial<Record<YAMLError['code'], string>> = {
  KEY_OVER_1024_CHARS:
    'a key has more than 1,024 characters, which is the limit in YAML. Shorten it.',
  MULTILINE_IMPLICIT_KEY: 'expected a key, a colon and a space, such as name: value',
  NON_STRING_KEY: 'expected text as a key. Put it in quotes.',
  RESOURCE_EXHAUSTION: TOO_DEEP,
  TAG_RESOLVE_FAILED: 'tags such as !!binary are not supported. Write the value itself.',
};

/** How many values aliases may repeat. Otherwise, a few short lines could fill the memory. */
const MAX_REPEATED = 100_000;
const TOO_REPEATED: string = `aliases repeat more than ${MAX_REPEATED / 1000},000 values, which is the limit. Use fewer of them.`;

/** Parsing takes many times as much memory. */
const MAX_FILE_MIB = 64;
const TOO_LARGE: string = `has more than ${MAX_FILE_MIB} MiB, which is the limit for settings and scenarios. Is it the right file?`;
/**
 * For JSON as a run stores it, which needs no parser of YAML. A plan for 24 hours in containers has
 * up to 130 MiB.
 */
const MAX_STORED_MIB = 256;

/** The parser needs about 2 kB for each. No run plays so many faults. */
const MAX_ITEMS = 200_000;
const TOO_MANY: string = `has more than ${MAX_ITEMS / 1000},000 steps or other items, which is the limit. To repeat steps, use 'repeat' or 'every'.`;
/** What begins an item, in a list with dashes or in a list of objects in brackets. */
const ITEM = /^[ \t]*-\s|[[,]\s*\{/gm;

/**
 * A parsed YAML or JSON file that knows on which line each value is.
 */
export class YamlFile {
  /** As the user wrote it. */
  readonly path: string;
  /** Whether another document follows, after a line with `---`. */
  readonly hasMore: boolean;
  /** With numbers, true, false and null where the file has them. */
  readonly value: unknown;
  readonly #source: string;
  readonly #lines: LineCounter = new (yaml().LineCounter)();
  /** Missing if the file is empty, or the scenario of a long run. Errors then name the first line. */
  readonly #document: Document.Parsed | undefined;

  /**
   * @param owner `other`: another program reads the file too. It may know more tags, and read
   *   several documents
   * @throws UsageError if the file cannot be read or is not YAML, or if a part of it would be
   *   ignored
   */
  constructor(path: string, owner: 'splitbrain' | 'other' = 'splitbrain') {
    this.path = path;
    this.#source = readText(path);
    const excess = describeExcess(this.#source);
    if (excess !== null) {
      this.hasMore = false;
      this.value = parseStored(this.#source);
      if (this.value === undefined) throw new UsageError(`${path} ${excess}`);
      return;
    }
    const [first, second] = this.#parse().filter((each) => !isEmpty(each));
    const { errors = [], warnings = [] } = first ?? {};
    const [problem] = owner === 'other' ? errors : [...errors, ...warnings];
    if (problem !== undefined) throw this.#errorAt(problem.pos[0], describeYamlError(problem));
    this.#document = first;
    this.hasMore = second !== undefined;
    if (second !== undefined && owner === 'splitbrain') {
      const fix = 'Remove it, or move it to a file of its own.';
      throw this.#errorAt(second.range[0], `a second document begins here. ${fix}`);
    }
    if (first !== undefined) this.#expand(first);
    this.value = first?.toJS() ?? null;
  }

  /** With text only, as it is written in the file: `16.10` is not `16.1`. */
  get text(): unknown {
    if (this.#document === undefined)
      return (
        this.value &&
        JSON.parse(this.#source, (_key, value) => (Object(value) === value ? value : String(value)))
      );
    const copy = this.#document.clone();
    yaml().visit(copy, {
      Scalar: (_key, scalar) => {
        scalar.value = scalar.source;
      },
    });
    return copy.toJS();
  }

  /**
   * An error about the value at this path. If there is none, it names the line that should hold it.
   */
  error(path: readonly PropertyKey[], message: string): UsageError {
    return this.#errorAt(this.#findOffset(path), message);
  }

  #parse(): readonly Document.Parsed[] {
    try {
      return yaml().parseAllDocuments(this.#source, {
        schema: 'core',
        merge: true,
        resolveKnownTags: false,
        stringKeys: true,
        // The library would compare each key with all others.
        uniqueKeys: false,
        logLevel: 'silent',
        prettyErrors: false,
        lineCounter: this.#lines,
      });
    } catch (error) {
      throw error instanceof RangeError ? new UsageError(`${this.path}: ${TOO_DEEP}`) : error;
    }
  }

  /**
   * Puts the value of each anchor in the place of its aliases, and checks the result. `toJS` can
   * resolve aliases too, but searches the document for each one: 18 s for 20,000 of them.
   */
  #expand(document: Document.Parsed): void {
    const { visit, isAlias, isCollection, isMap } = yaml();
    const anchors = new Map<string, Node>();
    const seen = new Set<Node>();
    let repeated = 0;
    let alias: Alias | undefined;
    visit(document, {
      Node: (role, node, path) => {
        if (isAlias(node)) {
          alias = node;
          return this.#resolve(node, anchors.get(node.source), path);
        }
        const origin = seen.has(node) && alias ? alias : node;
        if (path.filter(isCollection).length >= MAX_LEVELS) throw this.#errorIn(origin, TOO_DEEP);
        if (origin !== node) {
          if (role !== 'key' && ++repeated > MAX_REPEATED)
            throw this.#errorIn(origin, TOO_REPEATED);
          return undefined;
        }
        seen.add(node);
        if (node.anchor !== undefined) anchors.set(node.anchor, node);
        return undefined;
      },
    });
    for (const node of seen) if (isMap(node)) this.#checkKeys(node);
  }

  #resolve(alias: Alias, value: Node | undefined, parents: readonly unknown[]): Node {
    const start = `*${alias.source} stands for a value that`;
    const fix = `Mark a value above with &${alias.source}, or put the text in quotes.`;
    if (value === undefined) throw this.#errorIn(alias, `${start} does not exist. ${fix}`);
    if (parents.includes(value)) throw this.#errorIn(alias, `${start} contains it. Remove it.`);
    return value;
  }

  #checkKeys({ items }: YAMLMap): void {
    const { isMap, isSeq } = yaml();
    const names = new Set<unknown>();
    for (const { key, value } of items as Pair<Scalar>[]) {
      if (key.value === '<<' && key.type === 'PLAIN') {
        if ((isSeq(value) ? value.items : [value]).every(isMap)) continue;
        throw this.#errorIn(key, "'<<' needs a value that has keys, such as <<: *name");
      }
      if (names.has(key.value))
        throw this.#errorIn(key, `the key '${key.value}' appears twice. Remove one.`);
      names.add(key.value);
    }
  }

  #errorIn({ range }: Node, message: string): UsageError {
    return this.#errorAt(range?.[0] ?? 0, message);
  }

  #errorAt(offset: number, message: string): UsageError {
    const line = this.#lines.linePos(offset).line || 1;
    const text = this.#source.split('\n', line).at(-1) ?? '';
    const hint = NO_BREAK_SPACE.test(text)
      ? ' The line has a no-break space. Replace it with an ordinary one.'
      : '';
    return new UsageError(`${this.path}:${line}: ${message}${hint}`);
  }

  #findOffset(path: readonly PropertyKey[]): number {
    const { isMap, isNode } = yaml();
    const parent = this.#document?.getIn(path.slice(0, -1), true);
    if (isMap(parent)) {
      const name = String(path.at(-1));
      const key = parent.items.find((item) => String(item.key) === name)?.key;
      if (isNode(key) && key.range) return key.range[0];
    }
    const node = path.length === 0 ? this.#document?.contents : this.#document?.getIn(path, true);
    if (isNode(node) && node.range) return node.range[0];
    return path.length === 0 ? 0 : this.#findOffset(path.slice(0, -1));
  }
}

/**
 * Says which limit a text exceeds, if any. It does not parse the text, which would take a minute.
 */
function describeExcess(source: string): string | null {
  if (source.length > MAX_FILE_MIB * 2 ** 20) return TOO_LARGE;
  let items = 0;
  for (const _ of source.matchAll(ITEM)) if (++items > MAX_ITEMS) return TOO_MANY;
  return null;
}

/**
 * Undefined unless the text is JSON as a run stores it. Then it has no key twice, and no number
 * like `16.10`.
 */
function parseStored(source: string): unknown {
  if (source.includes('  '.repeat(MAX_LEVELS))) return undefined;
  try {
    const value: unknown = JSON.parse(source);
    return `${JSON.stringify(value, null, 2)}\n` === source ? value : undefined;
  } catch {
    return undefined;
  }
}

/** Whether there is nothing but markers, spaces and comments. */
function isEmpty({ contents, errors }: Document.Parsed): boolean {
  if (errors.length > 0) return false;
  return (
    contents === null ||
    (yaml().isScalar(contents) && contents.type === 'PLAIN' && contents.source === '')
  );
}

function describeYamlError({ code, message }: YAMLError): string {
  return MESSAGES[code] ?? message;
}

/**
 * Reads a text file as editors save it: in UTF-8, or in UTF-16 with a byte order mark. All lines
 * end with `\n`.
 *
 * @throws UsageError if the file cannot be read, is too large, or has another encoding
 */
function readText(path: string): string {
  const bytes = readBytes(path);
  const { getBOMEncoding } =
    require('@exodus/bytes/encoding-lite.js') as typeof import('@exodus/bytes/encoding-lite.js');
  const encoding = getBOMEncoding(bytes) ?? 'utf-8';
  const text = new TextDecoder(encoding).decode(bytes);
  const fix = 'Save the file as UTF-8.';
  if (text.includes('\0')) {
    throw new UsageError(
      `${path} is in UTF-16 without a byte order mark, or is not a text file. ${fix}`,
    );
  }
  if (encoding === 'utf-8' && !isUtf8(bytes)) {
    const line = text.slice(0, text.indexOf('\uFFFD')).split(/\r\n?|\n/).length;
    throw new UsageError(
      `${path}:${line}: this is not UTF-8, but probably Latin-1 (Windows-1252). ${fix}`,
    );
  }
  return text.replaceAll(/\r\n?/g, '\n');
}

function readBytes(path: string): Uint8Array {
  try {
    const maxMib = path.endsWith('.json') ? MAX_STORED_MIB : MAX_FILE_MIB;
    if (statSync(path).size <= maxMib * 2 ** 20) return readFileSync(path);
  } catch (error) {
    const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
    if (isFolder) throw new UsageError(`${path} is a folder, not a file.`);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new UsageError(`${path} does not exist.`);
    throw new UsageError(`${path} cannot be read: ${code}.`);
  }
  throw new UsageError(`${path} ${TOO_LARGE}`);
}

let library: typeof import('yaml') | undefined;

/** Loads the library when it is needed: most runs read no YAML, and start faster without it. */
function yaml(): typeof import('yaml') {
  library ??= require('yaml') as typeof import('yaml');
  return library;
}
