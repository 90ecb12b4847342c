import type { HistoryEvent } from '../../checker/history/event.ts';
import type { ModelWords } from '../../checker/models/model-words.ts';
import { countSituations } from '../contract/situations.ts';
import type { SourceLine } from '../contract/source-line.ts';
import type { RunFile, VerdictFile } from '../run/records/results.ts';
import { asset } from './assets.ts';
import { pageDataOf } from './data/collect.ts';
import { nameLeaders } from './data/fault-targets.ts';
import { addModelWords } from './data/model-words.ts';
import type { LogLine, MessageLine } from './data/node-logs.ts';
import { operationsOf } from './data/operations.ts';
import { violationOf } from './data/violation.ts';
import { type Html, h } from './html.ts';
import { renderPage } from './page.ts';
import { chartsSection } from './sections/charts.ts';
import { faultsSection } from './sections/faults.ts';
import { footer, masthead } from './sections/frame.ts';
import { invariantsSection } from './sections/invariants.ts';
import { section } from './sections/parts.ts';
import { situationsTable } from './sections/reached.ts';
import { rulesSection } from './sections/rules.ts';
import { checkSection, runSection } from './sections/run.ts';
import type { SimplestRun } from './sections/simplest.ts';
import { timelineSection } from './sections/timeline.ts';
import { verdictSection } from './sections/verdict.ts';
import { violationSection } from './sections/violation.ts';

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
  /** What nodes printed around the violation, if there is one. */
  readonly nodeLogs?: readonly LogLine[];
  /** What nodes sent each other around it, if the system recorded it. */
  readonly messages?: readonly MessageLine[];
  /** The result of a search for the simplest run, if this run was its start or its end. */
  readonly simplest?: SimplestRun | null;
  /** The contents of `source.json`, if a replay has found the line behind the violation. */
  readonly source?: SourceLine | null;
}

/**
 * Renders the report of a run as a single HTML file without external resources. If the run ended
 * early, the report names the parts that are missing, such as the history or the check.
 */
export function renderRun(input: ReportInput): string {
  const { run, events, scenario, nodeLogs = [], messages = [] } = input;
  const { folder = `results/${run.runId}`, simplest = null, source = null } = input;
  const { nodeNames } = run.config.system;
  const verdict = { ...input.verdict, faults: nameLeaders(input.verdict, nodeNames) };
  const plain = operationsOf(events);
  const operations =
    run.operations === undefined ? plain : addModelWords(plain, input.words ?? new Map());
  const violation = violationOf(operations, verdict.check?.counterexamples[0] ?? null);
  const { nodes, concurrency } = run.config;
  const data = pageDataOf({ nodes, nodeNames, concurrency }, verdict, operations, violation);
  return renderPage({
    title: `${verdict.verdict}: ${run.runId} · splitbrain`,
    styles: [asset('style/report.css')],
    scripts: [asset('browser/copy.js'), ...(data === null ? [] : [asset('browser/report.js')])],
    data,
    body: [
      masthead(run, {
        violation: (verdict.check?.counterexamples ?? []).length > 0,
        invariants: (verdict.invariants?.findings ?? []).length > 0,
        situations: verdict.situations !== undefined,
        rules: verdict.invariants?.cases !== undefined,
        charts: data !== null,
      }),
      h('main', null, [
        verdictSection(run, verdict, violation, { folder, simplest, source }),
        violationSection(verdict, violation, { nodeLogs, messages }, { nodeNames }),
        invariantsSection(verdict),
        data === null
          ? section('timeline', 'Timeline', h('p', null, 'No operation was recorded.'))
          : timelineSection(run, data),
        more(verdict, [
          situationsSection(verdict),
          rulesSection(verdict),
          faultsSection(run, verdict),
          data !== null && chartsSection(data, operations),
          checkSection(run, verdict, operations),
          runSection(run, verdict, scenario),
        ]),
      ]),
      footer(run),
    ],
  });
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

/** Who looks for the cause of a violation rarely needs these. For a pass, they are the evidence. */
function more({ verdict }: VerdictFile, sections: Html[]): Html {
  if (verdict !== 'violation') return sections;
  return h('details', { class: 'more' }, [
    h('summary', null, 'All faults, charts, the check, and the settings of the run'),
    ...sections,
  ]);
}
