import { RUNTIME_PHRASES } from '../../contract/runtime.ts';
import type { RunFile } from '../../run/records/results.ts';
import { date } from '../format.ts';
import { type Html, h } from '../html.ts';

/** Which optional sections a page has. */
interface Sections {
  readonly violation: boolean;
  readonly invariants: boolean;
  readonly situations: boolean;
  readonly rules: boolean;
  readonly charts: boolean;
}

/** The line at the top: which run this is, and links to the sections. */
export function masthead(run: RunFile, has: Sections): Html {
  const links: [string, string][] = [
    ...(has.violation ? ([['violation', 'What went wrong']] as [string, string][]) : []),
    ...(has.invariants ? ([['invariants', 'Node traces']] as [string, string][]) : []),
    ['timeline', 'Timeline'],
    ...(has.situations ? ([['situations', 'Situations']] as [string, string][]) : []),
    ...(has.rules ? ([['rules', 'Rules']] as [string, string][]) : []),
    ['faults', 'Faults'],
    ...(has.charts ? ([['charts', 'Charts']] as [string, string][]) : []),
    ['check', 'Check'],
    ['run', 'Run'],
  ];
  return h('header', { class: 'masthead' }, [
    h('p', null, [
      h('strong', null, 'splitbrain'),
      ` ${systemPhrase(run)}, workload ${run.config.workload}, seed ${run.config.seed}, ${date(run.startedAt)}`,
    ]),
    h(
      'nav',
      { 'aria-label': 'Sections of this page' },
      links.map(([id, text]) => h('a', { href: `#${id}` }, text)),
    ),
  ]);
}

/** Which store was tested, and where it ran. */
export function systemPhrase({ config: { system, cluster } }: RunFile): string {
  return `${system.name} ${RUNTIME_PHRASES[cluster]}`;
}

export function footer({ runId }: RunFile): Html {
  return h('footer', null, [
    'This page is a single file, so you can mail it or attach it to an issue. The folder ',
    h('code', null, runId),
    ' on the machine that made the run also has the history, the verdict as JSON and what the nodes wrote.',
  ]);
}
