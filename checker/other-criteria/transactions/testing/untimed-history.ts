import type { Json, RecordedEvent } from '../../../core/history/event.ts';
import { stripAnswers, type TransactionStep } from '../../../core/history/steps.ts';
import type { Chance } from '../../../testing/histories/chance.ts';

/** The size of a history that has sessions but no times. */
export interface UntimedPlan {
  readonly sessions: number;
  readonly transactionsPerSession: number;
  readonly keys: number;
  /** The number of keys that a transaction reads or writes. */
  readonly steps: number;
}

/** One client of a history without times. */
interface Session {
  /** How often the session does something when it has a turn, in percent. */
  readonly speed: number;
  readonly committed: (readonly TransactionStep[])[];
  running: { readonly snapshot: number; readonly steps: readonly TransactionStep[] } | null;
}

/**
 * Generates the committed transactions of a database with snapshot isolation and registers, as the
 * benchmarks of research checkers record them. Sessions run at different speeds, and only the order
 * within each is kept: the history lists the first transaction of each, then the second, and so on.
 */
export function* untimedHistory(chance: Chance, plan: UntimedPlan): Generator<RecordedEvent> {
  const sessions = runSessions(chance, plan);
  for (let at = 0; at < plan.transactionsPerSession; at++) {
    for (const type of ['invoke', 'ok'] as const) {
      for (const [process, { committed }] of sessions.entries()) {
        const steps = committed[at] ?? [];
        yield { process, type, f: 'txn', value: type === 'ok' ? steps : stripAnswers(steps) };
      }
    }
  }
}

function runSessions(chance: Chance, plan: UntimedPlan): Session[] {
  const latest = new Map<Json, { readonly value: Json; readonly commit: number }>();
  let commits = 0;
  let writes = 0;
  const drawStep = (key: number): TransactionStep =>
    chance.percent(50) ? ['w', key, ++writes] : ['r', key, latest.get(key)?.value ?? null];
  const sessions = Array.from(
    { length: plan.sessions },
    (): Session => ({ speed: 20 + chance.int(81), committed: [], running: null }),
  );
  while (commits < plan.sessions * plan.transactionsPerSession) {
    const session = chance.pick(sessions);
    const { running, committed, speed } = session;
    if (committed.length === plan.transactionsPerSession || !chance.percent(speed)) continue;
    if (running === null) {
      const keys = new Set(Array.from({ length: plan.steps }, () => chance.int(plan.keys)));
      session.running = { snapshot: commits, steps: [...keys].map(drawStep) };
      continue;
    }
    session.running = null;
    const changes = running.steps.filter(([f]) => f === 'w');
    if (changes.some(([, key]) => (latest.get(key)?.commit ?? 0) > running.snapshot)) continue;
    commits += 1;
    for (const [, key, value] of changes) latest.set(key, { value, commit: commits });
    committed.push(running.steps);
  }
  return sessions;
}
