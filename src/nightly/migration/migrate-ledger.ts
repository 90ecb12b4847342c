/**
 * Turns the nights of older versions into today's ledger. Each bug keeps its name and its state.
 */
import { getTraits } from '../../contract/runtime.ts';
import { isScenario } from '../bugs/reproducers.ts';
import { enterNight, enterRepeats } from '../ledger/ledger-writer.ts';
import type { StoredNight } from '../night-folder.ts';
import { type Bug, type Ledger, NIGHT_FORMAT, type RunCount } from '../records.ts';
import { moveTrigger, upgradeNight } from './migrate-night.ts';
import { addDoubts, upgradeDoubts } from './older-doubts.ts';
import { OLDER_FILING, orderFailures, renameCrashes, wasClosed } from './older-filing.ts';
import { wasFixedOn } from './older-fixes.ts';
import type { OlderBug, OlderLedger } from './older-records.ts';

/** The ledger before and after the last night of an older format, and the nights that are left. */
interface MigratedNights {
  readonly before: Ledger;
  readonly ledger: Ledger;
  readonly rest: readonly StoredNight[];
}

/** @param start the ledger before the first of these nights, in that night's format */
export function enterOlderNights(start: Ledger, nights: readonly StoredNight[]): MigratedNights {
  const at = nights.findIndex(({ night }) => night.format === NIGHT_FORMAT);
  const older = at < 0 ? nights : nights.slice(0, at);
  const rest = nights.slice(older.length).map(upgradeNight);
  const last = older.at(-1);
  if (last === undefined) return { before: start, ledger: start, rest };
  const { trials = start.counts, bugs, ...stored } = start as unknown as OlderLedger;
  let ledger: OlderLedger = { ...stored, counts: trials, bugs: bugs.map(moveTrigger) };
  let before = ledger;
  for (const night of older) [before, ledger] = [ledger, enterOlderNight(ledger, night)];
  const repeats = last.repeats.filter(({ format }) => format === NIGHT_FORMAT);
  return { before: upgrade(before), ledger: enterRepeats(upgrade(ledger), repeats), rest };
}

function enterOlderNight(before: OlderLedger, stored: StoredNight): OlderLedger {
  const { night, failures } = stored;
  const entered = enterNight(
    { ...before, doubts: [], bugs: night.format === 2 ? before.bugs : carryBugsOver(before) },
    {
      ...stored,
      night: { ...night, studies: night.studies.map(moveTrigger) },
      failures: orderFailures(failures, night).map(({ doubted: _, ...line }) => line),
      repeats: [],
    },
    OLDER_FILING,
  );
  const bugs = entered.bugs.filter((bug) => !wasClosed(bug, night, failures));
  const repeats = stored.repeats.filter(({ format }) => format !== NIGHT_FORMAT);
  const ledger = enterRepeats(addPending({ ...entered, bugs }, night), repeats);
  return { ...ledger, doubts: addDoubts(before.doubts ?? [], stored, ledger.bugs) };
}

/** Versions of format 2 cannot be compared with later ones, so the store counts as unchanged. */
function carryBugsOver({ bugs, nights }: Pick<Ledger, 'bugs' | 'nights'>): readonly Bug[] {
  return nights.at(-1)?.format === 2 ? bugs.map((bug) => ({ ...bug, awaitsVersion: true })) : bugs;
}

/** Adds the bugs that the last night left pending, if the night did not record them. */
function addPending(ledger: Ledger, night: StoredNight['night']): Ledger {
  const entry = ledger.nights.at(-1);
  if (night.bugs !== undefined || night.endedAt === null || entry === undefined) return ledger;
  const pending = ledger.bugs.filter((bug) => !wasFixedOn(night, bug, ledger)).map(({ id }) => id);
  return { ...ledger, nights: ledger.nights.with(-1, { ...entry, pending }) };
}

/**
 * The current rules require different passes. So a fixed bug records the versions on which it was
 * fixed, and outside the simulator the scenario passes of other bugs are reset. Quiet nights count
 * from here on.
 */
function upgrade(older: OlderLedger): Ledger {
  const ledger = {
    ...older,
    doubts: [],
    nights: older.nights.map(({ quiet: _, ...night }) => night),
  };
  const bugs = carryBugsOver(ledger).map((stored: OlderBug) => {
    const {
      olderSymptoms: _,
      upgradedOn: _upgradedOn,
      symptomFaults: _faults,
      lastCounted: _run,
      ...bug
    } = stored;
    const fixedOn = listFixedVersions(bug, ledger);
    return { ...bug, symptoms: renameCrashes(stored), ...(fixedOn.length > 0 && { fixedOn }) };
  });
  const forget = <T extends RunCount>(count: T, version: string, owners: readonly Bug[]): T =>
    owners.some((bug) => isUnsettled(bug, count, version))
      ? { ...count, runs: 0, passed: 0, withFaults: {} }
      : count;
  const counts = Object.entries(ledger.counts).map(([version, all]) => [
    version,
    all.map((count) => forget(count, version, bugs)),
  ]);
  return {
    ...ledger,
    counts: Object.fromEntries(counts),
    bugs: bugs.map((bug) => ({
      ...bug,
      samples: bug.samples.map((sample) => forget(sample, sample.version, [bug])),
    })),
    doubts: upgradeDoubts(older.doubts ?? [], ledger),
  };
}

/** Whether these are passes of a scenario outside the simulator that have not verified a fix. */
function isUnsettled(bug: Bug, count: RunCount, version: string): boolean {
  const reproducer = bug.reproducers.find(({ id }) => id === count.reproducer);
  const isReal = reproducer && isScenario(reproducer) && !getTraits(reproducer).isRepeatable;
  return isReal === true && !bug.showedOn.includes(version) && bug.fixedOn === undefined;
}

function listFixedVersions(bug: Bug, ledger: Ledger): readonly string[] {
  const first = ledger.nights.findIndex(({ failed }) => bug.id in failed);
  const nights = ledger.nights.slice(Math.max(0, first));
  const recorded = nights.filter(({ pending }) => pending?.includes(bug.id) === false);
  const last = nights.at(-1);
  const unrecorded = last ? [...(last.pending ? [] : [last]), ...last.repeats] : [];
  const fixed = [...recorded, ...unrecorded.filter((version) => wasFixedOn(version, bug, ledger))];
  const versions = fixed.map(({ version }) => version);
  return [...new Set(versions)].filter((version) => !bug.showedOn.includes(version));
}
