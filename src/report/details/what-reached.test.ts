import { expect, test } from 'vitest';
import type { FaultKind } from '../../nemesis/faults/list.ts';
import { NO_RECORDS } from '../records/node-records.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { dataOf, textsOf } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';

test('faults that last, and a talkative log, do not push a power cut out of the list', () => {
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
  const output = [3, 2, 1].map((at) => ({
    atNs: answeredNs - at,
    node: 3,
    text: `warn ${at}`,
    isUnusual: true as const,
  }));
  const records = { ...dataOf(renderStored(input)).records, output, messages: [], processes: [] };
  const html = renderStored({ ...input, records, verdict: { ...input.verdict, faults } });
  const [evidence] = /<ol class="reached">.*?<\/ol>/s.exec(html) ?? [];
  expect(evidence).toContain('did power-cut');
  expect(evidence).toContain('did slow-disk');
  expect(html).toMatch(/Unusual in the logs.*n3 warn 3/);
});

test('the list has only what reached its node, also a deciding message that is not the last of its type', () => {
  const input = violationRun();
  const answeredNs = input.verdict.check?.counterexamples[0]?.atNs ?? 0;
  const times = { startNs: 1e9, inForceNs: 1.1e9, healingNs: 20e9, endNs: 21e9 };
  const faults = input.verdict.faults
    .slice(0, 1)
    .map((fault) => ({ ...fault, nodes: [3], ...times }));
  const clues = [{ id: 0, node: 1, atNs: 12e9, text: 'leads term 3' }];
  const advice = { rule: '', look: 'It was replaced.', cause: 'replaced', cited: [{ clue: 0 }] };
  const messages = [30, 20, 10].map((ago) => {
    const body = `{"type":"no","ago":${ago}}`;
    return { atNs: 12.5e9, from: 1, to: 3, body, arrivalsNs: [answeredNs - ago] };
  });
  const roles = [
    { atNs: 0, node: 3, role: 'leader', term: 2 },
    { atNs: answeredNs - 20, node: 3, role: null, term: 2 },
  ] as const;
  const records = { ...NO_RECORDS, messages, roles };
  const html = renderStored({
    ...input,
    records,
    verdict: { ...input.verdict, faults, clues, advice },
  });
  const [evidence = ''] = /<ol class="reached">.*?<\/ol>/s.exec(html) ?? [];
  expect(html).toContain('It was replaced. See');
  expect(textsOf(evidence, 'li')).toEqual(
    ['in force since 1.100 s', 'ago 20', 'ago 10'].map((text) => expect.stringContaining(text)),
  );
});

test('the picture has all faults of the guilty node, and ends each when it no longer does anything', () => {
  const input = violationRun();
  const { focus, operations } = dataOf(renderStored(input));
  const [step] = focus?.steps ?? [];
  const firstNs = operations.startNs[step && 'operation' in step ? step.operation : 0] ?? 0;
  const kinds = ['slow-disk', 'crash', 'pause', 'skew', 'transfer'] as const;
  const faults = input.verdict.faults.slice(0, 1).flatMap((first) =>
    kinds.map((kind, at) => {
      const startNs = firstNs + at * 10;
      const endNs = kind === 'transfer' || kind === 'crash' ? 30e9 : startNs + 5;
      const times = { startNs, inForceNs: startNs + 1, healingNs: startNs + 2, endNs };
      return { ...first, id: kind, kind, what: `did ${kind}`, nodes: [3], ...times };
    }),
  );
  const processes = [{ node: 3, event: 'start', atNs: firstNs + 13 }] as const;
  const records = { ...NO_RECORDS, processes };
  const html = renderStored({ ...input, records, verdict: { ...input.verdict, faults } });
  expect(dataOf(html).bands.map(({ startNs, endNs }) => endNs - startNs)).toEqual([5, 3, 5, 5, 1]);
  const [picture = ''] = /<div class="picture timeline".*?<\/svg>/s.exec(html) ?? [];
  for (const kind of kinds) expect(picture).toContain(`did ${kind}`);
});
