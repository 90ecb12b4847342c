import { randomUUID } from 'node:crypto';
import { chooseCriterion } from '../../../../checker/criteria.ts';
import { type HistoryEvent, paired } from '../../../../checker/index.ts';
import { plural } from '../../../../checker/plural.ts';
import { pairLeniently } from '../../../../workloads/guarantee.ts';
import { findWorkload, isQueue } from '../../../../workloads/own/own.ts';
import { OWN_WORKLOAD, type OwnOperations } from '../../../../workloads/own/own-operations.ts';
import type { Invocation } from '../../../../workloads/workload.ts';
import { messageOf } from '../../../base/errors.ts';
import { Random } from '../../../base/random.ts';
import type { Cluster } from '../../../contract/system.ts';
import type { ClientFinding } from '../check-client/check-client.ts';
import type { StoreDefinition } from '../definition.ts';
import { loadOperations } from './load-operations.ts';

const OPERATIONS = 60;
/** After so many errors in a row, every node of a usual cluster has been tried twice. */
const MAX_ERRORS = 10;
/** A drain may take so many times as long as another operation. */
const DRAIN_TIMEOUTS = 15;
const NAME = 'your own operations fit their model';

type Sessions = Pick<Cluster, 'session'>;

/**
 * Does the user's own operations one after another on a healthy cluster. If the model refuses those
 * answers, it would refuse those of every run. Null if the store has no such operations.
 */
export async function checkOperations(
  cluster: Sessions,
  { operations, timeouts }: Pick<StoreDefinition, 'operations' | 'timeouts'>,
): Promise<ClientFinding | null> {
  if (operations === undefined) return null;
  try {
    const own = await loadOperations(operations);
    const history = await recordHistory(cluster, own, timeouts.operationMs);
    return { name: NAME, problem: findFailures(history) ?? findRefusal(history, own) };
  } catch (error) {
    return { name: NAME, problem: messageOf(error) };
  }
}

async function recordHistory(
  cluster: Sessions,
  own: OwnOperations,
  timeoutMs: number,
): Promise<readonly HistoryEvent[]> {
  const workload = findWorkload(OWN_WORKLOAD, own);
  const random = new Random(1);
  const generator = workload.generator(random, { keys: 1 });
  const openSession = (timeoutMs: number) => {
    const store = cluster.session(0, { home: 1, timeoutMs, random });
    return { store, session: workload.client?.(store, 0) ?? store };
  };
  let { store, session } = openSession(timeoutMs);
  const prefix = randomUUID();
  const history: HistoryEvent[] = [];
  let process = 0;
  let errors = 0;
  const record = async (operation: Invocation) => {
    history.push({ index: history.length, process, type: 'invoke', ...operation });
    const outcome = await session.invoke({ ...operation, key: `${prefix}-${operation.key}` });
    history.push({ index: history.length, process, ...operation, ...outcome });
    generator.completed(operation, outcome);
    errors = outcome.type === 'ok' ? 0 : errors + 1;
    if (outcome.type === 'info') process += 1;
  };
  for (let i = 0; i < OPERATIONS && errors < MAX_ERRORS; i++) await record(generator.next(process));
  if (own.read !== 'drain' && !isQueue(own)) return history;
  // The generator never drains, so a mistake there would show only at the end of a run.
  store.disconnect?.();
  ({ store, session } = openSession(DRAIN_TIMEOUTS * timeoutMs));
  for (const drain of generator.finalOperations()) {
    for (errors = 0; errors < MAX_ERRORS; ) {
      await record(drain);
      if (errors === 0) break;
    }
  }
  return history;
}

/** Names an operation that only ever ended in errors, because no run would test it. */
function findFailures(history: readonly HistoryEvent[]): string | null {
  const isAnswer = ({ type, error }: HistoryEvent) => type === 'ok' || error === 'mismatch';
  const answered = new Set(history.filter(isAnswer).map(({ f }) => f));
  const last = history.findLast(({ type, f }) => type !== 'invoke' && !answered.has(f));
  if (last === undefined) return null;
  const tries = history.filter(({ type, f }) => type === 'invoke' && f === last.f).length;
  return (
    `'${last.f}' never succeeded in ${plural(tries, 'attempt')}: ${last.error}. Check perform in the client. ` +
    'If the store answers with a refusal, return that as the result instead of throwing.'
  );
}

function findRefusal(history: readonly HistoryEvent[], own: OwnOperations): string | null {
  try {
    const operations = own.guarantee === undefined ? paired(history) : pairLeniently(history);
    // With `nodeOf`, this counts as a run that has no final reads. The last read may be stale.
    const { result } = chooseCriterion({ model: own.model }).check(operations, {
      nodeOf: () => undefined,
    });
    const { counterexample, exhausted } = result;
    const problem = counterexample?.explanation ?? (isQueue(own) ? exhausted : null);
    if (problem === null) return null;
    if (own.guarantee !== undefined) {
      return `${own.file}: the answers to one client, without any fault, do not fit ${own.guarantee}: ${problem}. Compare the client with the operations in docs/reference/models.md.`;
    }
    return (
      `${own.file}: the model refuses the answers to one client, without any fault: ${problem} ` +
      'Compare step in the model with perform in the client.'
    );
  } catch (error) {
    return `${own.file}: ${messageOf(error)}`;
  }
}
