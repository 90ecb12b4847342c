import { expect, test } from 'vitest';
import { check, paired } from '../../checker/index.ts';
import { checkGuarantee } from '../../checker/other-criteria/guarantees/check-guarantee.ts';
import { setFull } from '../../checker/other-criteria/guarantees/set-full.ts';
import { historyOf } from '../../checker/testing/histories/history-of.ts';
import { prepareHistory, renderReport } from './history-report.ts';
import { dataOf, expectSelfContained, readBrief, readTab, textsOf } from './testing/html.ts';

const STALE = historyOf('0 1 2 write 1 \n 1 3 4 write 2 \n 2 5 6 read 1 \n 3 7 8 read 2');

function pageOf(history = STALE): string {
  return renderReport(history, check(history, 'register'), {
    name: 'a <b>.jsonl',
    command: 'npx splitbrain check a',
    remarks: ['1 other record skipped'],
  });
}

test('the page of a history says what went wrong, and what that points at', () => {
  const html = pageOf();
  expectSelfContained(html);
  expect(html).toContain('<title>violation: a &lt;b>.jsonl · splitbrain');
  expect(textsOf(html, 'h1')).toEqual(['A read saw a stale value']);
  expect(html).toContain(
    'which a later answer has: process 3 got it at 0.008 s. So it probably came',
  );
  expect(textsOf(html, 'text')).toEqual(
    expect.arrayContaining([
      '① write x = 1',
      '② write x = 2',
      '③ read x → 1, expected 2',
      '1 or 2',
    ]),
  );
  expect(html).toContain('1 other record skipped');
  expect(dataOf(html).orders).toEqual([{ operations: [0, 1], states: ['null', '1', '2'] }]);
});

test('a valid history has a page, too', () => {
  const history = historyOf('0 1 2 write 1 \n 1 3 4 read 1');
  const html = pageOf(history);
  expect(textsOf(html, 'h1')).toEqual(['The history is linearizable']);
  expect(html).not.toContain('Probable cause');
  expect(dataOf(html).operations.text).toEqual(['write 1', 'read → 1']);
});

test('the page offers to choose a key only if there are several', () => {
  expect(pageOf()).not.toContain('<select');
  const history = STALE.map((event) => ({ ...event, key: event.process === 3 ? 'y' : 'x' }));
  expect(pageOf(history)).toContain('<select');
});

test('without times, the page names events', () => {
  const history = STALE.map(({ time, ...event }) => event);
  const html = pageOf(history);
  expect(html).toContain('process 3 got it at event 7');
  expect(readBrief(html)).toMatch(/event 4<.*began after step 2 had ended/);
  expect(dataOf(html)).toMatchObject({ areEvents: true });
});

test('clients may have names, and faults and deploys are in the picture', () => {
  const history = STALE.map((event) => ({ ...event, process: `client ${event.process}` }));
  const deploy = {
    process: 'nemesis',
    type: 'info',
    f: 'deploy',
    value: 'v2',
    time: 4_500_000,
  } as const;
  const { operations, moments } = dataOf(
    pageOf([...history.slice(0, 4), { ...deploy, index: 9 }, ...history.slice(4)]),
  );
  expect(operations.process).toEqual(['client 0', 'client 1', 'client 2', 'client 3']);
  expect(moments).toEqual([{ name: 'deploy "v2"', atNs: 4_500_000 }]);
});

test('the page of a guarantee names the promise, and speaks of no order', () => {
  const history = historyOf('0 1 2 add 1 \n 0 3 4 add 2 fail \n 1 5 6 read [1,2] \n 1 7 8 read []');
  const html = renderReport(history, checkGuarantee(paired(history), setFull).result);
  expect(html).toContain('</span> made-up element</span><h1>A read returned an element that no');
  expect(readBrief(html)).toContain('In x, process 1 returned 2 at 0.006 s');
  expect(html).toContain('no element is lost');
  expect(html).toContain('at the end, process 1 did not return 1');
  expect(dataOf(html).focus?.steps).toMatchObject([
    { operation: 1 },
    { operation: 2, isWrong: true },
  ]);
  expect(html).not.toMatch(/no order (of the operations )?explains/);
});

test('an excerpt draws the operations near the violation, and its culprits', () => {
  const reads = Array.from({ length: 50 }, (_, n) => `1 ${5 + 2 * n} ${6 + 2 * n} read 2`);
  const history = historyOf(
    ['0 1 2 write 1', '0 3 4 write 2', ...reads, '2 200 201 read 1'].join('\n'),
  );
  const result = check(history, 'register');
  expect(prepareHistory(history, result, {}, 4).renderPage()).toContain(
    'The picture shows 4 of 53 operations',
  );
  expect(renderReport(history, result)).not.toContain('The picture shows');
});

test('a value that looks like our own words stays a value', () => {
  const odd = 'pay, unless late: so; but';
  const history = historyOf(
    '0 1 2 write 1 \n 1 3 4 write 2 \n 0 5 6 write 1 fail \n 2 7 8 read 1',
  ).map((event) => (event.value === 2 ? { ...event, value: odd } : event));
  const html = pageOf(history);
  expect(textsOf(html, 'h1')).toEqual(['A read missed an earlier write']);
  expect(readBrief(html)).toMatch(/expected &quot;pay, unless late: so; but&quot;/);
  expect(readBrief(html)).toContain('would explain step');
  expect(readTab(html, 'details')).toContain(
    `write(&quot;${odd}&quot;) by process 1 finished at 0.004 s, and nothing wrote 1 again`,
  );
});
