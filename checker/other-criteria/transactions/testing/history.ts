import type { EventType, RecordedEvent } from '../../../core/history/event.ts';
import type { TransactionStep } from '../../../core/history/steps.ts';

const NAMES: Readonly<Record<string, string>> = { '+': 'append', '=': 'w', '?': 'r' };

/**
 * Builds one transaction from each text. They run one after another, each in its own process, and
 * are named T0, T2, T4 and so on. `@a` runs one in the process a.
 *
 * For example, `x+1 y=2 x?[1] fail` appends 1 to x, writes 2 to y, reads [1] from x, and fails.
 */
export function parseTransactions(...texts: readonly string[]): RecordedEvent[] {
  return texts.flatMap((text, at): RecordedEvent[] => {
    const process = /@(\w+)/.exec(text)?.[1] ?? at;
    const steps = [...text.matchAll(/(\w+)([+=?])(\S+)/g)].map(
      ([, key = '', sign = '', value = '']): TransactionStep => [
        NAMES[sign] ?? '',
        key,
        JSON.parse(value),
      ],
    );
    const asked = steps.map(([f, key, value]) => [f, key, f === 'r' ? null : value]);
    const type = (/fail|info/.exec(text)?.[0] ?? 'ok') as EventType;
    return [
      { process, type: 'invoke', f: 'txn', value: asked },
      { process, type, f: 'txn', value: steps },
    ];
  });
}
