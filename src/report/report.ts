import type { HistoryEvent } from '../../checker/core/history/event.ts';
import { READ_NAMES } from '../../checker/core/models/known-operations.ts';
import type { ModelWords } from '../../checker/core/models/model-words.ts';
import { workloads } from '../../workloads/list.ts';
import type { SourceLine } from '../contract/source-line.ts';
import type { Diagnosis } from '../run/findings/diagnosis.ts';
import { findLongestWritePause } from '../run/findings/write-pauses.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import { renderBrief, renderDiagnosis } from './brief/brief.ts';
import { briefRun } from './brief/run-brief.ts';
import { collectPageData } from './data/collect.ts';
import { nameLeaders } from './data/fault-targets.ts';
import { type ListedFinding, listDrawn, listRunFindings } from './data/findings.ts';
import { dropIdleCaveat, narrowBlame } from './data/focus/answers.ts';
import { completeProof } from './data/focus/proof.ts';
import { focusOnRun } from './data/focus/run.ts';
import { addEvents } from './data/focus/wrong-event.ts';
import { markLaterMisses } from './data/later-misses.ts';
import { findRunStates } from './data/model-states.ts';
import { addModelWords, operationsOf } from './data/operations.ts';
import { collectReleases } from './data/releases.ts';
import { renderRunDetails } from './details/details.ts';
import { diagnoseRun, type RunEvidence } from './diagnosis/diagnose.ts';
import { listKeptKinds, type SimplestRun } from './diagnosis/needs.ts';
import { labelSteps } from './diagnosis/steps.ts';
import { placeExplorer } from './explorer/explorer.ts';
import { Scene } from './explorer/scene.ts';
import { View } from './explorer/view.ts';
import { type Html, h } from './html.ts';
import { NO_RECORDS, type NodeRecords } from './records/node-records.ts';
import { renderCoverage, summarizeCoverage } from './sections/coverage.ts';
import { renderFaults } from './sections/faults.ts';
import { renderFindings } from './sections/findings.ts';
import { renderFrame, systemPhrase, type Tab } from './sections/frame.ts';
import { latencyTable } from './sections/latency.ts';
import { nextSteps } from './sections/next-steps.ts';
import { nodesSection } from './sections/nodes.ts';
import { checkSection, runSection } from './sections/run.ts';

/** The contents of `results/<run-id>/`. */
export interface ReportInput {
  /** Where the run is, as commands name it. Default: in `results` */
  readonly folder?: string;
  readonly run: RunFile;
  readonly verdict: VerdictFile;
  readonly events: readonly HistoryEvent[];
  /** The contents of `scenario.json`, shown without changes. */
  readonly scenario: unknown;
  /** What the user's own model says about operations, by their index in the history. */
  readonly words?: ReadonlyMap<number, ModelWords>;
  /** Where the files of the run are, if it has saved the states of its own model. */
  readonly path?: string;
  readonly records?: NodeRecords;
  /** The files in `nodes/` that a reader may want to open. */
  readonly nodeFiles?: readonly string[];
  /** The result of a search for the simplest run, if this run was its start or its end. */
  readonly simplest?: SimplestRun | null;
  /** The link to the page of its night, if it is in the folder of one. */
  readonly night?: string | undefined;
  /** The contents of `source.json`, if a replay has found the line behind the violation. */
  readonly source?: SourceLine | null;
}

/**
 * A page, and the diagnosis that it begins with. That is null unless the verdict is `violation`.
 */
export interface Report {
  readonly page: string;
  readonly diagnosis: Diagnosis | null;
}

/** Diagnoses a run without rendering its page. Null unless it is a violation. */
export function diagnose(input: ReportInput): Diagnosis | null {
  return input.verdict.verdict === 'violation' ? diagnoseRun(prepareRun(input)) : null;
}

function prepareRun(input: ReportInput): RunEvidence {
  const {
    run,
    events,
    words = new Map(),
    records = NO_RECORDS,
    source = null,
    simplest = null,
  } = input;
  const { nodes, concurrency, system } = run.config;
  const { nodeNames } = system;
  const whole = { ...input.verdict, faults: nameLeaders(input.verdict, nodeNames) };
  const operations = addEvents(addModelWords(operationsOf(events), words), whole.watches?.wrong);
  const shown =
    whole.check && whole.failure?.kind === 'answer'
      ? completeProof(whole.check, operations, whole.failure.name)
      : null;
  const verdict = dropIdleCaveat({ ...whole, check: shown?.check ?? whole.check }, operations);
  const violations = (verdict.check?.counterexamples ?? []).map((counterexample, at) =>
    at === 0 ? narrowBlame(operations, counterexample) : counterexample,
  );
  const { orders, possibilities } = findRunStates(
    input.path ?? null,
    run,
    whole,
    events,
    violations,
  );
  const told = focusOnRun(
    verdict,
    operations,
    nodeNames,
    shown?.isReplaced ? null : possibilities,
    records,
  );
  const { focus, notes } = told;
  const suspects = {
    ...(simplest && { keptKinds: listKeptKinds(simplest) }),
    citedFaults: verdict.advice?.cited?.flatMap((event) => ('fault' in event ? event.fault : [])),
  };
  const { reads = READ_NAMES } = workloads.find(({ name }) => name === run.config.workload) ?? {};
  const material = { nodes, nodeNames, concurrency, operations, orders, records, notes };
  const scene = new Scene({
    ...collectPageData({ ...material, focus: focus && { ...focus, ...suspects } }, verdict),
    ...collectReleases(run.config, verdict),
    ...(verdict.verdict === 'valid' && { longestPauseNs: findLongestWritePause(events, reads) }),
  });
  return {
    folder: input.folder ?? `results/${run.runId}`,
    run,
    verdict,
    scene,
    operations,
    source,
    simplest,
  };
}

