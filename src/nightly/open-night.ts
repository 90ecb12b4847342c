/** Begins the record of a night, or takes over that of an interrupted one. */
import { getMachine } from '../base/machine.ts';
import { thisProcess } from '../base/process-identity.ts';
import { wordVerdict } from '../run/findings/wording.ts';
import { findKnownAtStart } from './bugs/bug-status.ts';
import { Journal } from './journal.ts';
import { handOver, readPastNights } from './ledger/past-nights.ts';
import {
  findUnfinished,
  makeNightFolder,
  pruneValidRuns,
  readNightFolders,
} from './night-folder.ts';
import type { NightRequest } from './night-request.ts';
import { NIGHT_FORMAT, type NightRecord, type StoredNight } from './records.ts';
import { isNightOf, recordStore, type StoreIdentity } from './store-identity.ts';

/** The journal of the night that a request names. It has the ledger of all earlier nights. */
export function openNight(request: NightRequest): Journal {
  const store = { name: request.systems[0].name, ...request.source };
  const pastNights = readPastNights(request.results, store);
  const { last, recovered } = pastNights;
  const isOwnShard = (night: StoredNight) =>
    night.night.shard !== undefined && isNightOf(store, night);
  const candidates = request.shard
    ? readNightFolders(request.results).filter(isOwnShard)
    : pastNights.nights.slice(-1);
  const unfinished = findUnfinished(candidates, request);
  const before = unfinished !== null && unfinished === last ? pastNights.before : pastNights.ledger;
  const begun = unfinished ?? beginNight(request, store, before.number + 1);
  const known = findKnownAtStart(before, request, request);
  const current = {
    ...begun,
    night: handOver(pastNights, begun.folder, { ...begun.night, known }),
  };
  request.onBegin(current);
  pruneValidRuns(request.results, before.nights);
  return new Journal(current, before, getMachine(request.systems[0]), recovered);
}

function beginNight(request: NightRequest, store: StoreIdentity, number: number): StoredNight {
  const { results, version, code, commit, startedIn, command, budgetMs, firstSeed, shard } =
    request;
  const startedAt = getMachine(request.systems[0]).readDate().toISOString();
  const folder = makeNightFolder(results, startedAt);
  const night: NightRecord = {
    format: NIGHT_FORMAT,
    number,
    ...recordStore(store, folder),
    version,
    code,
    defaults: request.defaults,
    startedAt,
    endedAt: null,
    ...wordVerdict('inconclusive', 'no run has ended yet'),
    budgetMs,
    spentMs: 0,
    busyMs: 0,
    command,
    onlyClaim: request.onlyClaim,
    harness: thisProcess(),
    firstSeed,
    seeds: 0,
    bugSeeds: 0,
    running: [],
    tallies: [],
    counts: [],
    studies: [],
    bugs: {},
    commit,
    ...(startedIn && { startedIn }),
    ...(shard !== undefined && { shard }),
  };
  return { folder, night, failures: [], repeats: [] };
}
