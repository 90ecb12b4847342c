/** Updates one bug from a failure, a search or a call of `repeat`. */
import { posix } from 'node:path';
import { getTraits } from '../../contract/runtime.ts';
import { isLastingLoss, isVague } from '../../run/findings/same-failure.ts';
import {
  type FoundSymptom,
  isSameSymptom,
  listFormerSymptoms,
} from '../../run/findings/symptom.ts';
import { DEFAULT_CLAIM, encodeConditions } from '../claims/claim.ts';
import {
  type Bug,
  type DoubtFacts,
  type Example,
  type FailureLine,
  type NightRecord,
  type OpenBug,
  type RepeatLine,
  type Reproducer,
  type Sample,
  seedKey,
} from '../records.ts';
import { narrowPrerequisites, withCheck } from './exposure.ts';
import { addFailedRun } from './failed-runs.ts';
import { findDetailed, isTriggered, listTriggers } from './identity.ts';
import { findFreeName, isCalled, nameBug, nameSymptom } from './names.ts';
import {
  addSamples,
  findReproducerId,
  isScenario,
  makeClaimReproducer,
  makeFileReproducer,
} from './reproducers.ts';

const MAX_EXAMPLES = 5;
const MAX_CELLS = 3;
export const MAX_SCENARIOS = 3;
/** An exception may have a new message in each run. */
const MAX_ALIASES = 50;
/** A run needs time to recover, so it must be this many times as long as the time to a failure. */
const LENGTH_MARGIN = 1.5;

/** One finding of a failed run. */
export interface Sighting {
  readonly line: FailureLine;
  readonly found: FoundSymptom;
  readonly night: Pick<NightRecord, 'version' | 'startedAt'> & Partial<NightRecord>;
}

/** Creates a bug from its first sighting, without counting that sighting yet. */
export function makeBug(id: number, name: string, { line, found, night }: Sighting): OpenBug {
  const { version, code, startedAt } = night;
  return {
    id,
    name,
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
  };
}

/**
 * A bug that returns may have a different cause, so its scenarios and prerequisites are cleared.
 */
export function reopen(bug: OpenBug, folder: string, { startedAt }: NightRecord): void {
  bug.reproducers = bug.reproducers.filter((reproducer) => !isScenario(reproducer));
  for (const field of [
    'simplest',
    'inScenarios',
    'studiedOn',
    'hasResisted',
    'faults',
    'strayFaults',
    'failedRuns',
    'uses',
    'cells',
    'minDurationMs',
  ] as const)
    bug[field] = undefined;
  bug.isOver = false;
  bug.isReplaced = undefined;
  bug.returnedIn = folder;
  bug.since = startedAt;
}

/** Notes a symptom of a bug, and each name by which `knownBugs` may list it. */
export function learnSymptom(bug: OpenBug, sighting: Sighting, bugs: readonly Bug[]): void {
  const { line, found } = sighting;
  const { kind, detail, formerly } = found;
  const others = bugs.filter((other) => other !== bug);
  // Exits with other causes may end with the same message. From now on, they count as other bugs.
  if (formerly) bug.symptoms = bug.symptoms.filter((own) => !isSameSymptom(own, formerly));
  if (!bug.symptoms.some((own) => isSameSymptom(own, found)))
    bug.symptoms = [...bug.symptoms, { kind, ...(detail !== undefined && { detail }) }];
  if (line.scenario) bug.inScenarios = addOnce(bug.inScenarios ?? [], kind);
  const detailed = findDetailed(line, found) ?? found;
  const former = [...listFormerSymptoms(found), found.unmasked, detailed.unmasked]
    .flatMap((form) => (form ? [nameSymptom(form), nameBug(form)] : []))
    .filter((name) => !bugs.some((other) => isCalled(other, name)));
  for (const name of [nameSymptom(found), nameSymptom(detailed), nameBug(found), ...former]) {
    // Of two bugs with one symptom, a name stays with the one that had it first.
    const isTaken = others.some(
      (other) =>
        other.name === name || ((other.resembles ?? bug.resembles) && isCalled(other, name)),
    );
    if (bug.aliases.length < MAX_ALIASES && !isTaken) bug.aliases = addOnce(bug.aliases, name);
    if (found.group === 'answer') bug.answerNames = addOnce(bug.answerNames ?? [], name);
    if (isLastingLoss(found)) bug.lastingNames = addOnce(bug.lastingNames ?? [], name);
  }
}

