/** What `serve` adds to the pages in a results folder, and what it shows in place of a missing one. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { renderToString } from 'preact-render-to-string';
import { NIGHT_PAGE } from '../../nightly/night-folder.ts';
import { listNights } from '../../nightly/pages/list-nights.ts';
import { h } from '../../report/html.ts';
import { renderFrame } from '../../report/sections/frame.ts';

/**
 * Adds links to the front page and to the store's next night, which did not exist when the page was
 * written.
 *
 * @param name that of the night's folder
 */
export function linkLaterPages(page: string, results: string, name: string): string {
  const nights = listNights(results);
  const at = nights.findIndex((night) => night.name === name);
  const next = nights
    .slice(at + 1)
    .filter(({ store, isShard }) => store === nights[at]?.store && !isShard)
    .find((night) => existsSync(join(results, night.name, NIGHT_PAGE)));
  const links = h('p', { class: 'served' }, [
    next && [
      h('a', { href: `../${encodeURIComponent(next.name)}/${NIGHT_PAGE}` }, 'Next night ›'),
      ' · ',
    ],
    h('a', { href: '/' }, 'All nights and runs'),
  ]);
  return page.replace('</header>', (end) => renderToString(links) + end);
}

/** The page for a link to a night or a run that is not there. */
export function renderGone(results: string): string {
  return renderFrame({
    kind: 'night',
    title: 'This page is gone',
    subject: results,
    header: h('header', { class: 'brief' }, [
      h('div', { class: 'headline' }, h('h1', null, 'This page is gone')),
      h('p', null, [
        `Its night or run is not in '${results}'. It may have been deleted, or kept on another machine. `,
        h('a', { href: '/' }, 'Show all nights and runs'),
      ]),
    ]),
    tabs: [],
  });
}
