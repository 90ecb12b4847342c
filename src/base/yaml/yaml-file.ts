import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import type {
  Alias,
  CST,
  Document,
  LineCounter,
  ParsedNode,
  Scalar,
  YAMLError,
  YAMLMap,
} from 'yaml';
import { UsageError } from '../errors.ts';

/** Where YAML expects an ordinary space. Text from web pages may have it. */
const NO_BREAK_SPACE = /(^|[:,-])\s*\u00a0/;

/** For problems that the library describes in words of the YAML standard. */
const MESSAGES: Partial<Record<YAMLError['code'], string>> = {
  KEY_OVER_1024_CHARS:
    'a key has more than 1,024 characters, which is the limit in YAML. Shorten it.',
  MULTILINE_IMPLICIT_KEY: 'expected a key, a colon and a space, such as name: value',
  NON_STRING_KEY: 'expected text as a key. Put it into quotes.',
  TAG_RESOLVE_FAILED: 'tags such as !!binary are not supported. Write the value itself.',
};

/** More levels could exhaust the stack of functions that call themselves on each one. */
const MAX_LEVELS = 100;
const TOO_DEEP: string = `there are more than ${MAX_LEVELS} levels of values, which is the limit for YAML. Nest them less deeply.`;

/** How many values aliases may repeat. Otherwise, a few short lines could fill the memory. */
const MAX_REPEATED = 100_000;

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
const TOO_MANY: string = `has more than ${MAX_ITEMS / 1000},000 steps or other items, which is the limit. To do steps again, use 'repeat' or 'every'.`;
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
  readonly #source: string;
  readonly #lines: LineCounter = new (yaml().LineCounter)();
  /** Missing if the file is empty. */
  readonly #document: Document.Parsed | undefined;
  /** In place of the document, for the scenario of a long run. Its errors name the first line. */
  readonly #stored: unknown;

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
      this.#stored = parseStored(this.#source);
      if (this.#stored === undefined) throw new UsageError(`${path} ${excess}`);
      return;
    }
    const composer = new (yaml().Composer)({
      schema: 'core',
      merge: true,
      resolveKnownTags: false,
      stringKeys: true,
      uniqueKeys: false,
      logLevel: 'silent',
    });
    const [first, second] = [...composer.compose(this.#parse())].filter((each) => !isEmpty(each));
    const { errors = [], warnings = [] } = first ?? {};
    const [problem] = owner === 'other' ? errors : [...errors, ...warnings];
    if (problem !== undefined) throw this.#errorAt(problem.pos[0], describeYamlError(problem));
    this.#document = first;
    this.hasMore = second !== undefined;
    if (second !== undefined && owner === 'splitbrain') {
      const fix = 'Remove it, or move it to a file of its own.';
      throw this.#errorAt(second.range[0], `a second document begins here. ${fix}`);
    }
    if (first?.contents) {
      const aliases = new AliasReplacer((offset, message) => this.#errorAt(offset, message));
      first.contents = aliases.replace(first.contents).node;
    }
  }

  /** With numbers, true, false and null where the file has them. */
  get value(): unknown {
    return this.#stored ?? this.#document?.toJS() ?? null;
  }

  /** With text only, as it is written in the file: `16.10` is not `16.1`. */
  get text(): unknown {
    if (this.#stored !== undefined)
      return JSON.parse(this.#source, (_key, value) =>
        Object(value) === value ? value : String(value),
      );
    const copy = this.#document?.clone();
    if (copy === undefined) return null;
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

  /** Runs the parser word by word, to refuse deep nesting before it overflows the stack. */
  *#parse(): Generator<CST.Token> {
    const { Lexer, Parser } = yaml();
    const parser = new Parser(this.#lines.addNewLine);
    this.#lines.addNewLine(0);
    for (const word of new Lexer().lex(this.#source)) {
      const { offset } = parser;
      yield* parser.next(word);
      // The document is on the parser's stack, too.
      if (parser.stack.length > MAX_LEVELS + 1) throw this.#errorAt(offset, TOO_DEEP);
    }
    yield* parser.end();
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
  const encoding = detectEncoding(bytes);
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

function detectEncoding([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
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
class AliasReplacer {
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

let library: typeof import('yaml') | undefined;

/** Loads the library when it is needed: most runs read no YAML, and start faster without it. */
function yaml(): typeof import('yaml') {
  library ??= createRequire(import.meta.url)('yaml') as typeof import('yaml');
  return library;
}
