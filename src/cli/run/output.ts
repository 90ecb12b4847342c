import { inflect, plural } from '../../../checker/plural.ts';
import { describeWorkload } from '../../../workloads/own/own.ts';
import { forReader } from '../../base/command-line.ts';
import { readLastWords } from '../../base/uncaught.ts';
import { addCases, listCheckedRules } from '../../contract/rule-cases.ts';
import { RUNTIME_PHRASES } from '../../contract/runtime.ts';
import { countSituations, SITUATION_NAMES } from '../../contract/situations.ts';
import type { TraceSource } from '../../contract/trace-check.ts';
import { showSettings } from '../../contract/upgrade.ts';
import { type Diagnosis, formatAccount, formatHeadline } from '../../run/findings/diagnosis.ts';
import { describeChecked, listRulesWithoutCase } from '../../run/findings/rule-wording.ts';
import { describeSteps, STEP_COLUMNS } from '../../run/findings/step-wording.ts';
import type { RunConfig } from '../../run/plan/config.ts';
import { listTimedKinds } from '../../run/plan/draw-run.ts';
import { findFailoverMs, fitElectionTimeoutMs, neededDurationMs } from '../../run/plan/duration.ts';
import type { PlannedRun } from '../../run/plan/plan.ts';
import type { VerdictFile } from '../../run/records/results.ts';
import type { RunOutcome } from '../../run/run.ts';
import { print, printLine } from '../terminal/print.ts';
import { alignColumns } from '../terminal/table.ts';
import { lifeLines } from '../terminal/verdict-lines.ts';

/**
 * The lines that say what a run will do, before it starts.
 *
 * @param store how to call the store, as in `the bundled store`
 */
export function describePlan(config: RunConfig, store: string): readonly string[] {
  const {
    seed,
    cluster,
    nodes,
    concurrency,
    rate,
    peakRate = rate,
    keys,
    workload,
    faults,
  } = config;
  const on = describeWorkload(workload).guarantee === undefined ? ` on ${plural(keys, 'key')}` : '';
  const load = `${plural(concurrency, 'client')}, up to ${plural(peakRate, 'operation')} per second${on}`;
  return [
    `seed ${seed}: ${store} on ${plural(nodes.length, 'node')} ${RUNTIME_PHRASES[cluster]}`,
    line('workload', `${workload}: ${load}`),
    ...(config.consistency === undefined ? [] : [line('consistency', config.consistency)]),
    ...describeSettingLines(config),
    line('faults', faults.join(', ') || 'none'),
    ...(config.speed ? [line('speed', `all clocks run ${config.speed} times as fast`)] : []),
    ...describeShortFaults(config),
  ];
}

function describeShortFaults(config: RunConfig): string[] {
  const { drawn, faults, durationMs } = config;
  const electionTimeoutMs = findFailoverMs(config);
  if (drawn?.includes('faults') !== true || faults.length === 0) return [];
  const kinds = listTimedKinds(config, faults);
  if (fitElectionTimeoutMs(durationMs, electionTimeoutMs, kinds) === electionTimeoutMs) return [];
  const neededS = neededDurationMs(electionTimeoutMs, kinds) / 1000;
  const text = `This run is so short that faults may end before a new leader is elected. For longer faults, use --duration ${neededS}s`;
  return [line('remark', text)];
}

/**
 * A store can explain the settings that decide what clients see. Then the others are only in the
 * report, because most were drawn from the seed, and only the authors of the store know what they
 * do.
 */
function describeSettingLines(config: RunConfig): readonly string[] {
  const { settings, system } = config;
  const { meanings } = system.settingsNotes ?? {};
  if (meanings !== undefined) {
    return Object.entries(meanings).map(([name, text]) => line(name, `${settings[name]}: ${text}`));
  }
  const values = showSettings(config).map(([name, value]) => `${name}=${value}`);
  return values.length === 0 ? [] : [line('settings', values.join(', '))];
}

/** What the system says about the faults of this run, and about those that the seed cannot draw. */
export function describeRemarks(
  { system, config }: PlannedRun,
  isDrawn: boolean,
): readonly string[] {
  const used = [...config.faults, ...(config.speed ? ['speed'] : [])];
  const risks = new Set(used.flatMap((name) => system.risks?.[name] ?? []));
  const remarks = [...((isDrawn && system.remarks) || []), ...risks];
  return [
    ...remarks.map((text) => line('remark', text)),
    ...(system.warnings ?? []).map((text) => line('warning', text)),
  ];
}

function line(name: string, text: string): string {
  return `  ${name.padEnd(11)} ${text}`;
}

/** One of several runs that differ only in their seed. */
export interface SeedResult {
  readonly seed: number;
  readonly outcome: RunOutcome;
  readonly report: string;
}

