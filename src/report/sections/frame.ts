/**
 * What the pages of runs, histories and nights share: the line at the top, the tabs, the scripts
 * and the data.
 */
import { RUNTIME_PHRASES } from '../../contract/runtime.ts';
import type { RunFile, Verdict } from '../../run/records/results.ts';
import { asset } from '../assets.ts';
import { packData } from '../data/packing.ts';
import type { View } from '../explorer/view.ts';
import { count } from '../format.ts';
import { type Html, h } from '../html.ts';
import { renderPage } from '../page.ts';

/** One without content is left out. */
export interface Tab {
  /** Its address. */
  readonly id: string;
  readonly name: string;
  readonly count?: number;
  readonly content: Html;
}

/** The parts of such a page. */
interface Frame {
  /** Chooses the styles and the script. Default: `report` */
  readonly kind?: 'report' | 'night';
  readonly verdict?: Verdict;
  /** What follows the verdict in the page's title. */
  readonly title: string;
  /** What was tested. */
  readonly subject: string;
  /** At the right end of the first line. */
  readonly aside?: Html;
  readonly header: Html;
  /** The page opens on the first. */
  readonly tabs: readonly Tab[];
  /** Null or missing if there is nothing to draw. */
  readonly view?: View | null;
}

export function renderFrame({
  kind = 'report',
  verdict,
  title,
  subject,
  aside,
  header,
  view,
  ...frame
}: Frame): string {
  const tabs = frame.tabs.filter(({ content }) => content);
  const links = tabs.map(({ id, name, count: size }, at) =>
    h('a', { href: `#${id}`, 'aria-current': at === 0 ? 'page' : undefined }, [
      name,
      size ? [' ', h('small', null, count(size))] : null,
    ]),
  );
  const panels = tabs.map(({ id, name, content }, at) =>
    h('section', { id, class: at === 0 ? 'tab shown' : 'tab', 'aria-label': name }, content),
  );
  return renderPage({
    title: `${verdict ? `${verdict}: ` : ''}${title} · splitbrain`,
    styles: [asset(`style/${kind}.css`)],
    scripts: [asset('browser/copy.js'), asset(`browser/${kind}.js`)],
    ...(view && { data: packData(view.scene.data) }),
    body: [
      h('header', { class: 'top' }, [
        h('p', null, [h('strong', null, 'splitbrain'), ' ', subject]),
        aside && h('p', null, aside),
      ]),
      h('main', null, [
        header,
        h('div', { class: 'tabbed' }, [
          h('nav', { class: 'tabs', 'aria-label': 'Tabs' }, links),
          panels,
        ]),
      ]),
    ],
  });
}

/** Which store was tested, and where it ran. */
export function systemPhrase({ config: { system, cluster } }: RunFile): string {
  return `${system.name} ${RUNTIME_PHRASES[cluster]}`;
}
