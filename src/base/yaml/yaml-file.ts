import { isUtf8 } from 'node:buffer';
import { readFileSync, statSync } from 'node:fs';
import type { CST, Document, LineCounter, YAMLError } from 'yaml';
import { UsageError } from '../errors.ts';
import { yaml } from './library.ts';
import { MAX_FILE_MIB, MAX_LEVELS, TOO_DEEP } from './limits.ts';
import { AliasReplacer } from './replace-aliases.ts';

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

  /**
   * @param owner `other`: another program reads the file too. It may know more tags, and read
   *   several documents
   * @throws UsageError if the file cannot be read or is not YAML, or if a part of it would be
   *   ignored
   */
  constructor(path: string, owner: 'splitbrain' | 'other' = 'splitbrain') {
    this.path = path;
    this.#source = readText(path);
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
    return this.#document?.toJS() ?? null;
  }

  /** With text only, as it is written in the file: `16.10` is not `16.1`. */
  get text(): unknown {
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
    if (statSync(path).size <= MAX_FILE_MIB * 2 ** 20) return readFileSync(path);
  } catch (error) {
    const isFolder = statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
    if (isFolder) throw new UsageError(`${path} is a folder, not a file.`);
    const { code } = error as NodeJS.ErrnoException;
    if (code === 'ENOENT') throw new UsageError(`${path} does not exist.`);
    throw new UsageError(`${path} cannot be read: ${code}.`);
  }
  throw new UsageError(
    `${path} has more than ${MAX_FILE_MIB} MiB, which is the limit for settings and scenarios. Is it the right file?`,
  );
}
