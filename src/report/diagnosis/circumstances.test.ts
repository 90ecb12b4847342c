import { render as toHtml } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import { renderNodes } from '../explorer/panels/node-panel.ts';
import { Scene } from '../explorer/scene.ts';
import { h } from '../html.ts';
import type { RoleChange } from '../records/node-records.ts';
import { violationRun } from '../testing/bad-runs.ts';
import { dataOf, readBrief } from '../testing/html.ts';
import { renderStored } from '../testing/render.ts';

const input = violationRun();
const answeredNs = input.verdict.check?.counterexamples[0]?.atNs ?? 0;

/** The words of the first screen, if the only fault isolates n3, which gives the wrong answer. */
function brief(times: object, roles: readonly RoleChange[] = []): string {
  const faults = input.verdict.faults
    .slice(0, 1)
    .map((first) => ({ ...first, nodes: [3], withoutMajority: [3], ...times }));
  const records = { ...dataOf(renderStored(input)).records, roles };
  const html = renderStored({ ...input, records, verdict: { ...input.verdict, faults } });
  return readBrief(html);
}

test('a node is called cut off only if the fault was certainly in force from the call until the answer', () => {
  const times = { startNs: 1e9, inForceNs: 1.1e9, healingNs: 20e9, endNs: 21e9 };
  expect(brief(times)).toContain('n3 was cut off from a majority.');
  expect(brief({ ...times, inForceNs: answeredNs - 1 })).not.toContain('cut off');
  expect(brief({ ...times, healingNs: answeredNs - 1 })).not.toContain('cut off');
  expect(brief({ ...times, inForceNs: null })).not.toContain('cut off');
});

test('a fault that had ended, or not begun, is told as such', () => {
  expect(brief({ startNs: 1e9, endNs: answeredNs - 0.5e9 })).toContain(
    'no fault is in force; the last one ended at 12.701 s',
  );
  expect(brief({ startNs: 1e9, endNs: answeredNs - 5e9 })).toContain(
    'the last one ended at 8.201 s',
  );
  expect(brief({ startNs: 30e9, endNs: 31e9 })).toContain(', without any fault</h1>');
});

test('a last index that has fallen across a restart is stated, and the panel has the numbers', () => {
  const status = { node: 3, term: 2, commitIndex: 1 };
  const render = (incarnation: number) => {
    const statuses = [
      { ...status, atNs: 1e9, incarnation: 1, lastIndex: 70 },
      { ...status, atNs: 2e9, incarnation, lastIndex: 3 },
    ];
    const records = { ...dataOf(renderStored(input)).records, statuses };
    return renderStored({ ...input, records });
  };
  expect(render(2)).toContain('The last index of n3 fell from 70 to 3 when it started again');
  const panel = renderNodes(new Scene(dataOf(render(2))), { atNs: answeredNs, selected: null });
  expect(toHtml(h('div', null, panel))).toContain('term 2, last index 3, commit index 1');
  expect(render(1)).not.toContain('fell from');
});

test('a role is stated only if it lasted for the whole operation', () => {
  const old = { atNs: 0, node: 3, role: 'leader', term: 2 } as const;
  const next = { atNs: 12e9, node: 1, role: 'leader', term: 3 } as const;
  expect(brief({}, [old, next])).toContain(
    'n3 gave the answer as the leader of term 2, while n1 was already the leader of term 3.',
  );
  const deposed = { atNs: answeredNs - 1, node: 3, role: 'follower', term: 3 } as const;
  expect(brief({}, [old, next, deposed])).not.toContain('gave the answer');
});
