/** What pages, logs and JSON show about the bugs of a store. */

import { dirname, join, relative } from 'node:path';
import { forFile, shellWord } from '../../base/command-line.ts';
import type { FindAncestry } from '../../base/commit.ts';
import { getTraits } from '../../contract/runtime.ts';
import { isListed } from '../../report/night/briefing.ts';
import type { BugExample, BugRow, DoubtRow } from '../../report/night/night-page-data.ts';
import { formatSymptom } from '../../run/findings/symptom.ts';
import { RUN_FILES, readDiagnosisOf } from '../../run/records/folder.ts';
import type { Claim } from '../claims/claim.ts';
import { locate } from '../ledger/books.ts';
import type { Lineage } from '../ledger/lineage.ts';
import { linkFrom, type StoredNight } from '../night-folder.ts';
import type { Bug, Ledger, OpenDoubt } from '../records.ts';
import { findCommits, findFix } from './commits.ts';
import { measureDoubt } from './doubts.ts';
import { findObstacles } from './exposure.ts';
import { isExcusedBy } from './identity.ts';
import type { KnownBugs } from './known-bugs.ts';
import { count } from './measure.ts';
import { addRates, findHighestRate, findLowestRate } from './rate.ts';
import { nameScenarioFile } from './reproducers.ts';
import { assessBug, findAffectedClaims, type Standing } from './standing.ts';

/** With fewer failures, a good commit needs so many runs that a bisection first measures the rate. */
const MIN_FAILED = 3;

/** What a store's `splitbrain.yaml` and its repository say today, and how a command names the store. */
export interface Promises {
  readonly claims: readonly Claim[];
  readonly knownBugs: KnownBugs;
  /** The arguments that chose the store; none for that of the current folder. */
  readonly target: readonly string[];
  /** Without it, the order of nights stands for the history of the code. */
  readonly findAncestry?: FindAncestry | undefined;
}

/** The ledger after the last night, and the folder from which links start. */
export interface RowContext extends Promises {
  readonly ledger: Ledger;
  readonly last: StoredNight;
  readonly lineage: Lineage;
  readonly from: string;
}

/** A bug as the current version of the lineage has it. */
export function makeBugRow(bug: Bug, context: RowContext): BugRow {
  const { knownBugs, from, ledger, last, lineage } = context;
  const standing = assessBug(bug, ledger, lineage);
  const { state, proof, bad, changedSettings } = standing;
  const claims = findAffectedClaims(bug, context.claims).map((claim) => claim.name);
  const link = (night: string, file: string) => linkFrom(from, locate(last, night), file);
  const commits = findCommits(standing, lineage, ledger);
  const fix = state === 'fixed' ? (findFix(standing, lineage) ?? lineage.current) : undefined;
  const results = relative('', dirname(last.folder)) || '.';
  const folder = results === 'results' ? [] : ['--results', results];
  const format = (name: string) => forFile.command(name, bug.name, ...context.target, ...folder);
  const command = format('repeat');
  const isReal = bug.examples.every((one) => !getTraits(one).isRepeatable);
  const shrink = isReal && !bug.simplest?.isMinimal ? format('shrink') : null;
  const bisect = formatBisect(commits, command, last.night.startedIn);
  const isVague = (proof?.rate.failed ?? 0) < MIN_FAILED;
  const [title = bug.what, ...variants] = bug.symptoms.map(formatSymptom);
  const lastName = ledger.nights.at(-1)?.name ?? '';
  const findScenario = (file: string) =>
    link(lastName, file) ?? link(fix?.night?.name ?? lastName, file);
  const lastBad = bad.findLast((one) => lineage.nameCommit(one) !== null);
  const examples = bug.examples.map(
    ({ claim, what, seed, sentence, summary, command, run, night, speed }): BugExample => {
      const href = run === null ? null : link(night, `${run}/${RUN_FILES.report}`);
      return { claim, what, seed, sentence, summary, command, href, ...(speed && { speed }) };
    },
  );
  const [{ run, night, what } = { run: null, night: '', what: '' }] = bug.examples;
  const diagnosis = run === null ? null : readDiagnosisOf(join(locate(last, night), run), what);
  return {
    name: bug.name,
    title,
    variants,
    state:
      claims.length === 0 && (state === 'open' || state === 'not reproduced') ? 'untested' : state,
    isNew: state === 'open' && !wasReported(bug, context),
    link: [...knownBugs].find(([name]) => isExcusedBy(bug, name))?.[1] ?? null,
    ...(bug.isAllowed && { isAllowed: true }),
    ...(bug.resembles && { resembles: bug.resembles }),
    ...(bug.hasGotWorse && { worseAs: bug.lastingNames?.[0] ?? bug.name }),
    perhaps: [],
    claims,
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
    ...measureRates(standing),
    proof: proof && {
      ...proof.rate,
      source: proof.reproducer.source,
      scenario:
        proof.reproducer.file === undefined
          ? null
          : findScenario(nameScenarioFile(proof.reproducer)),
      needed: proof.needed,
      passed: proof.passed,
      leftMs: proof.leftMs,
      tries: proof.tries,
      unclear: proof.unclear,
      unexposed: proof.unexposed,
      obstacles: findObstacles(standing.evidence, last.night.coverage),
      lacked: proof.lacked,
    },
    simplest: bug.simplest
      ? {
          faults: bug.simplest.faults,
          isMinimal: bug.simplest.isMinimal,
          href: link(bug.simplest.run, RUN_FILES.report),
        }
      : null,
    examples: examples as [BugExample, ...BugExample[]],
    ...(diagnosis && { diagnosis }),
    command,
    bisect:
      bisect &&
      [bug.simplest === undefined && shrink, isVague && command, bisect].filter(Boolean).join('; '),
    shrink,
    share: format('share'),
    nights: listNights(standing, ledger),
  };
}

