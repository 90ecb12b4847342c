import { expect, test } from 'vitest';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { renderRun } from '../report.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { dataOf } from '../testing/html.ts';

test('faults that last, and a talkative log, do not push a power cut out of the evidence', () => {
  const input = violationRun();
  const answeredNs = input.verdict.check?.counterexamples[0]?.atNs ?? 0;
  const fault = (kind: FaultKind, startNs: number, endNs: number) =>
    input.verdict.faults.slice(0, 1).map((first) => ({
      ...first,
      id: kind,
      kind,
      what: `did ${kind}`,
      nodes: [3],
      startNs,
      endNs,
    }));
  const faults = [
    ...(['ambush', 'skew', 'slow-disk'] as const).flatMap((kind) =>
      fault(kind, 1e9, answeredNs + 1e9),
    ),
    ...fault('power-cut', answeredNs - 3000, answeredNs - 2000),
  ];
  const output = [3, 2, 1].map((at) => ({ atNs: answeredNs - at, node: 3, text: `warn ${at}` }));
  const records = { ...dataOf(renderRun(input)).records, output, messages: [], processes: [] };
  const html = renderRun({ ...input, records, verdict: { ...input.verdict, faults } });
  const [evidence] = /<ol class="evidence">.*?<\/ol>/s.exec(html) ?? [];
  expect(evidence).toContain('did power-cut');
  expect(evidence).toContain('did slow-disk');
  expect(evidence).toContain('warn 1');
});
