import { RUNTIME_PHRASES } from '../../contract/runtime.ts';
import type { RunFile } from '../../run/records/results.ts';
import { type Html, h } from '../html.ts';

/** The line at the top: what the page is about, and links to its sections. */
export function masthead(
  subject: Html,
  links: readonly (readonly [id: string, text: string])[],
): Html {
  return h('header', { class: 'masthead' }, [
    h('p', null, [h('strong', null, 'splitbrain'), ' ', subject]),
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
