import type uPlot from 'uplot';
import { nodeName } from '../../../base/network.ts';
import type { PageData } from '../../data/page-data.ts';
import { Scene } from '../../explorer/scene.ts';
import { color, nodeColor } from '../theme.ts';
import { type ChartPlan, clipped } from './chart.ts';

const ROW_PX = 22;

/** Where each node's own word is recorded, two of them may lead at a time. */
function listReigns(data: PageData) {
  const { leaders, leadership, nodes, endNs } = data;
  if (leadership === undefined)
    return leaders.map((one, i) => ({ ...one, endNs: leaders[i + 1]?.atNs ?? endNs }));
  const scene = new Scene(data);
  return nodes.flatMap((node) =>
    scene
      .listRoles(node)
      .filter(({ role }) => role === 'leader')
      .map(({ fromNs, toNs }) => ({ node, atNs: fromNs, endNs: toNs, term: null })),
  );
}

function paintLeaderships(chart: uPlot, data: PageData): void {
  const scale = devicePixelRatio || 1;
  clipped(chart, (ctx) => {
    ctx.font = `${11 * scale}px system-ui, sans-serif`;
    ctx.textBaseline = 'middle';
    ctx.textAlign = 'left';
    listReigns(data).forEach((leader) => {
      const row = leader.node === null ? -1 : data.nodes.indexOf(leader.node);
      if (row === -1) return;
      const from = chart.valToPos(leader.atNs / 1e9, 'x', true);
      const to = chart.valToPos(leader.endNs / 1e9, 'x', true);
      const y = chart.valToPos(row, 'y', true);
      const height = 13 * scale;
      ctx.fillStyle = nodeColor(row);
      ctx.fillRect(from, y - height / 2, Math.max(2 * scale, to - from), height);
      if (leader.term === null) return;
      const text = `term ${leader.term}`;
      if (ctx.measureText(text).width + 12 * scale > to - Math.max(from, chart.bbox.left)) return;
      ctx.fillStyle = color('panel');
      ctx.fillText(text, Math.max(from, chart.bbox.left) + 6 * scale, y + scale);
    });
  });
}

const TERM_SERIES: uPlot.Series = {
  label: 'term',
  scale: 'hidden',
  paths: () => null,
  points: { show: false },
  value: (_, n) => (n === null ? '' : `${n}`),
};

/** Shows who led, with one row per node. A gap means that there was no leader. */
export function leadersPlan(data: PageData): ChartPlan {
  const hasTerms = data.leaders.some(({ term }) => term !== null);
  const times = data.leaders.map((leader) => leader.atNs / 1e9);
  const atOrBefore = (s: number): number => times.findLastIndex((time) => time <= s);
  return {
    id: 'chart-leaders',
    height: 34 + data.nodes.length * ROW_PX,
    columns: [
      times,
      data.leaders.map((leader) => leader.node),
      ...(hasTerms ? [data.leaders.map((leader) => leader.term)] : []),
    ],
    series: [
      {
        label: 'leader',
        scale: 'hidden',
        show: true,
        paths: () => null,
        points: { show: false },
        value: (_chart, node, _series, at) =>
          at === null ? '' : node === null ? 'none' : nodeName(node, data.nodeNames),
      },
      ...(hasTerms ? [TERM_SERIES] : []),
    ],
    y: { auto: false, min: -1, max: data.nodes.length - 0.4, dir: -1 },
    axis: {
      splits: () => data.nodes.map((_, i) => i),
      values: () => data.nodes.map((node) => nodeName(node, data.nodeNames)),
    },
    // A leader leads until the next one: the legend shows the last leader before the pointer.
    cursor: {
      dataIdx: (_chart, _series, _near, s) => Math.max(0, atOrBefore(s)),
      points: { show: false },
    },
    paint: (chart) => paintLeaderships(chart, data),
  };
}
