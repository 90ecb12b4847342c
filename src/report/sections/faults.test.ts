import { expect, test } from 'vitest';
import { textsOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';
import { syntheticRun, validRun } from '../testing/runs.ts';

test.each([
  [true, /^not measured: some detail$/],
  [false, /✓ yes<\/span>: some detail$/],
])('with hasOnlyDriver: %s, the reads through all nodes are %s', (hasOnlyDriver, text) => {
  const input = validRun();
  const run = syntheticRun({ system: { name: 'db', abilities: [], evidence: [], hasOnlyDriver } });
  const convergence = { reached: true, detail: 'some detail' };
  const html = renderStored({ ...input, run, verdict: { ...input.verdict, convergence } });
  expect(textsOf(html, 'dd').find((each) => each.includes('some detail'))).toMatch(text);
});

test('broken rules are named, and counted only as findings', () => {
  const input = validRun({ operations: 10 });
  const finding = { invariant: 'one vote per term', message: '', events: [], atNs: 1, more: 3 };
  const traced = { events: 9, unread: [], diskFailures: [], starts: {} };
  const invariants = { ...traced, findings: [finding, finding] };
  const html = renderStored({ ...input, verdict: { ...input.verdict, invariants } });
  expect(html).toContain('</span> in 9 trace events: <a href="#findings">one vote per term</a>');
});
