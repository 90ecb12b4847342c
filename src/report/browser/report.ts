import { startCharts } from './charts/charts.ts';
import { startExplorers } from './start.ts';

// The charts are those of the original run, whose explorer comes last.
void startExplorers().then((all) => {
  const last = all.at(-1);
  if (last !== undefined && document.getElementById('charts') !== null) startCharts(last);
});
