import type { HistoryEvent } from '../../checker/history/event.ts';
import type { ModelWords } from '../../checker/models/model-words.ts';
import { countSituations } from '../contract/situations.ts';
import type { SourceLine } from '../contract/source-line.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import { asset } from './assets.ts';
import { renderBrief } from './brief/brief.ts';
import { briefRun, type RunEvidence } from './brief/run-brief.ts';
import { collectPageData } from './data/collect.ts';
import { nameLeaders } from './data/fault-targets.ts';
import { dropIdleCaveat, narrowBlame } from './data/focus/answers.ts';
import { focusOnRun } from './data/focus/run.ts';
import { addEvents } from './data/focus/wrong-event.ts';
import { findRunStates } from './data/model-states.ts';
import { addModelWords, operationsOf } from './data/operations.ts';
import { packData } from './data/packing.ts';
import { collectReleases } from './data/releases.ts';
import { Scene } from './explorer/scene.ts';
import { View } from './explorer/view.ts';
import { type Html, h } from './html.ts';
import { renderPage } from './page.ts';
import type { NodeRecords } from './records/node-records.ts';
import { chartsSection } from './sections/charts.ts';
import { faultsSection } from './sections/faults.ts';
import { findingsSection } from './sections/findings.ts';
import { footer, masthead, systemPhrase } from './sections/frame.ts';
import { nextSteps } from './sections/next-steps.ts';
import { nodesSection } from './sections/nodes.ts';
import { section } from './sections/parts.ts';
import { situationsTable } from './sections/reached.ts';
import { rulesSection } from './sections/rules.ts';
import { checkSection, runSection } from './sections/run.ts';
import { describeSimplest, type SimplestRun } from './sections/simplest.ts';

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
  /** The contents of `source.json`, if a replay has found the line behind the violation. */
  readonly source?: SourceLine | null;
}

/** A run, prepared for a page. `view` is null if there is nothing to draw. */
interface ShownRun extends RunEvidence {
  readonly view: View | null;
  /** With every caveat, unlike `verdict`. */
  readonly wholeVerdict: VerdictFile;
}

function prepareRun(input: ReportInput): ShownRun {
  const { run, events, words = new Map(), records, source = null } = input;
  const { nodes, concurrency, system } = run.config;
  const { nodeNames } = system;
  const wholeVerdict = {
    ...input.verdict,
    faults: nameLeaders(input.verdict, nodeNames),
  };
  const operations = addEvents(
    addModelWords(operationsOf(events), words),
    wholeVerdict.watches?.wrong,
  );
  const verdict = dropIdleCaveat(wholeVerdict, operations);
  const violations = (verdict.check?.counterexamples ?? []).map((one, at) =>
    at === 0 ? narrowBlame(operations, one) : one,
  );
  const { orders, possibilities } = findRunStates(
    input.path ?? null,
    run,
    wholeVerdict,
    events,
    violations,
  );
  const material = {
    nodes,
    nodeNames,
    concurrency,
    operations,
    orders,
    ...(records && { records }),
  };
  const focus = focusOnRun(verdict, operations, nodeNames, possibilities, records);
  const scene = new Scene({
    ...collectPageData({ ...material, ...focus }, verdict),
    ...collectReleases(run.config, verdict),
  });
  const isEmpty = operations.length === 0 && scene.data.records.output.length === 0;
  return {
    folder: input.folder ?? `results/${run.runId}`,
    run,
    verdict,
    wholeVerdict,
    scene,
    operations,
    source,
    view: isEmpty ? null : new View(scene),
  };
}

/**
 * Renders the report of a run as a single HTML file without external resources. If the run ended
 * early, the report names the parts that are missing, such as the history or the check.
 *
 * @param simpler the simplest run that fails like this one. The page then begins with it
 */
export function renderRun(input: ReportInput, simpler?: ReportInput): string {
  const { run, scenario, folder = `results/${run.runId}`, simplest = null, nodeFiles = [] } = input;
  const shown = prepareRun(input);
  const leading = simpler === undefined ? shown : prepareRun(simpler);
  const { wholeVerdict: verdict, operations, scene } = shown;
  const brief = briefRun({ ...leading, ...(leading !== shown && { original: verdict }) });
  const isLeading = simpler !== undefined || simplest?.isThisRun === true;
  const remarks = [simplest && describeSimplest(simplest, isLeading), ...brief.remarks];
  const sections: readonly (readonly [id: string, link: string, Html])[] = [
    ['original', 'Original run', leading !== shown && originalSection(shown)],
    ['findings', 'Findings', findingsSection(verdict)],
    ['next', 'Next steps', nextSteps(run, verdict, { folder, nodeFiles })],
    ['situations', 'Situations', situationsSection(verdict)],
    ['rules', 'Rules', rulesSection(verdict)],
    ['faults', 'Faults', faultsSection(run, verdict)],
    ['exits', 'Exits', nodesSection(run, verdict)],
    ['charts', 'Charts', operations.length > 0 && chartsSection(scene.data, operations)],
    ['check', 'Check', checkSection(run, verdict, operations)],
    ['run', 'Run', runSection(run, verdict, scenario)],
  ];
  const present = sections.filter(([, , content]) => content);
  const views = [...new Set([leading, shown])].flatMap(({ view }) => view ?? []);
  const subject = `${systemPhrase(run)} · workload ${run.config.workload} · seed ${run.config.seed}`;
  return renderPage({
    title: `${verdict.verdict}: ${run.runId} · splitbrain`,
    styles: [asset('style/report.css')],
    scripts: [
      asset('browser/copy.js'),
      ...(views.length === 0 ? [] : [asset('browser/report.js')]),
    ],
    data: views.map((view) => packData(view.scene.data)),
    body: [
      masthead(
        subject,
        present.map(([id, link]) => [id, link]),
      ),
      h('main', null, [
        renderBrief({ ...brief, remarks }, leading.view),
        present.map(([, , content]) => content),
      ]),
      footer(run),
    ],
  });
}

/** The run as it first failed. All later sections are about this one. */
function originalSection(original: ShownRun): Html {
  return section(
    'original-run',
    'The original run',
    h(
      'p',
      null,
      'The rest of this page is about the run that failed first. Its times, values and nodes differ.',
    ),
    h('details', null, [
      h('summary', null, 'Show how it failed'),
      h(
        'div',
        { id: 'original' },
        renderBrief(briefRun(original, 'original'), original.view, 'original'),
      ),
    ]),
  );
}

function situationsSection({ situations }: VerdictFile): Html {
  if (situations === undefined) return null;
  const caption = 'The verdict says nothing about a situation that the run never reached';
  return section(
    'situations',
    'Situations',
    situationsTable(caption, countSituations([situations]), true),
  );
}
