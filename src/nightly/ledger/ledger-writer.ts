import { basename, posix } from 'node:path';
import { isAboutQuorum } from '../../base/blame.ts';
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { DoubtedSymptom } from '../../run/findings/symptom.ts';
import { assessBug } from '../bugs/bug-status.ts';
import { gatherRuns } from '../bugs/evidence.ts';
import { findPrerequisites, type Prerequisites } from '../bugs/exposure.ts';
import {
  findBug,
  findLookalike,
  findNamedBug,
  isExcusedBy,
  listSymptoms,
  listTriggers,
} from '../bugs/identity.ts';
import {
  addExample,
  addOnce,
  addReproducer,
  addSample,
  addShrunk,
  countFailure,
  learnDoubt,
  learnRepeat,
  learnSymptom,
  makeBug,
  reopen,
  reviseName,
  type Sighting,
} from '../bugs/learn.ts';
import { findFreeName, nameBug, nameSymptom } from '../bugs/names.ts';
import { countPassesByNeed, isQuiet, measureDoubt } from '../bugs/quiet.ts';
import {
  addRunCounts,
  findReproducerId,
  isScenario,
  makeClaimReproducer,
} from '../bugs/reproducers.ts';
import { addEvidence, addTested, addTried } from '../claims/status.ts';
import { addErrors } from '../errors.ts';
import type { StoredNight } from '../night-folder.ts';
import {
  type Bug,
  type DoubtFacts,
  type FailureLine,
  type KnownAtStart,
  type Ledger,
  type LostKnowledge,
  type NightEntry,
  type NightRecord,
  type OpenBug,
  pickVersion,
  type RepeatLine,
  type Reproducer,
  type ShrinkableRun,
  type Study,
  seedKey,
} from '../records.ts';
import { listSeedRanges } from '../shards/shard.ts';
import { countAnswered, runsIn } from '../tally.ts';
import { Lineage } from './lineage.ts';

/** Later commits inherit a fix, so only this many nights after a bug are searched for its fix. */
const MAX_FIXING_NIGHTS = 30;

export const EMPTY_LEDGER: Ledger = {
  number: 0,
  nights: [],
  counts: {},
  bugs: [],
  doubts: [],
  evidence: [],
  errors: [],
  seeds: [],
};

/** The rules that assign findings to bugs. */
export interface Filing {
  /** Undefined for a new bug. `beside` holds the bugs of the earlier findings in the same run. */
  findBug(
    sighting: Sighting,
    bugs: readonly OpenBug[],
    beside: readonly OpenBug[],
  ): OpenBug | undefined;
  nameBug(sighting: Sighting, bugs: readonly Bug[]): Pick<Bug, 'name' | 'resembles'>;
  learnSymptom(bug: OpenBug, sighting: Sighting, bugs: readonly Bug[]): void;
}

const FILING: Filing = {
  findBug: ({ line, found, night }, bugs, beside) =>
    findBug(bugs, line, found, { beside, version: night }),
  nameBug: ({ found }, bugs) => {
    const [name, resembles] = [nameBug(found), findLookalike(bugs, found)?.name];
    const isTaken = resembles !== undefined || bugs.some((bug) => bug.name === name);
    return { name: isTaken ? findFreeName(name, bugs) : name, ...(resembles && { resembles }) };
  },
  learnSymptom: (bug, sighting, bugs) => {
    reviseName(bug, sighting, bugs);
    learnSymptom(bug, sighting, bugs);
  },
};

/** The ledger after a night, also with what `repeat` and `shrink` have added to it. */
export function enterNight(before: Ledger, stored: StoredNight, filing?: Filing): Ledger {
  return enterRepeats(new LedgerWriter(before, stored, filing).read(stored), stored.repeats);
}

