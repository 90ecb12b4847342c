import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/index.ts';
import { historyOf } from '../../../../checker/testing/histories/history-of.ts';
import { renderReport } from '../../history-report.ts';
import { h } from '../../html.ts';
import { dataOf, textsOf } from '../../testing/html.ts';
import { Scene } from '../scene.ts';
import { View } from '../view.ts';
import { drawPicture } from './picture.ts';

test.each([3, 15, 100])('the steps keep their numbers among %d clients', (clients) => {
  const others = Array.from({ length: clients }, (_, at) => `${at + 3} 1 99 read null`);
  const history = historyOf(
    ['0 10 20 write 1', '1 30 40 write 2', '2 50 60 read 1', ...others].join('\n'),
  );
  const view = new View(new Scene(dataOf(renderReport(history, check(history, 'register')))));
  const picture = drawPicture(view, { ...view.initial, rows: 'clients' }, 800);
  expect(textsOf(renderToString(h('div', null, picture)), 'text').join()).toMatch(/①.*②.*③/);
});
