import type { CST, Document, LineCounter } from 'yaml';
import { UsageError } from '../errors.ts';
import { yaml } from './library.ts';
import { MAX_LEVELS, TOO_DEEP } from './limits.ts';
import { messageFor } from './problems.ts';
import { readText } from './read-text.ts';
import { AliasReplacer } from './replace-aliases.ts';

/** Where YAML expects an ordinary space. Text from web pages may have it. */
const NO_BREAK_SPACE = /(^|[:,-])\s*\u00a0/;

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
   * @param owner `other`: another program reads the file too. It may know more tags, and read several documents
   * @throws UsageError if the file cannot be read or is not YAML, or if a part of it would be ignored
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
    if (problem !== undefined) throw this.#errorAt(problem.pos[0], messageFor(problem));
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

  /** An error about the value at this path. If there is none, it names the line that should hold it. */
  error(path: readonly PropertyKey[], message: string): UsageError {
    return this.#errorAt(this.#offsetOf(path), message);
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

  #offsetOf(path: readonly PropertyKey[]): number {
    const { isMap, isNode } = yaml();
    const parent = this.#document?.getIn(path.slice(0, -1), true);
    if (isMap(parent)) {
      const name = String(path.at(-1));
      const key = parent.items.find((item) => String(item.key) === name)?.key;
      if (isNode(key) && key.range) return key.range[0];
    }
    const node = path.length === 0 ? this.#document?.contents : this.#document?.getIn(path, true);
    if (isNode(node) && node.range) return node.range[0];
    return path.length === 0 ? 0 : this.#offsetOf(path.slice(0, -1));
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
