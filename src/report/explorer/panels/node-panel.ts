import { type Html, h } from '../../html.ts';
import type { Cursor } from '../events.ts';
import { describeRole, labelDown, labelFault, type Scene } from '../scene.ts';

const SHOWN_ENTRIES = 7;

/** The role, the faults and the log of entries of each node, at the cursor. */
export function renderNodes(scene: Scene, cursor: Cursor): Html {
  const { records, leaders } = scene.data;
  const lists = [records.roles, records.logs, records.processes, records.statuses ?? [], leaders];
  if (lists.every(({ length }) => length === 0)) return null;
  // A node may do many things in one instant, and later ones would hide why it did this one.
  const isBefore = cursor.selected?.kind === 'note';
  const atNs = cursor.atNs - (isBefore ? 2 : 0);
  const logs = new Map(scene.nodes.map((node) => [node, scene.findLog(node, atNs)]));
  const lastIndex = Math.max(0, ...[...logs.values()].map((log) => log?.lastIndex ?? 0));
  const rows = scene.nodes.map((node) => {
    const role = scene.findRole(node, atNs);
    const down = scene.findDown(node, atNs);
    const faults = scene
      .listFaults(node, atNs)
      .filter(({ leavesNodes }) => leavesNodes !== 'down' || records.processes.length === 0)
      .map((band) => labelFault(band, node)[0]);
    const state = down ? labelDown(down)[0] : role && describeRole(role);
    const status = down ? undefined : describeStatus(scene, node, atNs);
    const facts = [state, status, ...new Set(faults)].filter(Boolean);
    return h('li', null, [
      h('strong', null, scene.nameNode(node)),
      h('span', null, facts.join(' · ') || '–'),
      renderLog(logs.get(node), lastIndex),
    ]);
  });
  const note =
    lastIndex > 0
      ? 'The log as each node last reported it; a leader may have more entries. Each entry shows its index above its term. Dashed: not known to be committed on that node. Crossed out: gone the next time the node reported its log.'
      : records.roles.length === 0 &&
        leaders.length > 0 &&
        `Nodes were polled for the leader every 0.25 s.${records.statuses ? ' Their indexes were recorded about once a second.' : ''}`;
  return h('div', { class: 'panel nodes' }, [
    h('h2', null, `The nodes ${isBefore ? 'just before' : 'at'} ${scene.formatTime(cursor.atNs)}`),
    h('ul', null, rows),
    note && h('p', { class: 'note' }, note),
  ]);
}

/** Such as `term 3, last index 70, commit index 68`. */
function describeStatus({ data }: Scene, node: number, atNs: number): string {
  const { term, lastIndex, commitIndex } =
    data.records.statuses?.findLast((status) => status.node === node && status.atNs <= atNs) ?? {};
  return Object.entries({ term, 'last index': lastIndex, 'commit index': commitIndex })
    .flatMap(([name, value]) => (value === undefined ? [] : `${name} ${value}`))
    .join(', ');
}

/**
 * Equal indexes are in one column. A log that is far behind shows only its last entry, on the left.
 */
function renderLog(log: ReturnType<Scene['findLog']>, newestIndex: number): Html {
  if (log === undefined || newestIndex === 0) return null;
  const first = Math.max(1, newestIndex - SHOWN_ENTRIES + 1);
  const isBehind = log.lastIndex < first && log.lastIndex > 0;
  const length = Math.max(0, log.lastIndex - first + 1);
  const indexes = isBehind ? [log.lastIndex] : Array.from({ length }, (_, at) => first + at);
  const cells = indexes.map((index) => {
    const [, term] = log.terms?.findLast(([from]) => from <= index) ?? [];
    const isCommitted = index <= (log.commitIndex ?? 0);
    const isLost = index > log.keptIndex;
    const name = `entry ${isCommitted ? 'committed' : ''} ${isLost ? 'lost' : ''}`;
    const title = `entry ${index}, ${term === undefined ? 'term unknown' : `term ${term}`}${isLost ? ', lost' : ''}`;
    return h('span', { class: name, title }, [index, h('small', null, term ?? '?')]);
  });
  const gap = isBehind && h('span', { class: 'behind' }, 'is the last one known');
  return h('span', { class: 'log' }, [cells, gap]);
}
