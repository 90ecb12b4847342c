/** What pages, logs and JSON show about the bugs of a store. */

import { dirname, relative } from 'node:path';
import { quote } from 'shlex';
import type { Doubt } from '../../base/blame.ts';
import { forFile } from '../../base/command-line.ts';
import { QUIET_NIGHTS } from '../../contract/night-terms.ts';
import { getTraits } from '../../contract/runtime.ts';
import type { BugExample, BugRate, BugRow, DoubtRow } from '../../report/night/night-page-data.ts';
import { OUTAGE } from '../../run/findings/finding.ts';
import { formatSymptom } from '../../run/findings/symptom.ts';
import { RUN_FILES, readStoredDiagnosis } from '../../run/records/folder.ts';
import type { BugStatus } from '../bugs/bug-status.ts';
import { findCommits, findFix } from '../bugs/commits.ts';
import { count, findUncounted } from '../bugs/evidence.ts';
import { findObstacles } from '../bugs/exposure.ts';
import { listTriggers } from '../bugs/identity.ts';
import { measureDoubt, type QuietWait } from '../bugs/quiet.ts';
import { addRates, findHighestRate, findLowestRate } from '../bugs/rate.ts';
import { isScenario, nameScenarioFile } from '../bugs/reproducers.ts';
import type { Claim } from '../claims/claim.ts';
import type { Lineage } from '../ledger/lineage.ts';
import { locate } from '../ledger/past-nights.ts';
import { linkFrom, type StoredNight } from '../night-folder.ts';
import type { Bug, Example, Ledger } from '../records.ts';
import type { AssessedBug, AssessedDoubt, StoreDeclarations } from '../state/night-state.ts';

/**
 * With fewer failures, a good commit would need too many runs, so a bisection first measures the
 * rate.
 */
const MIN_FAILED = 3;

/** The ledger after the last night, and the folder from which links start. */
interface RowContext extends Pick<StoreDeclarations, 'target'> {
  readonly ledger: Ledger;
  readonly last: StoredNight;
  readonly from: string;
}

/** A bug as pages and logs show it. */
export function makeBugRow(bugStatus: AssessedBug, context: RowContext): BugRow {
  const { from, ledger, last } = context;
  const { bug, state, bad, changedSettings, lineage, claims: affected } = bugStatus;
  const claims = affected.map((claim) => claim.name);
  const link = (night: string, file: string) => linkFrom(from, locate(last, night), file);
  const commits = findCommits(bugStatus, lineage, ledger);
  const fix = state === 'fixed' ? (findFix(bugStatus, lineage) ?? lineage.current) : undefined;
  const rates = measureRates(bugStatus);
  const [title = bug.what, ...variants] = bug.symptoms.map(formatSymptom);
  const lastName = ledger.nights.at(-1)?.name ?? '';
  const findScenario = (file: string) =>
    link(lastName, file) ?? link(fix?.night?.name ?? lastName, file);
  const lastBad = bad.findLast((visit) => lineage.nameCommit(visit) !== null);
  const examples = listExamples(bug, link);
  const diagnosis = findDiagnosis(bug, last);
  return {
    name: bug.name,
    title,
    variants,
    state:
      claims.length === 0 && (state === 'open' || state === 'not reproduced') ? 'untested' : state,
    isNew: state === 'open' && !wasReported(bugStatus, ledger),
    link: bugStatus.link,
    isAccepted: bugStatus.isAccepted,
    isFailing: bugStatus.isFailing,
    ...(bug.isAllowed && { isAllowed: true }),
    ...(bugStatus.isQuiet && { isQuiet: true }),
    ...(bug.resembles && { resembles: bug.resembles }),
    ...(bug.hasGotWorse && { worseAs: bug.lastingNames?.[0] ?? bug.name }),
    claims,
    settings: listCommonSettings(affected),
    since: bug.since,
    lastSeen: bug.lastSeen,
    ...commits,
    fixedIn: fix
      ? {
          startedAt: fix.night?.startedAt ?? last.night.startedAt,
          commit: lineage.nameCommit(fix),
          after: lastBad ? lineage.nameCommit(lastBad) : null,
        }
      : null,
    ...(changedSettings.length > 0 && state !== 'open' && { changedSettings }),
    isByOrder: state !== 'open' && bad.some(({ base }) => base === null),
    ...rates,
    proof: describeProof(bugStatus, rates.rate, last, findScenario),
    triggers: listTriggers(bug),
    simplest: bug.simplest
      ? {
          faults: bug.simplest.faults,
          isMinimal: bug.simplest.isMinimal,
          href: link(bug.simplest.run, RUN_FILES.report),
        }
      : null,
    examples: examples as [BugExample, ...BugExample[]],
    ...(diagnosis && { diagnosis }),
    ...formatCommands(bugStatus, commits, rates.rate, context),
    nights: listNights(bugStatus, ledger),
  };
}

