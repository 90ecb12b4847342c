import { basename } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import { type FoundSymptom, isSameSymptom } from '../../run/findings/symptom.ts';
import { addDoubts } from '../bugs/doubts.ts';
import {
  countFailure,
  findPrerequisites,
  narrowPrerequisites,
  type Prerequisites,
  withCheck,
} from '../bugs/exposure.ts';
import {
  findBug,
  findGroupOf,
  findLookalike,
  findNamedBug,
  listSymptoms,
  selectTriggered,
} from '../bugs/identity.ts';
import { findFreeName, isCalled, nameBug, nameSymptom } from '../bugs/names.ts';
import {
  addSamples,
  addTrials,
  findReproducerId,
  makeClaimReproducer,
} from '../bugs/reproducers.ts';
import { assessBug } from '../bugs/standing.ts';
import { addEvidence, addTested, addTried } from '../claims/status.ts';
import { addErrors } from '../errors.ts';
import {
  addPending,
  carryBugsOver,
  describeOlderBug,
  findDetailed,
  findOlderHost,
  isOlder,
  isUpgradedOn,
  learnOlderSymptom,
  orderFailures,
  wasClosed,
} from '../migration/migrate-bugs.ts';
import type { StoredNight } from '../night-folder.ts';
import {
  type Bug,
  type FailureLine,
  type Ledger,
  type NightEntry,
  type NightRecord,
  type OpenBug,
  pickVersion,
  type RepeatLine,
  type Sample,
  type Study,
  seedKey,
} from '../records.ts';
import { listSeedRanges } from '../shards/shard.ts';
import { countAnswered, runsIn } from '../tally.ts';
import { Lineage } from './lineage.ts';

export const EMPTY_LEDGER: Ledger = {
  number: 0,
  nights: [],
  trials: {},
  bugs: [],
  evidence: [],
  errors: [],
  seeds: [],
};

const MAX_EXAMPLES = 5;
const MAX_CELLS = 3;
/** An exception may have a new message in each run. */
const MAX_ALIASES = 50;
/** A run needs time to recover, so it must be so much longer than the time until a failure. */
const LENGTH_MARGIN = 1.5;

/** The ledger after a night, also with what `repeat` has added to it. */
export function enterNight(before: Ledger, stored: StoredNight): Ledger {
  return new Bookkeeper(before, stored).read(stored);
}

/** Adds one night to the ledger, run by run. A further run costs the same, however long the night is. */
export class Bookkeeper {
  readonly #before: Ledger;
  readonly #name: string;
  #bugs: OpenBug[];
  /** The bugs that each failed run has shown, that of its first finding first. */
  readonly #shown = new Map<string, readonly OpenBug[]>();
  /** How many different runs have shown each bug tonight, by its id. */
  readonly #failed: Record<number, number> = {};
  /** The positions of the night's studies that were entered. */
  readonly #studies = new Set<number>();

