import { briefBug, summarizeDoubt } from '../../report/night/briefing.ts';
import type { BugRow, ClaimRow, ErrorRow, NightPage } from '../../report/night/night-page-data.ts';
import { listUnchecked } from '../../report/night/scope.ts';
import { describeQuiet } from '../../report/night/tally.ts';
import { type JunitCase, junitXml } from '../../run/findings/junit.ts';

/**
 * A night as JUnit XML, for CI systems: one test case for each bug, for each claim, and for the
 * night itself. A case is skipped if it is unverified but needs no action, or if it was not
 * checked.
 */
export function formatNightJunit(page: NightPage): string {
  const { system, verdict, sentence, claims, bugs } = page;
  const className = `splitbrain.${system}`;
  const toCase = (name: string, outcome?: JunitCase['outcome']): JunitCase => ({
    className,
    name,
    ...(outcome && { outcome }),
  });
  const unchecked = listUnchecked(page).join('\n');
  const error = { kind: 'error', type: 'error', message: sentence, details: sentence } as const;
  return junitXml(`splitbrain nightly: ${system}`, [
    ...bugs.map((bug) => toCase(`bug ${bug.name}`, judgeBugCase(bug))),
    ...(page.doubts ?? []).map((doubt) =>
      toCase(`doubt ${doubt.name}`, { kind: 'skipped', message: summarizeDoubt(doubt) }),
    ),
    ...(unchecked === '' ? [] : [toCase('not checked', { kind: 'skipped', message: unchecked })]),
    ...claims.map((claim) =>
      toCase(
        claim.isViolationExpected ? `self-check: ${claim.name}` : claim.name,
        judgeClaimCase(claim, page),
      ),
    ),
    toCase('the night', verdict === 'error' ? error : undefined),
  ]);
}

function judgeBugCase(bug: BugRow): JunitCase['outcome'] {
  const { status, example, diagnosis = [], facts, commands } = briefBug(bug);
  if (status === 'fixed') return undefined;
  const lines = [...facts, ...commands].map(([label, text]) => `${label}: ${text}`);
  const quiet = bug.isQuiet ? [describeQuiet(bug)] : [];
  const message = [`${status}: ${bug.title}`, ...quiet, ...lines].join('; ');
  if (status !== 'new' && status !== 'open') return { kind: 'skipped', message };
  return { kind: 'failure', message, details: [example, ...diagnosis, ...lines].join('\n') };
}

function judgeClaimCase(claim: ClaimRow, page: NightPage): JunitCase['outcome'] {
  const { name, state, isViolationExpected, isRefutedByKnownBugs, bugs = [] } = claim;
  if (state === 'refuted' && !isViolationExpected && !isRefutedByKnownBugs) {
    return { kind: 'failure', message: `failed because of ${bugs.join(', ')}` };
  }
  const errors = page.errors.filter((error) => error.claim === name);
  if (errors[0] !== undefined) {
    const details = errors.map(describeError).join('\n\n');
    return { kind: 'error', type: 'error', message: errors[0].sentence, details };
  }
  return state === (isViolationExpected ? 'refuted' : 'upheld') ? undefined : 'skipped';
}

function describeError({ sentence, failed, runs, command }: ErrorRow): string {
  return `${sentence}\nfailed in ${failed} of ${runs} runs; to repeat one, run: ${command}`;
}