/** Whether the last finished night that leads to this one has listed the bug. */
function wasReported({ id }: Bug, { ledger, lineage }: RowContext): boolean {
  const isEarlier = ({ night }: Lineage['current']) =>
    night?.pending && night !== ledger.nights.at(-1);
  return lineage.line.findLast(isEarlier)?.night?.pending?.includes(id) === true;
}

/** In usual runs. A rate that has jumped may be a second mistake with the same symptom. */
function measureRates({ evidence }: Standing): Pick<BugRow, 'rate' | 'rateHere'> {
  const usual = evidence.reproducers.filter(({ source }) => source === 'claim');
  const measure = (versions: readonly string[]) =>
    addRates(usual.map((one) => count(evidence, one, versions)));
  const { badVersions, version } = evidence;
  const others = badVersions.filter((one) => one !== version);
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
  const [bad, good] = [firstBad, lastGood?.commit];
  if (bad === null || good === undefined) return null;
  const step = `${repeat} --bisect`;
  if (startedIn === '') return `git bisect start ${bad} ${good} && git bisect run ${step}`;
  const git = `git -C ${startedIn.replaceAll(/[^/]+/g, '..').replace(/\/$/, '')}`;
  const script = shellWord(`cd ${shellWord(startedIn)} || exit 125; ${step}`);
  return `${git} bisect start ${bad} ${good} && ${git} bisect run sh -c ${script}`;
}

function listNights({ bug, evidence }: Standing, { nights }: Ledger): BugRow['nights'] {
  const first = nights.findIndex(({ failed }) => failed[bug.id] !== undefined);
  const badVersions = new Set(evidence.badVersions);
  return nights.map(({ version, failed: { [bug.id]: failed = 0 }, pending }, at) => {
    if (at < first) return { failed, state: null };
    if (badVersions.has(version)) return { failed, state: 'open' };
    return { failed, state: pending?.includes(bug.id) === false ? 'fixed' : 'not reproduced' };
  });
}

/** New bugs first, then open ones, and fixed ones last. Among equals, the most frequent one leads. */
export function sortBugRows(rows: readonly BugRow[]): readonly BugRow[] {
  const states = ['open', 'not reproduced', 'untested', 'other branch', 'fixed'];
  const rank = (bug: BugRow) =>
    4 * states.indexOf(bug.state) + (isListed(bug) ? 2 : 0) + (bug.isNew ? 0 : 1);
  return rows.toSorted((a, b) => rank(a) - rank(b) || b.rate.failed - a.rate.failed);
}

/** A doubt as pages and logs show it. */
export function makeDoubtRow(
  doubt: OpenDoubt,
  last: StoredNight,
  knownBugs: KnownBugs,
  from: string = last.folder,
): DoubtRow {
  const { name, symptom, line, night, since, failed, runs } = doubt;
  const { lacking, ...progress } = measureDoubt(doubt);
  return {
    name,
    doubt: symptom.doubt,
    sentence: symptom.reason,
    seed: line.seed,
    command: line.command,
    href: line.run && linkFrom(from, locate(last, night), `${line.run}/${RUN_FILES.report}`),
    link: knownBugs.get(name) ?? null,
    since,
    failed,
    runs,
    ...progress,
    faults: lacking ?? [],
  };
}