/** Adds what `repeat` and `shrink` have found after the last night of a ledger. */
export function enterRepeats(ledger: Ledger, lines: readonly RepeatLine[]): Ledger {
  const last = ledger.nights.at(-1);
  if (last === undefined || lines.length === 0) return ledger;
  const bugs = ledger.bugs.map((bug): OpenBug => ({ ...bug }));
  for (const line of lines) {
    const bug = findNamedBug(bugs, line.bug);
    if (bug !== undefined) learnRepeat(bug, line);
  }
  const repeats = [...last.repeats, ...lines.map(pickVersion)].filter(
    (version, at, all) => JSON.stringify(version) !== JSON.stringify(all[at + 1]),
  );
  return { ...ledger, bugs, nights: ledger.nights.with(-1, { ...last, repeats }) };
}

/**
 * Adds one night to the ledger, run by run. The cost of adding a run does not depend on the length
 * of the night.
 */
export class LedgerWriter {
  readonly #before: Ledger;
  readonly #name: string;
  readonly #filing: Filing;
  readonly #known: KnownAtStart;
  readonly #bugs: OpenBug[];
  readonly #doubts: OpenBug[];
  /** The bugs that each failed run showed, starting with the bug of its first finding. */
  readonly #shown = new Map<string, readonly OpenBug[]>();
  /** The kinds of fault before each failure that has a folder. */
  readonly #faults = new Map<string, Reproducer['faults']>();
  /** How many different runs have shown each bug tonight, by its id. */
  readonly #failed: Record<number, number> = {};
  /** The positions of the night's studies that were entered. */
  readonly #studies = new Set<number>();

