import { isRead } from '../../data/is-read.ts';
import type { Band } from '../../data/page-data.ts';
import { countNoun, shorten } from '../../format.ts';
import { describeRole, labelDown, labelFault } from '../scene.ts';
import { type Bar, packRows, type SvgPicture } from './drawing.ts';
import { listDecidingMessages } from './messages.ts';

const ROLE_PX = 18;
const FAULT_PX = 16;
/**
 * The space between the lanes fills the picture up to this height, which fits on the first screen.
 */
const WANTED_HEIGHT_PX = 330;
const MIN_GAP_PX = 8;
const MAX_GAP_PX = 32;
/** If the steps span more faults than this, only those near a step are drawn. */
const MAX_FAULTS = 4;
const MAX_LANES = 7;
const MAX_MOMENTS = 400;

/** Such a fault explains what a node has lost or missed, long after it has ended. */
function isLasting({ aftermath, leavesNodes }: Band): boolean {
  return aftermath !== undefined && leavesNodes !== 'hidden';
}

/**
 * Draws a lane for each node, with its roles and its faults.
 *
 * @returns the middle of each lane
 */
export function drawNodes(drawing: SvgPicture): ReadonlyMap<number, number> {
  const { scene, plot, widthPx } = drawing;
  const { nodes } = scene;
  if (nodes.length > 0) {
    drawing.path('back', 'rule', `M0 ${drawing.y + 4.5}H${widthPx}`);
    drawing.y += 8;
  }
  const isOutage = scene.data.focus?.outageNs !== undefined;
  if (nodes.length === 0 || isOutage || drawing.state.rows === 'clients') drawMoments(drawing);
  const shown = chooseFaults(drawing);
  const isShared = (band: Band) =>
    band.withoutMajority.length === 0 && nodes.length > 1 && band.nodes.length === nodes.length;
  drawFaults(drawing, arrange(drawing, shown.filter(isShared), null), 'all nodes');
  drawFaults(
    drawing,
    arrange(
      drawing,
      shown.filter((band) => band.nodes.length === 0),
      null,
    ),
    'links',
  );
  const lanes = chooseNodes(drawing).map((node) => {
    const own = shown.filter((band) => band.nodes.includes(node) && !isShared(band));
    const rows = [...listRestarts(drawing, node), ...arrange(drawing, own, node)];
    const labels = listArrowLabels(drawing, node);
    const releases = listReleaseBars(drawing, node);
    const rowCount = rows.length + Math.sign(releases.length) + Math.sign(labels.length);
    const heightPx = ROLE_PX + rowCount * (FAULT_PX + 1);
    return { node, rows, releases, labels, heightPx };
  });
  const freePx = lanes.reduce((free, lane) => free - lane.heightPx, WANTED_HEIGHT_PX - drawing.y);
  const wantedPx = scene.data.records.messages.length > 0 ? MAX_GAP_PX : MAX_GAP_PX / 2;
  const gapPx = Math.max(MIN_GAP_PX, Math.min(wantedPx, Math.floor(freePx / lanes.length)));
  const lanesY = new Map<number, number>();
  for (const { node, rows, releases, labels } of lanes) {
    drawing.y += Math.floor(gapPx / 2);
    drawFaults(drawing, rows);
    const middleY = drawing.y + ROLE_PX / 2;
    lanesY.set(node, middleY);
    drawing.nameRow([scene.nameNode(node)], middleY);
    drawing.path('back', 'rule', `M${plot.left} ${middleY}H${plot.right}`);
    drawing.barRow(listRoleBars(drawing, node), drawing.y, ROLE_PX, true);
    drawing.y += ROLE_PX;
    drawing.barRow(releases, drawing.y + 1, FAULT_PX, true);
    drawing.y += Math.sign(releases.length) * (FAULT_PX + 1);
    drawing.labelBars(labels, drawing.y + FAULT_PX / 2 + 4);
    drawing.y += Math.sign(labels.length) * (FAULT_PX + 1) + Math.ceil(gapPx / 2);
  }
  return lanesY;
}

/** In a large cluster, the steps get only the lanes of their own nodes, and of the leaders. */
function chooseNodes({ scene, state, hints }: SvgPicture): readonly number[] {
  const { nodes, data } = scene;
  const steps = state.rows === 'steps' ? (data.focus?.steps ?? []) : [];
  if (steps.length === 0 || nodes.length <= MAX_LANES) return nodes;
  const own = steps.map((step) => scene.findStepNode(step));
  const chosen = nodes.filter(
    (node) => own.includes(node) || scene.findRole(node, state.toNs)?.role === 'leader',
  );
  if (chosen.length === 0) return nodes;
  if (chosen.length < nodes.length)
    hints.push(`${countNoun(nodes.length - chosen.length, 'other node')} not shown`);
  return chosen;
}

/**
 * Among many faults: those that matter during a step, and all earlier ones at a node whose answer
 * may be the wrong one.
 */
