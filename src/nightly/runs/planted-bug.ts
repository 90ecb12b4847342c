import type { Json } from '../../../checker/core/history/event.ts';
import { isList } from '../../../checker/core/history/json.ts';
import { type TransactionStep, TXN } from '../../../checker/core/history/steps.ts';
import { noLostWrites } from '../../../checker/other-criteria/guarantees/no-lost-writes.ts';
import { Random } from '../../base/random.ts';
import type { Session, System } from '../../contract/system.ts';
import { PLANTED_OPTION } from '../../run/records/planted-bug.ts';

/**
 * How many reads in a hundred get an old answer. Even a slow store must show one within seconds.
 */
const OLD_READS_PERCENT = 25;

/**
 * The same store, with clients that occasionally read an old value. A night that misses this bug
 * would miss others too.
 */
export function withPlantedBug(system: System): System {
  return {
    ...system,
    explainSettings: (...args) => ({
      meanings: system.explainSettings?.(...args).meanings ?? {},
      expectedViolation: {
        reason:
          'Its clients answer some reads with old values, to prove that the night finds violations.',
        option: PLANTED_OPTION,
        instead: '',
      },
    }),
    makeCluster: (config) => {
      const cluster = system.makeCluster(config);
      const open = cluster.session.bind(cluster);
      const { read, guarantee } = system.ownOperations ?? {};
      const answers = guarantee === undefined ? [] : ['generate', 'echo'];
      const reads = ['read', 'get', 'dequeue', read ?? undefined, ...answers];
      const firstRead = new Map<string, Json>();
      const random = new Random(config.seed).fork('planted bug');
      const allowsStale = [config.workload, guarantee].includes(noLostWrites.name);
      return Object.assign(cluster, {
        session: (...args: Parameters<typeof open>) => {
          const session = open(...args);
          const spoiled = allowsStale
            ? forgetting(session, random)
            : readingOld(session, reads, firstRead, random);
          return { ...spoiled, disconnect: () => session.disconnect?.() };
        },
      });
    },
  };
}

/**
 * Where reads may be stale, only a permanently old value is wrong, so some keys always read as
 * empty.
 */
function forgetting(session: Session, random: Random): Session {
  return {
    invoke: async (operation) => {
      const completion = await session.invoke(operation);
      const isForgotten =
        operation.f === 'read' && random.fork(`${operation.key}`).chance(OLD_READS_PERCENT);
      return isForgotten ? { ...completion, value: null } : completion;
    },
  };
}

function readingOld(
  session: Session,
  reads: readonly (string | undefined)[],
  firstRead: Map<string, Json>,
  random: Random,
): Session {
  const spoil = (key: Json | undefined, value: Json): Json => {
    const old = firstRead.get(String(key));
    if (old === undefined) firstRead.set(String(key), value);
    return old === undefined || !random.chance(OLD_READS_PERCENT) ? value : old;
  };
  const spoilStep = ([f, key, value]: TransactionStep): TransactionStep => [
    f,
    key,
    f === 'r' ? spoil(key, value) : value,
  ];
  const spoilPoll = (answer: Json): Json => {
    const [[f, logs]] = answer as readonly [readonly [string, Readonly<Record<string, Json>>]];
    const spoiled = Object.entries(logs).map(([key, entries]) => [
      key,
      isList(entries) && entries.length > 0 ? spoil(key, entries) : entries,
    ]);
    return [[f, Object.fromEntries(spoiled)]];
  };
  return {
    invoke: async (operation) => {
      const completion = await session.invoke(operation);
      const { f, key } = operation;
      const { type, value } = completion;
      if (type !== 'ok') return completion;
      // Drains are too rare to leave to chance, so each drain omits the queue's last value.
      if (f === 'drain' && isList(value)) return { ...completion, value: value.slice(0, -1) };
      if (f === 'poll') return { ...completion, value: spoilPoll(value) };
      if (f === TXN)
        return { ...completion, value: (value as readonly TransactionStep[]).map(spoilStep) };
      return reads.includes(f) ? { ...completion, value: spoil(key, value) } : completion;
    },
  };
}