  constructor(before: Ledger, { folder, night, failures, repeats }: StoredNight) {
    this.#before = before;
    this.#name = basename(folder);
    this.#bugs = carryBugsOver(before, night).map((bug) => ({ ...bug }));
    for (const line of orderFailures(failures, night)) {
      this.enter(line, night);
      // A trigger decides about all failures after the one from which it was taken.
      if (line.verdict === 'violation')
        this.#enterStudies(
          night,
          (one) => !!one.simplest?.trigger && seedKey(one) === seedKey(line),
        );
    }
    this.#bugs = this.#bugs.filter((bug) => !wasClosed(bug, night, failures));
    for (const line of repeats) this.#enterRepeat(line);
  }

  /** Gives each finding of a failed run to a known bug, or to a new one. */
  enter(line: FailureLine, night: NightRecord): void {
    if (line.verdict !== 'violation') return;
    const shown = new Map<OpenBug, FoundSymptom>();
    for (const found of listSymptoms(line)) {
      const bug =
        findBug(this.#bugs, line, found) ??
        (isOlder(line)
          ? findOlderHost(line, this.#bugs, night)
          : findGroupOf(found, {
              bugs: selectTriggered(this.#bugs, line),
              beside: [...shown.keys()],
              version: night,
            })) ??
        this.#addBug(line, found, night);
      if (isOlder(line)) learnOlderSymptom(bug, line, found, night);
      else learnSymptom(bug, { line, found, night }, this.#bugs);
      if (!shown.has(bug)) shown.set(bug, found);
    }
    const earlier = this.#shown.get(seedKey(line)) ?? [];
    for (const [bug, found] of shown) {
      if (!earlier.includes(bug)) this.#failed[bug.id] = (this.#failed[bug.id] ?? 0) + 1;
      this.#count(bug, line, found, night);
      this.#addExample(bug, line, found);
    }
    this.#shown.set(seedKey(line), [...new Set([...shown.keys(), ...earlier])]);
  }

  /** The bugs that a run of tonight has shown. */
  listShownBy(run: Parameters<typeof seedKey>[0]): readonly Bug[] {
    return this.#shown.get(seedKey(run)) ?? [];
  }

  /** What a run must have to show each of the known bugs and doubts. */
  listPrerequisites(): readonly Prerequisites[] {
    return [...this.#bugs.map(findPrerequisites), ...(this.#before.doubts ?? [])];
  }

  /** The ledger with all of tonight so far. Later runs change its bugs. */
  read(stored: StoredNight): Ledger {
    const { night } = stored;
    const before = this.#before;
    this.#enterStudies(night, () => true);
    const trials = addTrials([...(before.trials[night.version] ?? []), ...night.trials]);
    const entry = this.#makeEntry(stored);
    const ledger: Ledger = {
      number: night.number,
      nights: [...before.nights, entry],
      trials: { ...before.trials, [night.version]: trials },
      bugs: this.#bugs,
      evidence: addEvidence(before.evidence, stored, before.tested),
      errors: addErrors(before.errors, stored),
      doubts: addDoubts(before.doubts ?? [], stored, this.#bugs),
      tested: addTested(before.tested, night),
      tried: addTried(before.tried, night),
      seeds: [...before.seeds, ...listSeedRanges(night)],
      claims: night.claims && Object.fromEntries(night.claims.map((one) => [one.name, one.state])),
    };
    const isPending = (bug: Bug) =>
      assessBug(bug, ledger, new Lineage(ledger, night)).state !== 'fixed';
    return addPending(ledger, night, isPending);
  }

  #addBug(line: FailureLine, found: FoundSymptom, night: NightRecord): OpenBug {
    const { version, code, startedAt } = night;
    const resembles = findLookalike(this.#bugs, found)?.name;
    const bug: OpenBug = {
      id: (this.#bugs.at(-1)?.id ?? 0) + 1,
      name: resembles ? findFreeName(nameBug(found), this.#bugs) : nameBug(found),
      ...(resembles && { resembles }),
      aliases: [],
      symptoms: [],
      ...(found.group && { group: found.group }),
      claim: line.claim,
      what: found.what,
      firstOn: { version, code },
      showedOn: [],
      since: startedAt,
      lastSeen: startedAt,
      reproducers: [],
      samples: [],
      examples: [],
      ...describeOlderBug(line, found),
    };
    this.#bugs.push(bug);
    return bug;
  }

  #count(bug: OpenBug, line: FailureLine, found: FoundSymptom, night: NightRecord): void {
    const { version } = night;
    const id = findReproducerId(line);
    if (!bug.reproducers.some((one) => one.id === id)) {
      const others = [...this.#bugs, ...night.studies].flatMap(({ reproducers }) => reproducers);
      const scenario = others.find((one) => one.id === line.scenario);
      const used = scenario
        ? ({ ...scenario, source: 'borrowed' } as const)
        : makeClaimReproducer(line);
      // The scenario may be lost with an earlier ledger. The claim still ties the bug to the verdict.
      if (!bug.reproducers.some((one) => one.id === used.id))
        bug.reproducers = [...bug.reproducers, used];
    }
    // A new bug has a rate even if a repeated seed has found it.
    if (!line.isRepeated || bug.showedOn.length === 0) {
      addSample(bug, {
        reproducer: id,
        version,
        runs: 0,
        passed: 0,
        costMs: 0,
        ...countFailure(line.facts),
        symptoms: { [found.kind]: 1 },
      });
    }
    if (line.facts !== undefined) {
      Object.assign(bug, narrowPrerequisites(bug, withCheck(line.facts, found)));
      const known = { faults: bug.symptomFaults?.[found.kind] };
      const { faults = [] } = narrowPrerequisites(known, line.facts);
      bug.symptomFaults = { ...bug.symptomFaults, [found.kind]: faults };
    }
    const { atMs = Infinity, ofMs = line.durationMs } = line.facts?.time ?? {};
    const enoughMs = 1000 * Math.ceil((LENGTH_MARGIN * atMs) / 1000);
    bug.minDurationMs = Math.min(bug.minDurationMs ?? Infinity, ofMs, enoughMs);
    if (line.cells?.length)
      bug.cells = [...new Set([...line.cells, ...(bug.cells ?? [])])].slice(0, MAX_CELLS);
    bug.showedOn = addOnce(bug.showedOn, version);
    bug.lastSeen = night.startedAt;
    if (!line.isAllowed) bug.unallowedOn = version;
    bug.isAllowed = bug.unallowedOn !== version || undefined;
  }

  /** Keeps a few runs of the last night that has any, those with a report first. */
  #addExample(bug: OpenBug, line: FailureLine, { what, reason }: FoundSymptom): void {
    const { facts: _, doubted: _doubted, ...run } = line;
    const words = reason === undefined ? {} : { sentence: `violation: ${reason}`, summary: reason };
    const example = { ...run, ...words, what, night: this.#name };
    const tonight = bug.examples.filter(({ night }) => night === this.#name);
    const at = tonight.findIndex((one) => seedKey(one) === seedKey(line));
    // The later report of a seed is the one that was shrunk.
    if (at >= 0 && line.run === null) return;
    bug.examples = (at < 0 ? [...tonight, example] : tonight.with(at, example))
      .sort((a, b) => Number(a.run === null) - Number(b.run === null))
      .slice(0, MAX_EXAMPLES);
  }

  #enterStudies(night: NightRecord, isDue: (study: Study) => boolean): void {
    for (const [at, study] of night.studies.entries()) {
      if (this.#studies.has(at) || !isDue(study)) continue;
      this.#studies.add(at);
      this.#enterStudy(study, night);
    }
  }

  /** A bug keeps its first scenario of each source, so that their runs add up. */
  #enterStudy(study: Study, { version }: NightRecord): void {
    const shown = this.#shown.get(seedKey(study)) ?? [];
    // Among merged shards, its bug may have got another name.
    const subject =
      study.bug === undefined
        ? shown[0]
        : (findNamedBug(shown, study.bug) ?? shown.find(({ resembles }) => resembles));
    for (const bug of shown) {
      bug.studiedOn = version;
      const isShrunk = bug === subject;
      const { simplest, reproducers } = isShrunk ? study : { ...study, simplest: undefined };
      if (simplest) bug.simplest = { ...simplest, run: `${this.#name}/${simplest.run}` };
      // Elsewhere, the runs of the simplest scenario are entered like all others.
      if (simplest && getTraits(study).isRepeatable)
        Object.assign(bug, narrowPrerequisites(bug, simplest));
      // There a later search has gone on from the earlier result.
      if (simplest && !getTraits(study).isRepeatable)
        bug.reproducers = bug.reproducers.filter(({ source }) => source !== 'simplest');
      const own = reproducers
        .slice(0, isShrunk ? undefined : 1)
        .filter(({ source }) => !bug.reproducers.some((one) => one.source === source));
      const isOwn = ({ id }: { readonly id: string }) => own.some((one) => one.id === id);
      bug.reproducers = [...bug.reproducers.filter((one) => !isOwn(one)), ...own];
    }
  }

  #enterRepeat(line: RepeatLine): void {
    const {
      bug: name,
      isReproduced,
      code: _code,
      defaults: _,
      commit: _commit,
      own,
      ...sample
    } = line;
    const bug = findNamedBug(this.#bugs, name);
    if (bug === undefined) return;
    addSample(bug, sample);
    if (isReproduced) bug.showedOn = addOnce(bug.showedOn, sample.version);
    if (own !== undefined) {
      const others = bug.reproducers.filter(({ id }) => id !== own.reproducer.id);
      bug.reproducers = [...others, own.reproducer];
      bug.faults = narrowPrerequisites(bug, own).faults ?? [];
    }
  }

  #makeEntry({ night, repeats }: StoredNight): NightEntry {
    const { format, startedAt, verdict, tallies, bugs, parts } = night;
    const sum = (pick: (tally: (typeof tallies)[number]) => number) =>
      tallies.reduce((total, tally) => total + pick(tally), 0);
    const repeated = repeats.map(pickVersion);
    const isPending = ({ name }: Bug) => bugs?.[name] !== undefined;
    return {
      name: this.#name,
      format,
      ...(parts && { parts }),
      startedAt,
      verdict,
      ...pickVersion(night),
      runs: night.totals?.runs ?? sum(runsIn),
      operations: night.totals?.operations ?? sum(countAnswered),
      claims: night.claims && Object.fromEntries(night.claims.map((one) => [one.name, one.state])),
      timeMs: sum(({ timeMs }) => timeMs),
      withoutServiceMs: sum(({ withoutServiceMs }) => withoutServiceMs),
      foundAfter: Object.fromEntries(
        tallies.flatMap(({ claim, foundAfter }) => (foundAfter ? [[claim, foundAfter]] : [])),
      ),
      validRuns: tallies.flatMap(({ examples }) => examples.valid ?? []),
      failed: { ...this.#failed },
      pending: night.endedAt === null ? null : this.#bugs.filter(isPending).map(({ id }) => id),
      repeats: repeated.filter(
        (one, at) => JSON.stringify(one) !== JSON.stringify(repeated[at + 1]),
      ),
    };
  }
}

/** Notes a symptom of a bug, and each name by which `knownBugs` may list it. */
function learnSymptom(
  bug: OpenBug,
  { line, found, night }: { line: FailureLine; found: FoundSymptom; night: NightRecord },
  bugs: readonly Bug[],
): void {
  const { kind, detail, formerly } = found;
  // Exits with other causes may end in the same words. From now on, they are other bugs.
  if (formerly) bug.symptoms = bug.symptoms.filter((one) => !isSameSymptom(one, formerly));
  const [first] = bug.symptoms;
  if (found.isLasting && !bug.lastingNames && bug.simplest?.trigger && first?.kind !== kind)
    bug.hasGotWorse = true;
  if (!bug.symptoms.some((one) => isSameSymptom(one, found))) {
    bug.symptoms = [...bug.symptoms, { kind, ...(detail !== undefined && { detail }) }];
  }
  if (isUpgradedOn(bug, night)) bug.upgradedOn = night.version;
  const detailed = findDetailed(line, found) ?? found;
  const former = (formerly ? [nameSymptom(formerly), nameBug(formerly)] : []).filter(
    (name) => !bugs.some((other) => isCalled(other, name)),
  );
  for (const name of [nameSymptom(found), nameSymptom(detailed), nameBug(found), ...former]) {
    // Of two bugs that only their triggers tell apart, a name stays with the one that had it first.
    const isTaken = bugs.some(
      (other) => other !== bug && (other.resembles ?? bug.resembles) && isCalled(other, name),
    );
    if (bug.aliases.length < MAX_ALIASES && !isTaken) bug.aliases = addOnce(bug.aliases, name);
    if (found.group === 'answer') bug.answerNames = addOnce(bug.answerNames ?? [], name);
    if (found.isLasting) bug.lastingNames = addOnce(bug.lastingNames ?? [], name);
  }
}

function addSample(bug: OpenBug, more: Sample): void {
  const isBeside = ({ version }: Sample) => version === more.version;
  const sums = addSamples([...bug.samples.filter(isBeside), more]);
  bug.samples = [...bug.samples.filter((one) => !isBeside(one)), ...sums];
}

function addOnce(list: readonly string[], one: string): readonly string[] {
  return list.includes(one) ? list : [...list, one];
}
