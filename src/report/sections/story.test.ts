import { expect, test } from 'vitest';
import { renderRun } from '../report.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { textsOf } from '../testing/html.ts';

test('a violation that was shrunk says what it takes, instead of which faults were active', () => {
  const input = violationRun();
  const [fault] = input.verdict.faults;
  const simplest = {
    ...{ run: 'shrunk/a run', isMinimal: true, command: 'npx splitbrain run --scenario s.json' },
    faults: { before: 9, left: 1 },
    config: { nodes: [1, 2, 3] },
    verdict: { ...input.verdict, faults: fault === undefined ? [] : [fault] },
  };
  const html = renderRun({ ...input, simplest });
  expect(html).toContain(
    'It has 3 nodes. 1 fault is enough, and without it this failure did not happen. 8 other faults of the',
  );
  expect(html).toContain('href="shrunk/a run/report.html"');
  expect(html).toContain('<code>npx splitbrain run --scenario s.json</code>');
  expect(html).not.toContain('Active faults');
  expect(renderRun({ ...input, simplest: { ...simplest, isMinimal: false } })).toContain(
    'Fewer may be: the search was stopped.',
  );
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
