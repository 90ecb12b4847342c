/** Describes the starts and exits of nodes, for logs, the terminal and pages. */
import { plural } from '../../../checker/plural.ts';
import type { Accident, Excuse } from '../../base/blame.ts';
import { describeCode } from '../../base/exits/exit-errors.ts';
import type { LifeEvent } from '../../base/exits/life-events.ts';
import { formatSeconds, NS_PER_MS } from '../../base/time.ts';
import type { VerdictFile } from '../records/results.ts';

const MAX_PHRASES = 3;

const EVENTS: Readonly<Record<Exclude<LifeEvent['event'], 'exit'>, string>> = {
  start: 'started',
  crash: 'was killed by a fault',
  'power cut': 'lost power in a fault',
  shutdown: 'was shut down',
};

const REASONS: Readonly<Record<Excuse | Accident, string>> = {
  damage: 'expected: a fault had damaged its files',
  trace: 'its trace says why',
  disk: 'expected: a fault blocked access to its disk',
  allowed: "listed in 'allowedExits'",
  peers: 'expected: it could not reach a peer',
  'restart policy': 'expected: its restart policy retries the start',
  memory: 'it ran out of memory',
  outside: 'something outside the run may have stopped it',
  killed: 'something outside the run may have killed it',
  'other tool': 'the faults of another tool may have stopped it',
  resources: 'its machine ran out of a resource',
  listener: "splitbrain's listener let a signal interrupt a call",
  removal: 'a fault had removed it from the cluster',
};

/** What follows the node's name: `exited with code 1 (unexpected)`. */
export function describeLifeEvent({ event, code = 0, judgement }: LifeEvent): string {
  if (event !== 'exit') return EVENTS[event];
  if (judgement === undefined) return `${describeCode(code)} while the cluster started`;
  if ('isKnown' in judgement) return `${describeCode(code)} (a bug already seen in this night)`;
  if ('doubt' in judgement) return `${describeCode(code)} (in doubt: a fault may explain it)`;
  const reason = judgement.kind === 'finding' ? 'unexpected' : REASONS[judgement.why];
  return `${describeCode(code)} (${reason})`;
}

/** Describes the exits that are not findings. Similar exits of a node share one phrase. */
export function describeExits({ lives = [] }: Pick<VerdictFile, 'lives'>): readonly string[] {
  const exits = lives.filter((life) => life.event === 'exit' && life.judgement?.kind !== 'finding');
  const texts = exits.map((exit) => `${exit.name} ${describeLifeEvent(exit)}`);
  const distinct = [...new Set(texts)].slice(0, MAX_PHRASES);
  const phrases = distinct.map((text) => {
    const alike = exits.filter((_, i) => texts[i] === text);
    const { atNs = 0, lastWords } = alike[0] ?? {};
    const times = alike.length > 1 ? ` ${alike.length} times` : '';
    const when = atNs < 0 ? '' : `${times && ', first'} at ${formatSeconds(atNs, 1)}`;
    return `${text}${times}${when}${lastWords === undefined ? '' : `: ${lastWords}`}`;
  });
  const more = texts.filter((text) => !distinct.includes(text)).length;
  return more === 0 ? phrases : [...phrases, `the report lists ${plural(more, 'more exit')}`];
}

/** Says so if a run has passed although its store served nobody for most of the time. */
export function describeLongSilence(verdict: VerdictFile): string | null {
  const silentNs = (verdict.withoutServiceMs ?? 0) * NS_PER_MS;
  if (verdict.verdict !== 'valid' || silentNs <= verdict.ending.atNs / 2) return null;
  const [silent, all] = [silentNs, verdict.ending.atNs].map((ns) => formatSeconds(ns, 0));
  return `no operation succeeded for ${silent} of ${all}, so this run has tested little`;
}

/** What last stopped the node that went wrong, each as a phrase. */
export function describeLastStops({ lastStops = [] }: VerdictFile): readonly string[] {
  return lastStops.map(({ what, atNs }) => `at ${formatSeconds(atNs, 1)}, ${what}`);
}
