import { startCharts } from './charts/charts.ts';
import { readData } from './data.ts';
import { foldStory, startStory } from './story.ts';
import { startTimeline } from './timeline/timeline.ts';
import { View } from './view.ts';

foldStory();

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
