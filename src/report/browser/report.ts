import { startCharts } from './charts/charts.ts';
import { element, readData } from './data.ts';
import { startTimeline } from './timeline/timeline.ts';
import { View } from './view.ts';

void readData().then((data) => {
  const view = new View(data.endNs);
  startTimeline(data, view);
  startStory(view);
  startCharts(data, view);
});

/** Links at the top lead to sections that may be folded. */
function reveal(): void {
  const target = document.getElementById(location.hash.slice(1));
  const folded = target?.closest('details');
  if (!folded || folded.open) return;
  folded.open = true;
  target?.scrollIntoView();
}
addEventListener('hashchange', reveal);
reveal();

const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/**
 * Each step of the story shows the nodes' state, and its moment in the timeline. The arrow keys go
 * from one to the next.
 */
function startStory(view: View): void {
  const rows = [...document.querySelectorAll<HTMLTableRowElement>('.story tr[tabindex]')];
  const show = (row: HTMLTableRowElement): void => {
    for (const each of rows) each.classList.toggle('shown', each === row);
    for (const each of document.querySelectorAll<HTMLElement>('.story .states')) {
      each.hidden = each !== row.nextElementSibling;
    }
    if (row.dataset.ns !== undefined) view.centre(Number(row.dataset.ns));
  };
  for (const [at, row] of rows.entries()) {
    row.addEventListener('focus', () => show(row));
    row.addEventListener('dblclick', () => element('timeline').scrollIntoView());
    row.addEventListener('keydown', (event) => {
      const next = rows[at + (STEPS[event.key] ?? 0)];
      if (next === undefined || next === row) return;
      event.preventDefault();
      next.focus();
    });
  }
}
