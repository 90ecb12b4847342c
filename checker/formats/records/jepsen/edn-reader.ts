import type { HistoryEvent } from '../../../history/event.ts';
import type { Line } from '../../bytes/lines.ts';
import { FileFormatError } from '../../file-format-error.ts';
import type { Cut, Reader } from '../records.ts';
import { EdnKinds } from './edn-kinds.ts';
import { EdnMapSplitter } from './edn-maps.ts';
import { jepsenEvent } from './jepsen-event.ts';
import { parseEdn } from './parse-edn.ts';

const GOT_JSON = 'expected one JSON object per line, without an enclosing list';

/**
 * Reads the EDN of Jepsen and Knossos. The order of the events in the file counts, as in Jepsen's
 * own checkers; `:time` is ignored.
 */
export class EdnReader implements Reader {
  readonly events: HistoryEvent[] = [];
  readonly lines: number[] = [];
  readonly expected = 'maps like {:process 0, :type :invoke, :f :read, :value nil}';
  readonly #file: string;
  readonly #splitter: EdnMapSplitter = new EdnMapSplitter();
  readonly #kinds: EdnKinds = new EdnKinds();

  constructor(file: string) {
    this.#file = file;
  }

  add({ text, number }: Line): void {
    let at = number;
    let isJson = false;
    try {
      for (const map of this.#splitter.add(text, number)) {
        at = map.line;
        isJson = /^\{\s*"\w+"\s*:/.test(map.text);
        this.events.push(jepsenEvent(parseEdn(map.text, this.#kinds), this.lines.length));
        this.lines.push(at);
      }
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      throw new FileFormatError(this.#file, at, isJson ? GOT_JSON : error.message);
    }
  }

  end(): Cut | null {
    const { open } = this.#splitter;
    return open === null ? null : { what: 'event', ...open };
  }
}
