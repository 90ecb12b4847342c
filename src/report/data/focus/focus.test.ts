import { renderToString } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { check } from '../../../../checker/index.ts';
import { historyOf } from '../../../../checker/testing/histories/history-of.ts';
import { drawPicture } from '../../explorer/picture/picture.ts';
import { Scene } from '../../explorer/scene.ts';
import { View } from '../../explorer/view.ts';
import { renderReport } from '../../history-report.ts';
import { h } from '../../html.ts';
import { renderRun } from '../../report.ts';
import { dataOf, readBrief, textsOf } from '../../testing/html.ts';
import { renderStored } from '../../testing/render.ts';
import { validRun } from '../../testing/runs.ts';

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
  expect(html).toContain('③ read x → 0, expected 2');
});

test('the picture says so if its band leaves out a write', () => {
  const { html } = listSteps(['0 1 2 write 1', '0 3 4 write 2', '0 5 6 write 3', '1 7 8 read 1']);
  expect(textsOf(html, 'text').join()).toContain('band leaves out 1 other change');
});

test.each([
  [
    'a queue',
    'fifo-queue',
    historyOf('0 1 2 enqueue 1 \n 0 3 4 enqueue 2 \n 1 5 6 dequeue 2'),
    />dequeue x<.*>2, expected 1</,
  ],
  [
    'a key with a colon',
    'register',
    historyOf('0 1 2 write 1 \n 1 3 4 read 2').map((event) => ({ ...event, key: 'a:b: c' })),
    />read &quot;a:b: c&quot;<.*>2\b/,
  ],
])('the last step about %s names the wrong answer', (_, model, history, step) => {
  expect(readBrief(renderReport(history, check(history, model)))).toMatch(step);
});

test('an append without an answer may be the second one of its value', () => {
  const events = historyOf('0 1 2 append 1 \n 0 5 6 append 2 \n 2 7 8 read [1,1]');
  const open = {
    index: 0,
    process: 1,
    type: 'invoke',
    f: 'append',
    key: 'x',
    value: 1,
    time: 0,
  } as const;
  const render = (history: typeof events) => renderReport(history, check(history, 'list-append'));
  expect(render(events)).toContain('executed twice');
  expect(
    render([open, ...events.map((event) => ({ ...event, index: event.index + 1 }))]),
  ).not.toContain('executed twice');
});

test('only an outage of writes gets the band that says so', () => {
  const input = validRun();
  const render = (detail: string) => {
    const reasons = [`no service: ${detail}`];
    const findings = [{ kind: 'no service', key: 'no service' }] as const;
    const sentence = `violation: ${reasons[0]}`;
    return renderStored({
      ...input,
      verdict: { ...input.verdict, verdict: 'violation', sentence, reasons, findings },
    });
  };
  expect(dataOf(render('no write succeeded for 11 s')).focus?.outageNs).toBeDefined();
  expect(dataOf(render('1 key could not be read for 58 s')).focus?.outageNs).toBeUndefined();
});

test('a contradiction between log entries shows those entries', () => {
  const input = validRun({ operations: 20 });
  const events = input.events.map((event) => ({ ...event, logIndex: 1000 - event.index }));
  const answers = events.filter(({ type }) => type === 'ok');
  const cited = [answers[0], answers.findLast(({ key }) => key === answers[0]?.key)].flatMap(
    (answer) => answer?.index ?? [],
  );
  const draw = (name: string) => {
    const failure = { kind: 'cited', name, cited, statement: {} } as const;
    const verdict = { ...input.verdict, verdict: 'violation', failure } as const;
    return textsOf(renderRun({ ...input, events, verdict }).page, 'text').join('\n');
  };
  expect(draw('stale read')).toContain(`at log entry ${1000 - (cited[1] ?? 0)}`);
  expect(draw('wrong answer')).not.toContain('log entry');
});

test('a contradiction between log entries has no band of values', () => {
  const data = dataOf(listSteps(['0 1 2 write 1', '0 3 4 write 2', '1 5 6 read 1']).html);
  const draw = (isAboutLog: boolean) => {
    const steps = data.focus?.steps ?? [];
    const focus = { title: '', verdict: '', momentsNs: [], steps, isAboutLog };
    const view = new View(new Scene({ ...data, focus }));
    return renderToString(h('div', null, drawPicture(view, view.initial, 800)));
  };
  expect(draw(false)).toContain('value of x');
  expect(draw(true)).not.toContain('value of x');
});