  constructor(before: Ledger, { folder, night, failures }: StoredNight, filing: Filing = FILING) {
    this.#before = before;
    this.#name = basename(folder);
    this.#filing = filing;
    this.#known = night.known ?? { listed: [], fixed: [], quiet: {} };
    this.#doubts = before.doubts
      .filter(({ doubt }) => !(this.#known.mayNeedEachPeer && isAboutQuorum(doubt)))
      .map((doubt) => ({ ...doubt }));
    this.#bugs = before.bugs.map((bug) => this.#open(bug, night));
    for (const line of failures) this.enter(line, night);
  }

  /** Assigns each finding of a run to an existing bug or doubt, or to a new one. */
  enter(line: FailureLine, night: NightRecord): void {
    const { doubted } = line;
    if (doubted)
      for (const found of doubted.symptoms) this.#enterDoubt(line, doubted, found, night);
    if (line.verdict !== 'violation') return;
    const shown = new Map<OpenBug, Sighting>();
    for (const found of listSymptoms(line)) {
      const sighting = { line, found, night };
      const bug =
        this.#filing.findBug(sighting, this.#bugs, [...shown.keys()]) ?? this.#addBug(sighting);
      this.#filing.learnSymptom(bug, sighting, this.#bugs);
      bug.isListed = this.#isListed(bug);
      if (!shown.has(bug)) shown.set(bug, sighting);
    }
    const earlier = this.#shown.get(seedKey(line)) ?? [];
    if (line.run !== null) this.#faults.set(seedKey(line), line.facts?.faults);
    for (const [bug, sighting] of shown) {
      this.#noteReturn(bug, night);
      if (!earlier.includes(bug)) this.#failed[bug.id] = (this.#failed[bug.id] ?? 0) + 1;
      this.#addOrigin(bug, line, night);
      countFailure(bug, sighting);
      addExample(bug, sighting, this.#name);
    }
    this.#shown.set(seedKey(line), [...new Set([...shown.keys(), ...earlier])]);
    // A trigger applies to all failures after the one that it was derived from.
    const isBegun = (study: Study) =>
      study.reproducers.some(({ trigger }) => trigger) &&
      (seedKey(study) === seedKey(line) || study.reproducers.at(-1)?.id === line.scenario);
    this.#enterStudies(night, isBegun, line);
  }

  /** The bugs that a run of tonight has shown. */
  listShownBy(run: Parameters<typeof seedKey>[0]): readonly Bug[] {
    return this.#shown.get(seedKey(run)) ?? [];
  }

  /** What a run must have to show each of the known bugs and doubts. */
  listPrerequisites(): readonly Prerequisites[] {
    return [...this.#bugs, ...this.#doubts].map(findPrerequisites);
  }

  /** The ledger with all of tonight's runs so far. Entering further runs mutates its bugs. */
  read(stored: StoredNight): Ledger {
    const { night } = stored;
    const before = this.#before;
    this.#enterStudies(night, () => true);
    const counts = addRunCounts([...(before.counts[night.version] ?? []), ...night.counts]);
    const nights = [...before.nights, this.#makeEntry(stored)];
    const isConfirmed = ({ name }: Bug) =>
      findNamedBug(this.#bugs, name)?.showedOn.includes(night.version);
    return {
      number: night.number,
      nights,
      counts: { ...before.counts, [night.version]: counts },
      bugs: this.#bugs,
      doubts: this.#doubts
        .filter((doubt) => !isConfirmed(doubt) && !isQuiet(measureDoubt(doubt, nights)))
        .map((doubt) => (doubt.lastSeen === night.startedAt ? withRuns(doubt, night) : doubt)),
      evidence: addEvidence(before.evidence, stored, before.tested),
      errors: addErrors(before.errors, stored),
      tested: addTested(before.tested, night),
      tried: addTried(before.tried, night),
      seeds: [...before.seeds, ...listSeedRanges(night)],
      claims:
        night.onlyClaim === undefined
          ? nights.at(-1)?.claims
          : { ...before.claims, ...nights.at(-1)?.claims },
    };
  }

  /**
   * Prepares a bug for tonight. One of tonight's searches may have found that another bug replaced
   * it, which affects how all failures of the night are filed.
   */
  #open({ awaitsVersion, ...stored }: Bug, { studies, version }: NightRecord): OpenBug {
    const bug: OpenBug = { ...stored };
    if (awaitsVersion) bug.showedOn = addOnce(bug.showedOn, version);
    for (const { bug: name, replaces } of studies) {
      if (replaces === undefined || name !== bug.name) continue;
      bug.aliases = addOnce(bug.aliases, replaces);
      bug.isReplaced = true;
    }
    bug.isListed = this.#isListed(bug);
    // A listed bug that has waited for quiet nights must not hide a return of its scenario.
    const hasRested =
      bug.isListed && listTriggers(bug).length > 0 && this.#known.quiet[bug.name] === QUIET_NIGHTS;
    bug.isOver = bug.isReplaced ?? (hasRested || this.#known.fixed.includes(bug.name));
    return bug;
  }

  #isListed(bug: Bug): boolean {
    return this.#known.listed.some((name) => isExcusedBy(bug, name));
  }

  #noteReturn(bug: OpenBug, night: NightRecord): void {
    const quietNights = this.#known.quiet[bug.name] ?? 0;
    const wasGone = bug.isOver || quietNights >= QUIET_NIGHTS;
    if (bug.isListed && quietNights > 0) bug.wasAway = true;
    if (bug.isListed || !wasGone || bug.returnedIn === this.#name) return;
    // It may have returned on one branch only.
    bug.fixedOn = listFixedVersions(bug, this.#before);
    reopen(bug, this.#name, night);
  }

  #findFreeId(): number {
    return Math.max(0, ...[...this.#bugs, ...this.#doubts].map(({ id }) => id)) + 1;
  }

  #addBug(sighting: Sighting): OpenBug {
    const { name, resembles } = this.#filing.nameBug(sighting, this.#bugs);
    const bug = { ...makeBug(this.#findFreeId(), name, sighting), ...(resembles && { resembles }) };
    this.#bugs.push(bug);
    return bug;
  }

  /** Notes how a failed run was made. A bug always has a claim, which ties it to the verdict. */
  #addOrigin(bug: OpenBug, line: FailureLine, night: NightRecord): void {
    if (bug.reproducers.some(({ id }) => id === findReproducerId(line))) return;
    const usual = makeClaimReproducer(line);
    if (line.scenario === undefined) return addReproducer(bug, usual);
    const all = [...this.#bugs, ...this.#doubts, ...night.studies].flatMap(
      ({ reproducers }) => reproducers,
    );
    const claim = all.find(
      (other) =>
        !isScenario(other) &&
        other.conditions === line.conditions &&
        other.cluster === line.cluster,
    );
    if (bug.reproducers.every(isScenario)) addReproducer(bug, claim ?? usual);
    const scenario = all.find(({ id }) => id === line.scenario);
    const hasShort = bug.reproducers.some((own) => isScenario(own) && own.source !== 'original');
    if (scenario && !hasShort) addReproducer(bug, { ...scenario, source: 'borrowed' });
  }

  #enterDoubt(line: FailureLine, facts: DoubtFacts, found: DoubtedSymptom, night: NightRecord) {
    const name = nameSymptom(found);
    const sighting = { line, found: { ...found, what: line.what }, night };
    let doubt = this.#doubts.find((known) => known.name === name);
    if (doubt === undefined) {
      doubt = { ...makeBug(this.#findFreeId(), name, sighting), doubt: found.doubt };
      this.#doubts.push(doubt);
    }
    // The `quorum` key must not dismiss a different doubt that has the same name.
    if (isAboutQuorum(doubt.doubt)) doubt.doubt = found.doubt;
    learnDoubt(doubt, sighting, facts);
    addExample(doubt, sighting, this.#name);
  }

  /**
   * @param line a failure of one of these studies' scenarios. It stands in for the studied run if
   *   that is from an earlier night
   */
  #enterStudies(night: NightRecord, isDue: (study: Study) => boolean, line?: FailureLine): void {
    for (const [at, study] of night.studies.entries()) {
      if (this.#studies.has(at) || !isDue(study)) continue;
      this.#studies.add(at);
      const shown = this.#shown.get(seedKey(study)) ?? (line && this.#shown.get(seedKey(line)));
      this.#enterStudy(study, shown ?? [], night);
    }
  }

  #enterStudy(study: Study, shown: readonly OpenBug[], { version }: NightRecord): void {
    const { bug: name, simplest, reproducers } = study;
    // The studied run may now count for another bug, because the named bug is fixed or replaced, or
    // because shards were merged.
    const named = name === undefined ? undefined : findNamedBug(this.#bugs, name);
    const isSuccessor = ({ resembles, group }: Bug) =>
      resembles !== undefined || (named?.isOver && group !== undefined && group === named.group);
    const subject =
      name === undefined
        ? shown[0]
        : (findNamedBug(shown, name) ?? shown.find(isSuccessor) ?? named);
    const [whole, short] = reproducers;
    for (const bug of shown) {
      bug.studiedOn = version;
      const isNeeded = getTraits(study).isRepeatable
        ? !bug.reproducers.some(({ source }) => source === 'original')
        : !bug.reproducers.some((own) => isScenario(own) && own.id !== whole?.id);
      if (whole && isNeeded)
        addReproducer(bug, { ...whole, faults: this.#faults.get(seedKey(study)) });
    }
    if (subject === undefined) return;
    if (simplest)
      addShrunk(subject, short, { ...simplest, run: posix.join(this.#name, simplest.run) });
    // Outside the simulator, a study without a name has only kept the scenario of its run.
    if (name === undefined && !getTraits(study).isRepeatable) return;
    const noteSearch = <Run extends ShrinkableRun>(run: Run): Run =>
      seedKey(run) === seedKey(study) ? { ...run, searches: (run.searches ?? 0) + 1 } : run;
    subject.failedRuns &&= subject.failedRuns.map((failed) =>
      failed.example ? { ...failed, example: noteSearch(failed.example) } : failed,
    );
    if (name === undefined) return;
    subject.hasResisted = simplest === undefined;
    subject.examples = subject.examples.map(noteSearch);
  }

  #makeEntry(stored: StoredNight): NightEntry {
    const { night } = stored;
    const { format, startedAt, verdict, tallies, bugs, parts, onlyClaim } = night;
    const sum = (pick: (tally: (typeof tallies)[number]) => number) =>
      tallies.reduce((total, tally) => total + pick(tally), 0);
    const isSkipped = ({ id, lastSeen }: Bug) =>
      this.#known.skipped?.includes(id) === true && lastSeen !== startedAt;
    const skipped = [...this.#bugs, ...this.#doubts].filter(isSkipped).map(({ id }) => id);
    const isPending = (bug: Bug) =>
      isSkipped(bug) ? this.#staysPending(bug) : bugs?.[bug.name] !== undefined;
    const quiet = [...this.#bugs, ...this.#doubts]
      .filter((bug) => !isSkipped(bug))
      .filter((bug) => !this.#known.fixed.includes(bug.name) && bug.lastSeen !== startedAt)
      .filter(
        ({ doubt, reproducers }) =>
          doubt || !reproducers.some((reproducer) => getTraits(reproducer).isRepeatable),
      )
      .map((bug) => [bug.id, countPassesByNeed(bug, night)] as const);
    const elsewhere = this.#bugs.filter(({ name }) => this.#known.elsewhere?.includes(name));
    const lost = this.#findLost(stored);
    return {
      name: this.#name,
      format,
      ...(parts && { parts }),
      ...(onlyClaim !== undefined && { onlyClaim, skipped }),
      startedAt,
      verdict,
      ...pickVersion(night),
      runs: night.totals?.runs ?? sum(runsIn),
      operations: night.totals?.operations ?? sum(countAnswered),
      claims:
        night.claims && Object.fromEntries(night.claims.map((claim) => [claim.name, claim.state])),
      timeMs: sum(({ timeMs }) => timeMs),
      withoutServiceMs: sum(({ withoutServiceMs }) => withoutServiceMs),
      foundAfter: Object.fromEntries(
        tallies.flatMap(({ claim, foundAfter }) => (foundAfter ? [[claim, foundAfter]] : [])),
      ),
      validRuns: tallies.flatMap(({ examples }) => examples.valid ?? []),
      failed: { ...this.#failed },
      ...(quiet.length > 0 && { quiet: Object.fromEntries(quiet) }),
      pending: night.endedAt === null ? null : this.#bugs.filter(isPending).map(({ id }) => id),
      ...(elsewhere.length > 0 && { elsewhere: elsewhere.map(({ id }) => id) }),
      ...(lost && { lost }),
      repeats: [],
    };
  }

  /** A night that skips a bug must not be the first to call it fixed. */
  #staysPending({ id, name }: Bug): boolean {
    const { fixed, elsewhere = [] } = this.#known;
    const last = this.#before.nights.findLast(({ pending }) => pending !== null);
    return last?.pending?.includes(id) === true || ![...fixed, ...elsewhere].includes(name);
  }

  #findLost({ night, damage }: StoredNight): LostKnowledge | undefined {
    if (damage === undefined || damage.isRecovered) return undefined;
    const bugs = Object.keys(night.bugs ?? {}).filter((name) => !findNamedBug(this.#bugs, name));
    return { file: posix.join(this.#name, damage.file), bugs };
  }
}

/**
 * Adds the random runs of a night in which a doubt occurred. Only such nights count for its rate.
 */
function withRuns(stored: Bug, { version, counts }: NightRecord): Bug {
  const doubt: OpenBug = { ...stored };
  const { samples, reproducers } = gatherRuns({ ...doubt, samples: [] }, { [version]: counts });
  const claims = reproducers.filter((reproducer) => !isScenario(reproducer)).map(({ id }) => id);
  for (const { reproducer, runs } of samples.filter((sample) => claims.includes(sample.reproducer)))
    addSample(doubt, { reproducer, version, runs, passed: 0, failed: 0 });
  return doubt;
}

/**
 * The versions on which a bug was reported as fixed in the first nights after it was last seen, if
 * its passing runs confirm that.
 */
function listFixedVersions(bug: Bug, ledger: Ledger): readonly string[] {
  const isFixed = (night: NightEntry) =>
    night.pending?.includes(bug.id) === false &&
    assessBug(bug, ledger, new Lineage(ledger, night)).state === 'fixed';
  const nights = ledger.nights.filter(({ startedAt }) => startedAt > bug.lastSeen);
  const first = nights.slice(0, MAX_FIXING_NIGHTS).filter(isFixed);
  return [...new Set([...(bug.fixedOn ?? []), ...first.map(({ version }) => version)])];
}
