/** What pages, logs and JSON show about the bugs of a store. */
import { dirname, relative } from 'node:path';
import { forFile, shellWord } from '../../base/command-line.ts';
import type { BugExample, BugRow } from '../../report/night/night-page-data.ts';
import { formatSymptom } from '../../run/findings/symptom.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import type { Claim } from '../claims/claim.ts';
import { linkFrom, type StoredNight } from '../night-folder.ts';
import { type FailureLine, seedKey } from '../records.ts';
import { type Bug, findAffectedClaims, gatherEvidence, getLastSighting } from './bug.ts';
import { findCommits } from './commits.ts';
import { looksLike } from './identity.ts';
import type { KnownBugs } from './known-bugs.ts';
import { type BugEvidence, count, judgeBug } from './measure.ts';
import { addRates } from './rate.ts';
import { nameScenarioFile } from './reproducers.ts';

const MAX_EXAMPLES = 5;
/** With fewer failures, a good commit needs so many runs that a bisection first measures the rate. */
const MIN_FAILED = 3;

/** What a store's `splitbrain.yaml` says today, and how a command names the store. */
export interface Promises {
  readonly claims: readonly Claim[];
  readonly knownBugs: KnownBugs;
  /** The arguments that chose the store; none for that of the current folder. */
  readonly target: readonly string[];
}

/** The nights of a store, and the folder from which links start. */
export interface RowContext extends Promises {
  readonly nights: readonly StoredNight[];
  readonly from: string;
}

/** A bug as the last of the nights sees it. */
export function makeBugRow(bug: Bug, all: readonly Bug[], context: RowContext): BugRow {
  const { knownBugs, from } = context;
  const { name, symptom, sightings, fixedIn, perhaps } = bug;
  // After its fix, the figures of a bug stay as they were.
  const end = context.nights.findIndex(({ folder }) => folder === fixedIn?.folder) + 1;
  const nights = context.nights.slice(0, end || undefined);
  const last = context.nights.at(-1) ?? sightings[0].stored;
  const evidence = gatherEvidence(
    bug,
    nights,
    (fixedIn ?? last).night.version,
    nights.slice(0, -1),
  );
  const { state: measured, proof } = judgeBug(evidence);
  const state = measured === 'fixed' && fixedIn === null ? 'not reproduced' : measured;
  const claims = findAffectedClaims(bug, context.claims).map((claim) => claim.name);
  const latest = getLastSighting(bug);
  const usual = bug.reproducers.filter(({ source }) => source === 'claim');
  const commits = findCommits(bug, nights, evidence);
  const results = relative('', dirname(last.folder)) || '.';
  const words = [
    'repeat',
    name,
    ...context.target,
    ...(results === 'results' ? [] : ['--results', results]),
  ];
  const command = forFile.command(...words);
  // An older bug with the same symptom would make good commits look bad.
  const isMasked = all
    .slice(0, all.indexOf(bug))
    .some((other) => other.fixedIn === null && looksLike(other, sightings[0].lines[0]));
  const bisect = isMasked ? null : formatBisect(commits, command, last.night.startedIn);
  const isVague = (proof?.rate.failed ?? 0) < MIN_FAILED;
  return {
    name,
    title: formatSymptom(symptom ?? { kind: sightings[0].lines[0].what }),
    variants: bug.variants.map(formatSymptom),
    state: claims.length === 0 && state !== 'fixed' ? 'untested' : state,
    isNew: latest.isNew && latest.stored.folder === last.folder,
    link: knownBugs.get(name) ?? null,
    perhaps,
    claims,
    since: sightings[0].stored.night.startedAt,
    lastSeen: latest.stored.night.startedAt,
    ...commits,
    fixedIn: fixedIn && { startedAt: fixedIn.night.startedAt, commit: fixedIn.night.commit },
    rate: addRates(usual.map((one) => count(evidence, one, evidence.badVersions))),
    proof: proof && {
      ...proof.rate,
      source: proof.reproducer.source,
      scenario:
        proof.reproducer.file === undefined
          ? null
          : linkFrom(from, (fixedIn ?? last).folder, nameScenarioFile(proof.reproducer)),
      needed: proof.needed,
      passed: proof.passed,
      unclear: proof.unclear,
    },
    simplest: findSimplest(bug, from),
    examples: listExamples(bug, from),
    command,
    bisect: bisect !== null && isVague ? `${command}; ${bisect}` : bisect,
    nights: listNights(bug, context.nights, evidence),
  };
}

