import { expect, test } from 'vitest';
import { check } from '../../../checker/index.ts';
import { historyOf } from '../../../checker/testing/histories/history-of.ts';
import { renderReport } from '../history-report.ts';
import { dataOf, textsOf } from '../testing/html.ts';

function listSteps(lines: readonly string[]) {
  const history = historyOf(lines.join('\n'));
  const html = renderReport(history, check(history, 'cas-register'));
  const { focus, operations } = dataOf(html);
  const steps = focus?.steps.map((step) =>
    'operation' in step ? operations.text[step.operation] : '',
  );
  return { html, steps, focus };
}

test('of many writes of the value that was read, only the last one before the read is a step', () => {
  const writes = Array.from({ length: 15 }, (_, n) => `0 ${2 * n + 1} ${2 * n + 2} write 0`);
  const { html, steps, focus } = listSteps([
    ...writes,
    '1 40 41 write 2',
    '2 42 43 read 0',
    '0 44 45 write 0',
  ]);
  expect(steps).toEqual(['write 0', 'write 2', 'read → 0']);
  expect(focus?.steps[0]).toMatchObject({ operation: 14 });
  expect(html).toContain('these operations leave only 2 for ③');
});

test('the picture says so if its band leaves out a write', () => {
  const { html } = listSteps(['0 1 2 write 1', '0 3 4 write 2', '0 5 6 write 3', '1 7 8 read 1']);
  expect(textsOf(html, 'text').join()).toContain('the band leaves out 1 other write');
});
