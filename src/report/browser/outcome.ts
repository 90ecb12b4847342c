import { isRead } from '../data/is-read.ts';
import { OUTCOMES, type PageData } from '../data/page-data.ts';

/** How an operation is painted. Each style is also the name of a colour in tokens.css. */
export type BarStyle = 'violation' | 'fail' | 'info' | 'ok-read' | 'ok-write';

/** The style of operation `i`. */
export function styleOf(data: PageData, i: number): BarStyle {
  const outcome = OUTCOMES[data.operations.outcome[i] ?? 0] ?? 'ok';
  if (outcome !== 'ok') return outcome;
  return isRead(data.functions[data.operations.f[i] ?? 0]) ? 'ok-read' : 'ok-write';
}