/**
 * Renders the report of a run as a single HTML file without external resources. If the run ended
 * early, the report names the parts that are missing, such as the history or the check.
 */
export function renderRun(input: ReportInput): Report {
  const { run, night, records = NO_RECORDS } = input;
  const evidence = prepareRun(input);
  const { verdict, scene, operations, simplest } = evidence;
  const diagnosis = diagnoseRun(evidence);
  const brief = diagnosis ?? briefRun(evidence);
  const findings = listRunFindings({ verdict, operations, names: scene.data.nodeNames, records });
  const hasLogs = scene.data.records.output.length > 0;
  const data = markLaterMisses(labelSteps(scene.data, diagnosis), verdict.check, operations);
  const view =
    operations.length === 0 && !hasLogs
      ? null
      : new View(new Scene({ ...data, others: listDrawn(findings) }));
  const tabs = renderTabs(input, evidence, { diagnosis, findings, view, hasLogs });
  const caveat = summarizeCoverage(run, verdict);
  const page = renderFrame({
    verdict: verdict.verdict,
    title: `${'title' in brief ? brief.title : brief.headline} · ${run.runId}`,
    subject: `${systemPhrase(run)} · workload ${run.config.workload} · seed ${run.config.seed}`,
    aside: (simplest || night) && [
      simplest && linkOtherRun(simplest),
      simplest && night && ' · ',
      night && h('a', { class: 'night', href: night }, 'Back to the night'),
    ],
    header: 'title' in brief ? renderDiagnosis(brief, caveat) : renderBrief(brief, caveat),
    tabs,
    view,
  });
  return { page, diagnosis };
}

interface TabContents {
  readonly diagnosis: Diagnosis | null;
  readonly findings: readonly ListedFinding[];
  readonly view: View | null;
  readonly hasLogs: boolean;
}

function renderTabs(
  { run, scenario, nodeFiles = [] }: ReportInput,
  evidence: RunEvidence,
  { diagnosis, findings, view, hasLogs }: TabContents,
): readonly Tab[] {
  const { folder, verdict, scene, operations } = evidence;
  const isValid = verdict.verdict === 'valid';
  const overview: Tab = {
    id: 'overview',
    name: 'Overview',
    content: view &&
      operations.length > 0 && [placeExplorer(view, 'overview', isValid), latencyTable(operations)],
  };
  const logs = [
    view && hasLogs && placeExplorer(view, 'logs'),
    nodesSection(run, verdict),
    linkNodeFiles(nodeFiles),
  ];
  const silence =
    view &&
    !hasLogs &&
    h('p', null, [
      'The nodes printed nothing. To search what they sent and answered, see ',
      h('a', { href: '#events' }, 'Events'),
      '.',
    ]);
  return [
    ...(isValid ? [overview] : []),
    {
      id: 'timeline',
      name: 'Timeline',
      content: view ? placeExplorer(view, 'timeline') : h('p', null, 'No operation was recorded.'),
    },
    { id: 'details', name: 'Details', content: diagnosis && renderRunDetails(evidence) },
    { id: 'events', name: 'Events', content: view && placeExplorer(view, 'events') },
    {
      id: 'findings',
      name: 'Findings',
      count: findings.length,
      content: findings.length > 0 && renderFindings(findings, scene),
    },
    {
      id: 'faults',
      name: 'Faults',
      count: verdict.faults.filter(({ state }) => state === 'done').length,
      content: renderFaults(run, verdict, scene),
    },
    { id: 'logs', name: 'Logs', content: logs.some(Boolean) && [silence, logs] },
    ...(isValid ? [] : [overview]),
    { id: 'coverage', name: 'Coverage', content: renderCoverage(run, verdict) },
    {
      id: 'run',
      name: 'Run',
      content: [
        runSection(run, verdict, scenario),
        checkSection(run, verdict, operations),
        nextSteps(run, verdict, folder),
      ],
    },
  ];
}

function linkOtherRun({ run, isThisRun }: SimplestRun): Html {
  return isThisRun
    ? [
        'This is the run with the fewest faults. ',
        h('a', { href: '../../report.html' }, 'Show the original run'),
      ]
    : h('a', { href: `${run}/report.html` }, 'Show the run with the fewest faults');
}

function linkNodeFiles(names: readonly string[]): Html {
  const links = names.map((name, at) => [
    at === 0 ? 'What the nodes wrote: ' : ', ',
    h('a', { href: `nodes/${encodeURIComponent(name)}` }, name),
  ]);
  return links.length > 0 && h('p', { class: 'node-files' }, links);
}