/**
 * A wrong answer may be worse or more specific than the one that its bug was named after. During
 * its first night, the bug is renamed. After that, the name stays, but does not excuse lasting
 * damage. Call this before `learnSymptom`.
 */
export function reviseName(bug: OpenBug, { found, night }: Sighting, bugs: readonly Bug[]): void {
  const [first] = bug.symptoms;
  const areAnswers = bug.group === 'answer' && found.group === 'answer';
  if (first === undefined || !areAnswers || isSameSymptom(first, found)) return;
  const isWorse = isLastingLoss(found) && bug.lastingNames === undefined;
  const isClearer = isVague(first) && (found.isLasting === true || bug.lastingNames === undefined);
  const name = nameBug(found);
  const isUnreported = bug.since === night.startedAt && !bug.returnedIn && !bug.isListed;
  const isFree = !bugs.some((other) => other !== bug && isCalled(other, name));
  if ((isWorse || isClearer) && isUnreported && isFree) {
    bug.aliases = addOnce(bug.aliases, bug.name);
    bug.name = name;
    bug.symptoms = [{ kind: found.kind }, ...bug.symptoms.filter((own) => own.kind !== found.kind)];
  } else if (isWorse) {
    const entry = isFree ? name : findFreeName(name, bugs);
    bug.hasGotWorse = true;
    bug.aliases = addOnce(bug.aliases, entry);
    bug.lastingNames = [entry];
  }
}