/** Of the simplest runs, one with a report, and with the fewest kinds of fault. */
function findSimplest({ sightings }: Bug, from: string): BugRow['simplest'] {
  const all = sightings.flatMap(({ stored, studies }) =>
    studies.flatMap(({ simplest }) => {
      if (simplest === undefined) return [];
      const { run, faults, isMinimal } = simplest;
      return {
        faults,
        isMinimal,
        href: linkFrom(from, stored.folder, `${run}/${RUN_FILES.report}`),
      };
    }),
  );
  const rank = (one: (typeof all)[number]) => one.faults.length + (one.href === null ? 0.5 : 0);
  return all.sort((a, b) => rank(a) - rank(b))[0] ?? null;
}

function listExamples(bug: Bug, from: string): BugRow['examples'] {
  const { stored, lines } = getLastSighting(bug);
  const toExample = ({
    claim,
    what,
    seed,
    sentence,
    summary,
    command,
    run,
  }: FailureLine): BugExample => {
    const href = run === null ? null : linkFrom(from, stored.folder, `${run}/${RUN_FILES.report}`);
    return { claim, what, seed, sentence, summary, command, href };
  };
  // The later run of a seed is the one that was shrunk.
  const bySeed = new Map(lines.map((line) => [seedKey(line), line]));
  for (const line of lines) if (line.run !== null) bySeed.set(seedKey(line), line);
  const [first = lines[0], ...others] = [...bySeed.values()]
    .sort((a, b) => Number(a.run === null) - Number(b.run === null))
    .slice(0, MAX_EXAMPLES);
  return [toExample(first), ...others.map(toExample)];
}

/** Git runs the command in the root of the repository, and knows no uncommitted changes. */
function formatBisect(
  { firstBad, lastGood }: Pick<BugRow, 'firstBad' | 'lastGood'>,
  repeat: string,
  startedIn = '',
): string | null {
  const [bad, good] = [firstBad, lastGood?.commit].map((commit) => commit?.replace(/\+.*/, ''));
  if (bad === undefined || good === undefined || bad === good || bad !== firstBad) return null;
  const step = `${repeat} --bisect`;
  if (startedIn === '') return `git bisect start ${bad} ${good} && git bisect run ${step}`;
  const git = `git -C ${startedIn.replaceAll(/[^/]+/g, '..').replace(/\/$/, '')}`;
  const script = shellWord(`cd ${shellWord(startedIn)} || exit 125; ${step}`);
  return `${git} bisect start ${bad} ${good} && ${git} bisect run sh -c ${script}`;
}

function listNights(
  bug: Bug,
  nights: readonly StoredNight[],
  evidence: BugEvidence,
): BugRow['nights'] {
  const first = nights.findIndex(({ folder }) => folder === bug.sightings[0].stored.folder);
  const fixed = nights.findIndex(({ folder }) => folder === bug.fixedIn?.folder);
  return nights.map(({ folder, night }, i) => {
    const failed = bug.sightings.find(({ stored }) => stored.folder === folder)?.seeds ?? 0;
    if (i < first) return { failed, state: null };
    if (fixed >= 0 && i >= fixed) return { failed, state: 'fixed' };
    return {
      failed,
      state: evidence.badVersions.includes(night.version) ? 'open' : 'not reproduced',
    };
  });
}

/** New bugs first, then open ones, and fixed ones last. Among equals, the most frequent one leads. */
export function sortBugRows(rows: readonly BugRow[]): readonly BugRow[] {
  const states = ['open', 'not reproduced', 'untested', 'fixed'];
  const rank = ({ state, isNew, link }: BugRow) =>
    4 * states.indexOf(state) + (link === null ? 0 : 2) + (isNew ? 0 : 1);
  return rows.toSorted((a, b) => rank(a) - rank(b) || b.rate.failed - a.rate.failed);
}