/** Prints the verdict of one of many seeds, with its diagnosis or else its first reason. */
export function printSeed(
  { seed, outcome, report }: SeedResult,
  diagnosis: Diagnosis | null = null,
): void {
  const { verdict, rounds, findings = [], reasons, failure } = outcome.verdict;
  // Faults at given times make one round, which always happens.
  const happened = rounds.total > 1 ? `scenario ${describeRounds(rounds)}  ` : '';
  const [reason, ...log] = reasons[0]?.split('\n') ?? [];
  // A key has no numbers, so it is enough only above a line with the reason.
  const hasOwnLine = verdict !== 'inconclusive' || findings[0]?.kind === 'rule in doubt';
  const label = hasOwnLine ? findings[0]?.key : reason;
  const why = label === undefined ? '' : `${label}  `;
  printLine(`seed ${seed}  ${verdict.padEnd(12)}  ${why}${happened}${forReader.path(report)}`);
  if (diagnosis !== null) {
    for (const line of [formatHeadline(diagnosis), ...formatAccount(diagnosis)]) print(`  ${line}`);
  } else if (reason !== undefined) {
    if (hasOwnLine) print(`  ${reason}`);
    const lastWords = readLastWords(failure?.kind === 'exit' ? failure.output : log, 1);
    if (lastWords !== undefined && reason.endsWith(':')) print(`    ${lastWords}`);
  }
  for (const line of lifeLines(outcome.verdict)) print(line);
  if (rounds.problem !== undefined) print(`  most common problem: ${rounds.problem}`);
}

const MAX_LISTED_SEEDS = 10;

/** One line for all runs that failed in the same way, the most frequent failure first. */
export function groupFailures(results: readonly SeedResult[]): readonly string[] {
  const groups = new Map<string, number[]>();
  for (const { seed, outcome } of results) {
    const { verdict, ending, findings: [first] = [] } = outcome.verdict;
    if (first === undefined) continue;
    const name = `${verdict}: ${first.kind === 'ended early' ? ending.how : first.key}`;
    groups.set(name, [...(groups.get(name) ?? []), seed]);
  }
  return [...groups]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([name, seeds]) => {
      const listed = seeds.slice(0, MAX_LISTED_SEEDS).join(', ');
      const more = seeds.length > MAX_LISTED_SEEDS ? ', …' : '';
      return line(
        plural(seeds.length, 'run'),
        `${name} (${inflect(seeds.length, 'seed')} ${listed}${more})`,
      );
    });
}

/** In how many runs each situation was reached, and which never were. */
export function describeSituations(results: readonly SeedResult[]): readonly string[] {
  const counts = countSituations(results.map(({ outcome }) => outcome.verdict.situations));
  const lists = {
    reached: SITUATION_NAMES.flatMap((name) => (counts[name] ? `${name} (${counts[name]})` : [])),
    never: SITUATION_NAMES.filter((name) => counts[name] === 0),
    'cannot see': SITUATION_NAMES.filter((name) => counts[name] === undefined),
  };
  return Object.entries(lists).flatMap(([label, names]) =>
    names.length === 0 ? [] : line(label, names.join(', ')),
  );
}

/** In how many cases these runs decided each rule of an observed Raft, and where they could not. */
export function describeRules(verdicts: readonly VerdictFile[]): readonly string[] {
  const observed = verdicts.flatMap(
    ({ invariants }) => (invariants?.rules && invariants.cases) ?? [],
  );
  const sources = [...new Set(observed.flatMap(Object.keys))] as (TraceSource | 'status')[];
  const checked = sources.map((source) => {
    const cases = addCases(observed.map((bySource) => bySource[source]));
    const { length } = listCheckedRules(cases);
    const counts = length === 0 ? '' : `, with the number of checks: ${describeChecked(cases)}`;
    return line('rules', `${length} checked in the ${source}${counts}`);
  });
  const idle = listRulesWithoutCase(addCases(observed.flatMap(Object.values)));
  return idle.length === 0 ? checked : [...checked, line('not tested', idle.join(', '))];
}

/** How the runs ended: `3 runs: 2 valid, 1 violation`. */
export function formatSeedTotals(results: readonly Pick<SeedResult, 'outcome'>[]): string {
  const verdicts = results.map(({ outcome }) => outcome.verdict.verdict);
  const parts = [...new Set(verdicts)].map(
    (verdict) => `${verdicts.filter((given) => given === verdict).length} ${verdict}`,
  );
  return `${plural(results.length, 'run')}: ${parts.join(', ')}`;
}

/** `played out in 2 of 3 rounds`. A blind round has not played out. */
export function describeRounds({
  total,
  happened,
  blind,
}: RunOutcome['verdict']['rounds']): string {
  if (blind && happened === 0) return `played blind in ${blind} of ${total} rounds`;
  return `played out in ${happened} of ${total} rounds${blind ? `, and blind in ${blind}` : ''}`;
}

/** In how many runs the scenario happened, and in how many it found something. */
export function summarizeScenario(results: readonly SeedResult[]): string {
  const happened = results.filter(({ outcome }) => outcome.verdict.rounds.happened > 0);
  const found = results.filter(({ outcome }) => outcome.verdict.verdict === 'violation');
  const blind = results.filter(
    ({
      outcome: {
        verdict: { rounds },
      },
    }) => rounds.happened === 0 && rounds.blind,
  );
  const others = blind.length > 0 ? `, ${blind.length} played it blind` : '';
  return `The scenario played out as planned in ${happened.length} of ${results.length} runs${others}, and ${found.length} found a violation.`;
}

/** One line for each step of the first round that went wrong. None if no round did. */
export function stepLines({ shownRound: shown }: VerdictFile): readonly string[] {
  if (shown?.problem === undefined) return [];
  const titles = STEP_COLUMNS.map((title) => title.toLowerCase());
  const rows = alignColumns([titles, ...describeSteps(shown)], Infinity, [0, 1, 2, 4, 5]);
  const title = `round ${shown.round}`.padEnd(10);
  return [`  ${title}  ${shown.problem}`, ...rows.map((row) => `    ${row}`)];
}
