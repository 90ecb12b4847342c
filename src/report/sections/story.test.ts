import { expect, test } from 'vitest';
import { renderRun } from '../report.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { textsOf } from '../testing/html.ts';

test('the page of a run that was shrunk only links to the simplest run, which lists its faults', () => {
  const input = violationRun();
  const done = input.verdict.faults.slice(0, 1).map((fault) => ({ ...fault, what: 'crashed n9' }));
  const simplest = { run: 'shrunk/a run', isMinimal: true, faults: { before: 9, left: 1 }, done };
  const original = renderRun({ ...input, simplest: { ...simplest, isThisRun: false } });
  expect(original).toContain(
    '1 fault is enough, and without it this failure did not happen. 8 other faults of the',
  );
  expect(original).toContain('href="shrunk/a run/report.html"');
  expect(original).not.toContain('crashed n9');
  const own = renderRun({ ...input, simplest: { ...simplest, isThisRun: true, isMinimal: false } });
  expect(own).toContain('Fewer may be: the search was stopped.');
  expect(own).toContain('<li>crashed n9, at ');
});

test('the guess and its clues come before the story and the circumstances', () => {
  const input = violationRun();
  const clue = { node: 1, atNs: 3e9, text: 'votes for n2', messages: ['<term 4>'], isWrong: true };
  const advice = {
    rule: 'One vote.',
    look: 'It probably forgets.',
    alternative: 'It may not look.',
  };
  const html = renderRun({
    ...input,
    verdict: { ...input.verdict, clues: [clue], story: [clue], advice },
  });
  const parts = [
    advice.look,
    advice.alternative,
    '&lt;term 4>',
    'What happened before',
    'Active faults',
  ];
  const places = parts.map((part) => html.indexOf(part));
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

test('the story of a violation has a lane for each node, and names of faults across them', () => {
  const input = violationRun();
  const faults = input.verdict.faults.slice(0, 1).map((fault) => {
    return {
      ...fault,
      kind: 'crash' as const,
      nodes: [2],
      what: 'crashed n2',
      startNs: 2e9,
      endNs: 9e9,
    };
  });
  const story = [
    { node: 2, atNs: 1e9, text: 'leads term 1', leads: true },
    { node: 1, atNs: 1.5e9, text: 'appends <entry> 5', from: 2 },
    { node: 3, atNs: 1.51e9, text: 'appends <entry> 5', from: 2 },
    { node: 1, atNs: 3e9, text: 'answers process 4: read 1 on k1', isWrong: true },
  ];
  const html = renderRun({ ...input, verdict: { ...input.verdict, faults, story } });
  const rows = textsOf(/<div class="story">.*?<\/table>/s.exec(html)?.[0] ?? '', 'tr');
  const texts = rows.map((row) =>
    row
      .split(/<\/t[dh]>/)
      .map((cell) => cell.replaceAll(/<[^>]*>/g, ''))
      .join('|'),
  );
  expect(texts).toEqual([
    'Time|n1|n2|n3|',
    '1.000 s||leads term 1||',
    // From n2 to both.
    '1.500 s|appends &lt;entry> 5◀|●|appends &lt;entry> 5▶|',
    '2.000 s|Fault: crashed n2|',
    '3.000 s|answers process 4: read 1 on k1|||',
  ]);
  // n2 leads until it crashes, and then stands still.
  expect(html.match(/<td class="leads">/g)).toHaveLength(2);
  expect(html.match(/<td class="away">/g)).toHaveLength(1);
  expect(html).toContain('<td class="wrong">answers process 4');
  // The bug report has it as text.
  expect(html).toContain('3.000 s  n1 answers process 4: read 1 on k1   &lt;- must not happen');
});
