import type { RecordedEvent } from '../../core/history/event.ts';
import type { TransactionStep } from '../../core/history/steps.ts';

const STEP = /^\s*([rw])\(\s*(-?\d+)\s*,\s*(-?\d+)\s*,\s*(\d+)\s*,\s*(-1|\d+)\s*\)\s*$/;
/** The transaction of a write that was rolled back. */
const ABORTED = '-1';

/** Whether a line begins like `r(6,1,0,2)`. */
export function isStepLine(text: string): boolean {
  return /^\s*[rw]\(\s*-?\d+\s*,/.test(text);
}

/**
 * Reads the text format of research checkers such as PolySI. Each line is one step:
 * `r(key,value,session,transaction)`, or the same with `w`. Every key starts as 0, which becomes
 * null here.
 *
 * The format has no times, so all events get the same one. Only sessions order the transactions.
 */
export class StepsText {
  readonly expected = 'lines like r(key,value,session,transaction) or w(6,1,0,2)';
  readonly #transactions = new Map<
    string,
    { readonly session: string; readonly steps: TransactionStep[] }
  >();

  /**
   * Returns both events of a transaction at its first line. Any later line may still add to their
   * steps, so they are complete only at the end of the file.
   *
   * @throws SyntaxError if the line is no step
   */
  add(line: { text: string; number: number }): { object: object; line: number }[] {
    return this.#parse(line.text).map((object) => ({ object, line: line.number }));
  }

  end(): null {
    return null;
  }

  #parse(text: string): RecordedEvent[] {
    if (text.trim() === '') return [];
    const [, f, key = '', value = '', session = '', id = ''] = STEP.exec(text) ?? [];
    if (f === undefined)
      throw new SyntaxError(`expected r(key,value,session,transaction), got ${text.slice(0, 60)}`);
    const step: TransactionStep = [f, parseInteger(key), parseInteger(value) || null];
    const known = this.#transactions.get(id);
    if (known !== undefined && known.session !== session) {
      const problem = `expected transaction ${id} to stay in session ${known.session}`;
      throw new SyntaxError(`${problem}, got ${session}; give each transaction its own number`);
    }
    if (known?.steps.push(step) !== undefined) return [];
    const steps = [step];
    if (id !== ABORTED) this.#transactions.set(id, { session, steps });
    const process = parseInteger(session);
    const call: RecordedEvent = { time: 0, process, recorder: process, type: 'invoke', f: 'txn' };
    return id === ABORTED
      ? [
          { ...call, value: steps },
          { ...call, type: 'fail' },
        ]
      : [call, { ...call, type: 'ok', value: steps }];
  }
}

/** Keys and values may be 64-bit hashes. Those stay text, because a number would round them. */
function parseInteger(digits: string): number | string {
  return Number.isSafeInteger(Number(digits)) ? Number(digits) : BigInt(digits).toString();
}