function listCommonSettings(claims: readonly Claim[]): readonly string[] {
  const [first = [], ...others] = claims.map(({ settings }) =>
    Object.entries(settings).map(([name, value]) => `${name}=${value}`),
  );
  return first.filter((setting) => others.every((other) => other.includes(setting)));
}

function listExamples(
  bug: Bug,
  link: (night: string, file: string) => string | null,
): readonly BugExample[] {
  return bug.examples.map(
    ({ claim, what, seed, sentence, summary, command, run, night, speed }): BugExample => {
      const href = run === null ? null : link(night, `${run}/${RUN_FILES.report}`);
      return { claim, what, seed, sentence, summary, command, href, ...(speed && { speed }) };
    },
  );
}

function formatCommands(
  { bug, proof }: BugStatus,
  commits: Pick<BugRow, 'firstBad' | 'lastGood'>,
  rate: BugRate,
  { last, target }: RowContext,
): Pick<BugRow, 'command' | 'bisect' | 'shrink' | 'share'> {
  const results = relative('', dirname(last.folder)) || '.';
  const folder = results === 'results' ? [] : ['--results', results];
  const format = (name: string) => forFile.command(name, bug.name, ...target, ...folder);
  const command = format('repeat');
  const isReal = bug.examples.every((example) => !getTraits(example).isRepeatable);
  const shrink = isReal && (proof === null || !bug.simplest?.isMinimal) ? format('shrink') : null;
  const bisect = formatBisect(commits, command, last.night.startedIn);
  const isVague = (proof?.rate ?? rate).failed < MIN_FAILED;
  return {
    command,
    bisect:
      bisect &&
      [bug.simplest === undefined && shrink, isVague && command, bisect].filter(Boolean).join('; '),
    shrink,
    share: format('share'),
  };
}

/** The diagnosis of a bug's first example, or else of its minimal run. */
function findDiagnosis({ examples, simplest }: Bug, last: StoredNight) {
  const [{ run, night, what }] = examples as [Example];
  const runs = [run && `${night}/${run}`, simplest?.run].filter((path) => typeof path === 'string');
  return runs.map((path) => readStoredDiagnosis(locate(last, path), what)).find(Boolean);
}

/** What verifies a fix. Without a scenario, those are the random runs of quiet nights. */
function describeProof(
  { proof, wait, evidence, state }: BugStatus,
  rate: BugRate,
  last: StoredNight,
  findScenario: (file: string) => string | null,
): BugRow['proof'] {
  const obstacles = findObstacles(evidence, last.night.coverage);
  if (proof === null) {
    if (wait === null || state !== 'not reproduced') return null;
    const claims = evidence.reproducers.filter((reproducer) => !isScenario(reproducer));
    const uncounted = findUncounted(evidence, claims);
    return {
      ...rate,
      source: 'claim',
      scenario: null,
      ...describeWait(wait),
      ...(evidence.unexplained?.length && { hasUnexplained: true }),
      ...uncounted,
      obstacles,
    };
  }
  const { reproducer, rate: own, parts, ...progress } = proof;
  return {
    ...own,
    ...progress,
    source: reproducer.source,
    scenario: isScenario(reproducer) ? findScenario(nameScenarioFile(reproducer)) : null,
    parts: parts.map(({ reproducer: { source }, needed }) => ({ source, needed })),
    obstacles,
  };
}

/** Each further quiet night needs at least one more pass. */
function describeWait({ passed, quietNights }: QuietWait) {
  return { passed, needed: passed + QUIET_NIGHTS - quietNights, quietNights };
}

/**
 * Whether the last finished night in this lineage listed the bug, and the bug has not disappeared
 * and returned since.
 */
