import type { Band } from '../../data/page-data.ts';
import { shorten } from '../../format.ts';
import { colourTerm, describeRole, labelFault } from '../scene.ts';
import type { Bar, Drawing } from './drawing.ts';

const ROLE_PX = 16;
const FAULT_PX = 14;
/** All lanes together take about this much for the arrows between them. */
const GAPS_PX = 66;
const MAX_MOMENTS = 400;

/**
 * Draws a lane for each node, with its roles and its faults.
 *
 * @returns the middle of each lane
 */
export function drawNodes(drawing: Drawing): ReadonlyMap<number, number> {
  const { scene, plot, widthPx } = drawing;
  const { nodes, data } = scene;
  const lanesY = new Map<number, number>();
  if (nodes.length > 0 && drawing.y > 30) {
    drawing.path('back', 'rule', `M0 ${drawing.y + 3}H${widthPx}`);
    drawing.y += 7;
  }
  if (nodes.length === 0 || drawing.state.rows === 'clients') drawMoments(drawing);
  const shown = data.bands.filter(({ startNs, endNs }) => drawing.isVisible(startNs, endNs));
  const isShared = (band: Band) =>
    band.withoutMajority.length === 0 && nodes.length > 1 && band.nodes.length === nodes.length;
  drawFaults(drawing, shown.filter(isShared), null, 'all nodes');
  drawFaults(
    drawing,
    shown.filter((band) => band.nodes.length === 0),
    null,
    'links',
  );
  const gapPx = Math.max(6, Math.floor(GAPS_PX / nodes.length));
  for (const node of nodes) {
    drawing.y += Math.floor(gapPx / 2);
    drawFaults(
      drawing,
      shown.filter((band) => band.nodes.includes(node) && !isShared(band)),
      node,
    );
    const middleY = drawing.y + ROLE_PX / 2;
    lanesY.set(node, middleY);
    drawing.nameRow([scene.nameNode(node)], middleY);
    drawing.path('back', 'rule', `M${plot.left} ${middleY}H${plot.right}`);
    drawing.barRow(listRoleBars(drawing, node), drawing.y, ROLE_PX, true);
    drawing.y += ROLE_PX + Math.ceil(gapPx / 2);
  }
  return lanesY;
}

function listRoleBars(drawing: Drawing, node: number): readonly Bar[] {
  return drawing.scene
    .listRoles(node)
    .filter(({ fromNs, toNs }) => drawing.isVisible(fromNs, toNs))
    .map((span) => {
      const { role, term, fromNs, toNs } = span;
      const title = describeRole(span);
      const short = role === 'leader' && term !== null ? [`leads ${term}`, `${term}`] : [];
      const name = role === 'leader' ? `leader ${colourTerm(term)}` : role;
      return { ...drawing.clip(fromNs, toNs), class: name, texts: [title, role, ...short], title };
    });
}

/** Draws faults in as few rows as their times allow. A fault is pale while it is not certain. */
function drawFaults(
  drawing: Drawing,
  bands: readonly Band[],
  node: number | null,
  name?: string,
): void {
  const rows: Bar[][] = [];
  for (const band of bands) {
    const { left, right } = drawing.clip(band.startNs, band.endNs, 3);
    let row = rows.findIndex((bars) => (bars.at(-1)?.right ?? 0) <= left + 3);
    if (row < 0) row = rows.push([]) - 1;
    const event = { kind: 'fault', at: drawing.scene.data.bands.indexOf(band) } as const;
    const texts = [...(band.nodes.length === 0 ? [band.what] : []), ...labelFault(band, node)];
    const bar = { left, right, class: `fault ${band.kind}`, event, texts, title: band.what };
    rows[row]?.push(bar);
    if (band.inForceNs !== null && drawing.isVisible(...band.inForceNs)) {
      const certain = {
        ...bar,
        ...drawing.clip(...band.inForceNs, 3),
        class: `${bar.class} certain`,
      };
      drawing.bar(certain, drawing.y + row * (FAULT_PX + 1), FAULT_PX, 'back');
    }
  }
  if (name !== undefined && rows.length > 0)
    drawing.nameRow([name], drawing.y + FAULT_PX / 2, 'muted');
  for (const bars of rows) {
    drawing.barRow(bars, drawing.y, FAULT_PX);
    drawing.y += FAULT_PX + 1;
  }
}

/** The phases of a run, or what the nemesis of a history did. */
function drawMoments(drawing: Drawing): void {
  const { moments, nodes } = drawing.scene.data;
  const bars = moments.flatMap(({ name, atNs }, at): Bar[] => {
    if (!drawing.isVisible(atNs)) return [];
    const texts = [shorten(name, 50), name.split(' ')[0] ?? ''];
    const event = { kind: 'moment', at } as const;
    return [{ ...drawing.clip(atNs, atNs, 3), class: 'event', texts, event, title: name }];
  });
  if (bars.length === 0) return;
  const every = Math.ceil(bars.length / MAX_MOMENTS);
  drawing.y += 2;
  drawing.nameRow([nodes.length > 0 ? 'phase' : 'nemesis'], drawing.y + FAULT_PX / 2, 'muted');
  drawing.barRow(
    bars.filter((_, at) => at % every === 0),
    drawing.y,
    FAULT_PX,
  );
  drawing.y += FAULT_PX + 3;
}