function chooseFaults(drawing: SvgPicture): readonly Band[] {
  const { scene, state } = drawing;
  const { bands, focus } = scene.data;
  const visible = bands.filter(({ startNs, endNs }) => drawing.isVisible(startNs, endNs));
  const steps = state.rows === 'steps' ? (focus?.steps ?? []) : [];
  if (steps.length === 0 || visible.length <= MAX_FAULTS) return visible;
  const stepNodes = steps.map((step) => scene.findStepNode(step));
  const isTelling = (band: Band) =>
    isLasting(band) ||
    band.leavesNodes === 'hidden' ||
    band.nodes.some((node) => stepNodes.includes(node));
  const near = steps.flatMap((step) => {
    const [fromNs, toNs] = scene.getStepTimes(step);
    const isReading = 'operation' in step && isRead(scene.getFunction(step.operation));
    const node = step.isWrong || isReading ? scene.findStepNode(step) : null;
    const begun = visible.filter(({ startNs }) => startNs <= toNs);
    const own = begun.filter(({ nodes }) => nodes.some((other) => other === node));
    return [...begun.filter((band) => band.endNs >= fromNs && isTelling(band)), ...own];
  });
  const { named = [], inForce = [] } = drawing.view.turningPoints ?? {};
  const told = [...named, ...inForce].map((at) => bands[at]);
  const chosen = visible.filter((band) => near.includes(band) || told.includes(band));
  const hidden = visible.length - chosen.length;
  if (hidden > 0) drawing.hints.push(`${countNoun(hidden, 'other fault')} not shown`);
  return chosen;
}

/** The labels of the deciding arrows that end at a node. They have a row of their own. */
function listArrowLabels(drawing: SvgPicture, node: number): readonly Bar[] {
  return listDecidingMessages(drawing)
    .filter(({ to, arrivedNs }) => to === node && drawing.isVisible(arrivedNs))
    .map(({ arrivedNs, texts }) => ({ ...drawing.clip(arrivedNs, arrivedNs), class: '', texts }))
    .sort((a, b) => a.left - b.left);
}

function listRoleBars(drawing: SvgPicture, node: number): readonly Bar[] {
  const downs = drawing.scene
    .listDowns(node)
    .filter(({ fromNs, toNs }) => drawing.isVisible(fromNs, toNs))
    .map((span) => {
      const texts = labelDown(span);
      const extent = drawing.clip(span.fromNs, Math.min(span.toNs, drawing.state.toNs), 2);
      return { ...extent, class: 'down', texts, title: texts[0] };
    });
  const roles = drawing.scene
    .listRoles(node)
    .filter(({ fromNs, toNs }) => drawing.isVisible(fromNs, toNs))
    .map((span) => {
      const { role, fromNs, toNs } = span;
      const title = describeRole(span);
      const short = role === 'leader' ? ['L'] : [];
      return { ...drawing.clip(fromNs, toNs), class: role, texts: [title, role, ...short], title };
    });
  return [...downs, ...roles].sort((a, b) => a.left - b.left);
}

function listReleaseBars(drawing: SvgPicture, node: number): readonly Bar[] {
  const { releases = [], endNs } = drawing.scene.data;
  const own = releases.filter((release) => release.node === node);
  return own.flatMap(({ atNs, texts, isFirst }, at) => {
    const toNs = own[at + 1]?.atNs ?? endNs;
    if (!drawing.isVisible(atNs, toNs)) return [];
    const name = isFirst ? 'first-release' : 'later-release';
    return { ...drawing.clip(atNs, toNs), class: name, texts, title: texts[0] };
  });
}

type FaultBar = Bar & Pick<Band, 'inForceNs'>;

/** Without a record of its processes, a node's own events show when it restarted. */
function listRestarts(drawing: SvgPicture, node: number): FaultBar[][] {
  const { records } = drawing.scene.data;
  if (records.processes.length > 0) return [];
  const bars = records.roles
    .filter(
      ({ isRestart, atNs, ...change }) =>
        isRestart && change.node === node && drawing.isVisible(atNs),
    )
    .map(({ atNs }) => ({
      ...drawing.clip(atNs, atNs, 3),
      class: 'event',
      texts: ['restarts'],
      inForceNs: null,
    }));
  return bars.length === 0 ? [] : [bars];
}

/** Puts faults into as few rows as their times allow. */
function arrange(drawing: SvgPicture, bands: readonly Band[], node: number | null): FaultBar[][] {
  return packRows(
    bands.map((band) => {
      const { group, what, inForceNs } = band;
      const event = { kind: 'fault', at: drawing.scene.data.bands.indexOf(band) } as const;
      const texts = [
        ...(band.nodes.length === 0 ? [what] : []),
        ...labelFault(band, node),
        band.kind,
      ];
      const extent = drawing.clip(band.startNs, band.endNs, 3);
      return { ...extent, class: `fault ${group}`, event, texts, title: what, inForceNs };
    }),
  );
}

/** A fault is filled only while it was certainly in force. */
function drawFaults(
  drawing: SvgPicture,
  rows: readonly (readonly FaultBar[])[],
  name?: string,
): void {
  if (name !== undefined && rows.length > 0)
    drawing.nameRow([name], drawing.y + FAULT_PX / 2, 'muted');
  for (const bars of rows) {
    for (const { inForceNs, ...bar } of bars) {
      if (inForceNs === null || !drawing.isVisible(...inForceNs)) continue;
      const certain = { ...drawing.clip(...inForceNs, 3), class: `${bar.class} certain` };
      drawing.bar(certain, drawing.y, FAULT_PX);
    }
    drawing.barRow(bars, drawing.y, FAULT_PX, true);
    drawing.y += FAULT_PX + 1;
  }
}

/** The phases of a run, or what the nemesis of a history did. */
function drawMoments(drawing: SvgPicture): void {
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