/** Counts a failure, and narrows what the bug needs to what this run had. */
export function countFailure(bug: OpenBug, { line, found, night }: Sighting): void {
  const { version } = night;
  // A new bug has a rate even if a repeated seed has found it.
  if (!line.isRepeated || bug.showedOn.length === 0)
    addSample(bug, { reproducer: findReproducerId(line), version, runs: 0, passed: 0, failed: 1 });
  if (line.facts) Object.assign(bug, narrowPrerequisites(bug, withCheck(line.facts, found)));
  if (line.facts && listTriggers(bug).length > 0 && !isTriggered(bug, line))
    bug.strayFaults = narrowPrerequisites({ faults: bug.strayFaults }, line.facts).faults;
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

/**
 * Counts a stall. Random runs at the stall's speed and at normal speed can dismiss the doubt, and
 * its scenario can confirm it.
 */
export function learnDoubt(
  doubt: OpenBug,
  sighting: Sighting,
  facts: Omit<DoubtFacts, 'symptoms'>,
): void {
  const { line, found, night } = sighting;
  const { speed: _, ...normal } = line;
  // A claim that expects a violation has no passes of its own.
  const plain = { claim: DEFAULT_CLAIM.name, conditions: encodeConditions(DEFAULT_CLAIM) };
  const origins = [line, facts.isOfAnyClaim ? { ...normal, ...plain } : normal];
  const isFirst = doubt.symptoms.length === 0;
  if (isFirst || line.scenario === undefined)
    for (const origin of origins) addReproducer(doubt, makeClaimReproducer(origin));
  if (isFirst) addReproducer(doubt, makeFileReproducer(facts.scenario, 'original', line));
  doubt.samples = doubt.samples.map((sample) => ({ ...sample, passed: 0 }));
  const failed = Number(isFirst || !line.isRepeated);
  const reproducer = isFirst ? makeClaimReproducer(line).id : findReproducerId(line);
  addSample(doubt, { reproducer, version: night.version, runs: 0, passed: 0, failed });
  Object.assign(doubt, narrowPrerequisites(doubt, facts));
  doubt.symptoms = [{ kind: found.kind, ...(found.detail && { detail: found.detail }) }];
  doubt.minDurationMs = Math.min(doubt.minDurationMs ?? Infinity, line.usualMs ?? line.durationMs);
  // Replaying the cell of a violation would only reproduce that violation.
  if (line.verdict !== 'violation') doubt.cells = line.cells;
  doubt.lastSeen = night.startedAt;
}

/**
 * Keeps a few runs from the last night that found the bug, preferring those with a report, and
 * records the faults of every run.
 *
 * @param night the name of the night's folder
 */
export function addExample(bug: OpenBug, { line, found }: Sighting, night: string): void {
  const { facts: _facts, doubted: _doubted, ...run } = line;
  const { what, reason } = found;
  const words = reason === undefined ? {} : { sentence: `violation: ${reason}`, summary: reason };
  const example: Example = { ...run, ...words, what, night };
  if (line.facts && !bug.doubt) {
    const { claim, conditions, cluster, seed, durationMs, speed, scenario } = line;
    const origin = {
      claim,
      conditions,
      cluster,
      seed,
      durationMs,
      scenario,
      ...(speed && { speed }),
    };
    const { faults } = line.facts;
    addFailedRun(bug, { faults, scenario, example: { ...origin, night, run: line.run } });
  }
  const tonight = bug.examples.filter((earlier) => earlier.night === night);
  const at = tonight.findIndex((earlier) => seedKey(earlier) === seedKey(line));
  // The later report of a seed is the one that was shrunk.
  if (at >= 0 && line.run === null) return;
  bug.examples = (at < 0 ? [...tonight, example] : tonight.with(at, example))
    .sort((a, b) => Number(a.run === null) - Number(b.run === null))
    .slice(0, MAX_EXAMPLES);
}

export function addReproducer(bug: OpenBug, reproducer: Reproducer): void {
  const all = [...bug.reproducers.filter(({ id }) => id !== reproducer.id), reproducer];
  // Whole runs are dropped first, and then the oldest scenarios.
  const kept = all
    .filter(isScenario)
    .sort((a, b) => Number(b.source === 'original') - Number(a.source === 'original'))
    .slice(-MAX_SCENARIOS);
  bug.reproducers = all.filter((own) => !isScenario(own) || kept.includes(own));
}

/**
 * Gives a bug the result of a search. A listed bug gains no second scenario, which would excuse
 * more failures.
 */
export function addShrunk(
  bug: OpenBug,
  scenario: Reproducer | undefined,
  simplest: NonNullable<Bug['simplest']>,
): void {
  const isContinued = bug.simplest && findOriginal(bug.simplest) === findOriginal(simplest);
  if (bug.isListed && listTriggers(bug).length > 0 && !isContinued) return;
  bug.simplest = simplest;
  if (scenario === undefined) return;
  const { isRepeatable } = getTraits(scenario);
  const replaced = isContinued && bug.reproducers.findLast(({ source }) => source === 'simplest');
  // Outside the simulator, a longer scenario is no longer worth the minutes that it takes.
  const isLong = ({ source }: Reproducer) =>
    !isRepeatable && (source === 'original' || source === 'borrowed');
  bug.reproducers = bug.reproducers.filter((own) => own !== replaced && !isLong(own));
  addReproducer(bug, scenario.trigger ? scenario : { ...scenario, faults: simplest.faults });
  // Outside the simulator, the scenario's runs narrow the prerequisites like any other runs.
  if (isRepeatable) Object.assign(bug, narrowPrerequisites(bug, simplest));
}

/** The folder of the original run before shrinking. The path begins with its night's folder. */
export function findOriginal({ run }: NonNullable<Bug['simplest']>): string {
  return posix.join(run, '../..');
}

export function learnRepeat(bug: OpenBug, line: RepeatLine): void {
  const { bug: _name, format: _format, code: _code, defaults: _, commit: _commit, ...rest } = line;
  const { isReproduced, hasReturned, own, simplest, failedAfter = [], ...sample } = rest;
  if (hasReturned && bug.isListed) bug.isReplaced = true;
  addSample(bug, sample);
  if (isReproduced) bug.showedOn = addOnce(bug.showedOn, sample.version);
  if (simplest) addShrunk(bug, own?.reproducer, simplest);
  else if (own) addReproducer(bug, { ...own.reproducer, faults: own.faults });
  for (const faults of failedAfter) addFailedRun(bug, { faults });
  if (own) bug.faults = narrowPrerequisites(bug, own).faults ?? [];
}

export function addSample(bug: OpenBug, more: Sample): void {
  const isBeside = ({ version }: Sample) => version === more.version;
  const sums = addSamples([...bug.samples.filter(isBeside), more]);
  bug.samples = [...bug.samples.filter((sample) => !isBeside(sample)), ...sums];
}

export function addOnce(list: readonly string[], text: string): readonly string[] {
  return list.includes(text) ? list : [...list, text];
}