function wasReported({ bug: { id, returnedIn }, lineage }: AssessedBug, ledger: Ledger): boolean {
  const isEarlier = ({ night }: Lineage['current']) =>
    night?.pending && night !== ledger.nights.at(-1);
  const earlier = lineage.line.findLast(isEarlier);
  const hasReturned = lineage.line.some(
    ({ night, at }) => night && night.name === returnedIn && at > (earlier?.at ?? 0),
  );
  return earlier?.night?.pending?.includes(id) === true && !hasReturned;
}

/**
 * The failure rate in usual runs. A sudden rise may indicate a second bug with the same symptom.
 */
function measureRates({ evidence }: BugStatus): Pick<BugRow, 'rate' | 'rateHere'> {
  const usual = evidence.reproducers.filter(({ source }) => source === 'claim');
  const measure = (versions: readonly string[]) =>
    addRates(usual.map((reproducer) => count(evidence, reproducer, versions)));
  const { badVersions, version } = evidence;
  const others = badVersions.filter((other) => other !== version);
  const [here, before] = [measure([version]), measure(others)];
  const isCompared = badVersions.includes(version) && here.runs > 0 && before.runs > 0;
  const hasJumped = isCompared && findLowestRate(here) > findHighestRate(before);
  return { rate: measure(badVersions), rateHere: isCompared ? { ...here, hasJumped } : null };
}

/** Git runs the command in the root of the repository. */
function formatBisect(
  { firstBad, lastGood }: Pick<BugRow, 'firstBad' | 'lastGood'>,
  repeat: string,
  startedIn = '',
): string | null {
  // A commit on which nothing has looked for the bug cannot be marked as good.
  if (firstBad === null || lastGood === null || lastGood.runs === 0) return null;
  const [bad, good] = [firstBad, lastGood.commit];
  const step = `${repeat} --bisect`;
  if (startedIn === '') return `git bisect start ${bad} ${good} && git bisect run ${step}`;
  const git = `git -C ${startedIn.replaceAll(/[^/]+/g, '..').replace(/\/$/, '')}`;
  const script = quote(`cd ${quote(startedIn)} || exit 125; ${step}`);
  return `${git} bisect start ${bad} ${good} && ${git} bisect run sh -c ${script}`;
}

function listNights({ bug, evidence }: BugStatus, { nights }: Ledger): BugRow['nights'] {
  const first = nights.findIndex(({ failed }) => failed[bug.id] !== undefined);
  const badVersions = new Set(evidence.badVersions);
  return nights.map(({ version, failed: { [bug.id]: failed = 0 }, pending }, at) => {
    if (at < first) return { failed, state: null };
    if (badVersions.has(version)) return { failed, state: 'open' };
    return { failed, state: pending?.includes(bug.id) === false ? 'fixed' : 'not reproduced' };
  });
}

/**
 * New bugs first, then open ones, and fixed ones last. Among equals, an outage comes last, because
 * it harms no data, and otherwise the most frequent bug leads.
 */
export function sortBugRows(rows: readonly BugRow[]): readonly BugRow[] {
  const states = ['open', 'not reproduced', 'untested', 'other branch', 'fixed'];
  const rank = (bug: BugRow) =>
    8 * states.indexOf(bug.state) +
    (bug.isAccepted ? 4 : 0) +
    (bug.isNew ? 0 : 2) +
    (bug.examples[0].what === OUTAGE ? 1 : 0);
  return rows.toSorted((a, b) => rank(a) - rank(b) || b.rate.failed - a.rate.failed);
}

/** A doubt as pages and logs show it. */
export function makeDoubtRow(
  { doubt: bug, link }: AssessedDoubt,
  { ledger, last, from }: RowContext,
): DoubtRow {
  const { name, doubt, since, faults = [], samples, reproducers } = bug;
  const [{ seed, summary, command, run, night }] = bug.examples as [Example];
  const scenario = reproducers.find(isScenario);
  const wait = measureDoubt(bug, ledger.nights);
  const { failed, runs } = addRates(samples.filter((sample) => sample.reproducer !== scenario?.id));
  return {
    name,
    doubt: doubt as Doubt,
    sentence: summary,
    seed,
    command,
    href: run && linkFrom(from, locate(last, night), `${run}/${RUN_FILES.report}`),
    link,
    since,
    failed,
    runs: Math.max(runs, failed),
    ...describeWait({
      ...wait,
      passed: samples.reduce((sum, { passed }) => sum + passed, wait.passed),
    }),
    faults,
  };
}
