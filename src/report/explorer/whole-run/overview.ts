/** The whole run on one time axis: faults, leaders, latency, throughput and clocks. */

import { NS_PER_MS, NS_PER_S } from '../../../base/time.ts';
import { getAt } from '../../data/get-at.ts';
import type { Band } from '../../data/page-data.ts';
import { count, durationOfMs } from '../../format.ts';
import { type Html, h } from '../../html.ts';
import { AXIS_PX, drawAxis } from '../picture/axis.ts';
import { type Bar, packRows, round, SvgPicture } from '../picture/drawing.ts';
import { measure, placeLabels } from '../picture/labels.ts';
import { drawLongestPause } from '../picture/values.ts';
import { countEarly, describeRole, type Scene } from '../scene.ts';
import type { View, ViewState } from '../view.ts';

const ROW_PX = 20;
const GAP_PX = 4;
const LATENCY_PX = 190;
const THROUGHPUT_PX = 70;
const CLOCK_PX = 70;
/** With more faults, their shadows would cover the charts, and each group gets one row. */
const MAX_SHADED = 40;
/** Operations in a square of this size share one dot. */
const DOT_PX = 2;
const SHORTEST_MS = 0.01;
const GROUPS = ['network', 'process', 'clock', 'disk'] as const;
/** Rare outcomes come last, so that no other dot hides them. */
const OUTCOMES = ['ok', 'fail', 'info', 'violation'] as const;

export function drawOverview(view: View, state: ViewState, widthPx: number): Html {
  const drawing = new SvgPicture(view, view.showWholeRun(state), widthPx);
  const { bands, clocks } = view.scene.data;
  drawing.y = AXIS_PX;
  drawFaults(drawing);
  const top = drawing.y;
  drawLeaders(drawing);
  drawLongestPause(drawing);
  drawLatency(drawing);
  drawThroughput(drawing);
  if (clocks !== null)
    drawClocks(drawing, 'clock offset', clocks.offsetS, (s) => `${Number(s.toPrecision(2))} s`);
  if (clocks?.rate)
    drawClocks(drawing, 'clock speed', clocks.rate, (rate) => `${rate.toFixed(2)}×`);
  for (const { group, startNs, endNs } of bands.length <= MAX_SHADED ? bands : [])
    drawing.bar(
      { ...drawing.clip(startNs, endNs), class: `shade ${group}` },
      top,
      drawing.y - top,
      'back',
    );
  drawPhases(drawing);
  drawAxis(drawing);
  return drawing.finish(
    'Faults, leaders, latency and throughput over the whole run. The other tabs show the same information as text.',
  );
}

function drawRows(drawing: SvgPicture, name: string, bars: readonly Bar[]): void {
  if (bars.length > 0) drawing.nameRow([name], drawing.y + ROW_PX / 2, 'muted');
  for (const row of packRows(bars, 1)) {
    drawing.barRow(row, drawing.y, ROW_PX, true);
    drawing.y += ROW_PX + GAP_PX;
  }
}

function drawFaults(drawing: SvgPicture): void {
  const { scene } = drawing;
  const { bands } = scene.data;
  const toBar = ({ kind, group, nodes, withoutMajority, startNs, endNs }: Band): Bar => {
    const hit = withoutMajority.length > 0 ? withoutMajority : nodes;
    const names =
      hit.length === scene.nodes.length ? 'all' : hit.map((id) => scene.nameNode(id)).join(' ');
    const texts = [`${kind} ${names}`.trim(), kind, ...(names ? [names] : [])];
    return { ...drawing.clip(startNs, endNs, 2), class: `solid ${group}`, texts };
  };
  if (bands.length <= MAX_SHADED) {
    drawRows(drawing, 'faults', bands.map(toBar));
    return;
  }
  for (const name of GROUPS)
    drawRows(drawing, name, joinOverlaps(bands.filter(({ group }) => group === name).map(toBar)));
}

/** Makes one bar of those that overlap. They must come from left to right. */
function joinOverlaps(bars: readonly Bar[]): readonly Bar[] {
  const joined: (Bar & { readonly size: number })[] = [];
  for (const bar of bars) {
    const last = joined.at(-1);
    if (last === undefined || last.right <= bar.left + 1) joined.push({ ...bar, size: 1 });
    else {
      const size = last.size + 1;
      joined[joined.length - 1] = {
        ...last,
        right: Math.max(last.right, bar.right),
        texts: [`${size} faults`],
        size,
      };
    }
  }
  return joined;
}

function drawLeaders(drawing: SvgPicture): void {
  const { scene } = drawing;
  const bars = scene.nodes.flatMap((node) =>
    scene.listRoles(node).flatMap((span): Bar[] => {
      if (span.role !== 'leader' || !drawing.isVisible(span.fromNs, span.toNs)) return [];
      const name = scene.nameNode(node);
      return [{ ...drawing.clip(span.fromNs, span.toNs), class: 'leader', texts: [name] }];
    }),
  );
  drawRows(
    drawing,
    'leader',
    bars.sort((a, b) => a.left - b.left),
  );
}

/** Begins a chart with its name. Returns the height at which a share of its range is drawn. */
function beginChart(
  drawing: SvgPicture,
  name: string,
  heightPx: number,
): (share: number) => number {
  drawing.nameRow([name, name.split(' ').at(-1) ?? ''], drawing.y + 12);
  const bottom = drawing.y + 30 + heightPx;
  drawing.y = bottom + 8;
  return (share) => round(bottom - share * heightPx);
}

function drawTick(drawing: SvgPicture, text: string, y: number): void {
  const { left, right } = drawing.plot;
  drawing.path('back', 'rule', `M${left} ${y}H${right}`);
  drawing.text(text, Math.max(0, left - 8 - measure(text)), y, 'muted');
}

/** A dot for each operation, at the time of its call. */
function drawLatency(drawing: SvgPicture): void {
  const { scene } = drawing;
  const { lengthNs } = scene.data.operations;
  const toPower = (ns: number) => Math.log10(Math.max(SHORTEST_MS, ns / NS_PER_MS));
  let [low, high] = [0, 1];
  for (const ns of lengthNs)
    if (ns !== null) [low, high] = [Math.min(low, toPower(ns)), Math.max(high, toPower(ns))];
  const findY = beginChart(drawing, 'latency', LATENCY_PX);
  const toY = (power: number) => findY((power - low) / (high - low));
  for (let power = Math.ceil(low); power <= high; power++)
    drawTick(drawing, durationOfMs(10 ** power), toY(power));
  const dots = new Map(OUTCOMES.map((name) => [name, new Set<string>()]));
  const snap = (px: number) => DOT_PX * Math.round(px / DOT_PX);
  for (const [at, ns] of lengthNs.entries()) {
    if (ns === null) continue;
    const name = scene.getStyle(at) === 'violation' ? 'violation' : scene.getOutcome(at);
    dots.get(name)?.add(`M${snap(drawing.x(scene.getCallNs(at)))} ${snap(toY(toPower(ns)))}h0`);
  }
  for (const [name, some] of dots) drawing.path('marks', `dots ${name}`, [...some].join(''));
}

function formatLine(
  drawing: SvgPicture,
  timesS: readonly number[],
  ys: readonly (number | null)[],
): string {
  const points = ys.flatMap((y, at) =>
    y === null ? [] : `${round(drawing.clip(getAt(timesS, at) * NS_PER_S, 0, 0).left)} ${y}`,
  );
  return points.length === 0 ? '' : `M${points.join('L')}`;
}

function drawThroughput(drawing: SvgPicture): void {
  const { middleS, throughput } = drawing.scene.data.buckets;
  const most = Math.max(1, ...Object.values(throughput).flat());
  const findY = beginChart(drawing, 'ops/s', THROUGHPUT_PX);
  const power = 10 ** Math.floor(Math.log10(most));
  const tick = Math.floor(most / power) * power;
  drawTick(drawing, count(tick), findY(tick / most));
  drawTick(drawing, '0', findY(0));
  const format = (values: readonly number[]) =>
    formatLine(
      drawing,
      middleS,
      values.map((value) => findY(value / most)),
    );
  const { left, right } = drawing.plot;
  drawing.path(
    'marks',
    'area',
    `${format(throughput.ok)}H${right}V${findY(0)}H${left}V${findY((throughput.ok[0] ?? 0) / most)}z`,
  );
  for (const name of ['fail', 'info'] as const)
    if (throughput[name].some(Boolean))
      drawing.path('marks', `series ${name}`, format(throughput[name]));
}

/** A line for each node. The pointer tells which is whose. */
function drawClocks(
  drawing: SvgPicture,
  name: string,
  lines: readonly (readonly (number | null)[])[],
  format: (value: number) => string,
): void {
  const values = lines.flat().filter((value) => value !== null);
  const [low, high] = [
    values.reduce((a, b) => Math.min(a, b), Infinity),
    values.reduce((a, b) => Math.max(a, b), -Infinity),
  ];
  if (!(high > low)) return;
  const findY = beginChart(drawing, name, CLOCK_PX);
  drawTick(drawing, format(high), findY(1));
  drawTick(drawing, format(low), findY(0));
  for (const line of lines) {
    const ys = line.map((value) => (value === null ? null : findY((value - low) / (high - low))));
    drawing.path(
      'marks',
      'series clock',
      formatLine(drawing, drawing.scene.data.clocks?.timeS ?? [], ys),
    );
  }
}

function drawPhases(drawing: SvgPicture): void {
  const marks = drawing.scene.data.moments.map(({ name, atNs }) => ({
    ...drawing.clip(atNs, atNs),
    texts: [name],
  }));
  drawing.nameRow(['phase'], drawing.y + ROW_PX / 2, 'muted');
  drawing.path(
    'lines',
    'moment',
    marks.map(({ left }) => `M${round(left)} ${drawing.y + 3}v14`).join(''),
  );
  for (const label of placeLabels(marks, drawing.plot))
    if (label !== null) drawing.text(label.text, label.x, drawing.y + ROW_PX / 2, 'muted');
  drawing.y += ROW_PX;
}

/** The figures of the overview at one moment. */
export function describeMoment(scene: Scene, atNs: number): Html {
  const { buckets, clocks, bands } = scene.data;
  const findNear = (timesS: readonly number[], slackS = 0) =>
    Math.max(
      0,
      countEarly(timesS.length, (at) => (getAt(timesS, at) - slackS) * NS_PER_S <= atNs) - 1,
    );
  const at = findNear(buckets.middleS, buckets.middleS[0]);
  const [ok, fail, info] = Object.values(buckets.throughput).map((counts) =>
    count(Math.round(counts[at] ?? 0)),
  );
  const [median = null, slow = null] = [buckets.p50Ms[at], buckets.p99Ms[at]];
  const leaders = scene.nodes.flatMap((node) => {
    const span = scene.findRole(node, atNs);
    return span?.role === 'leader' ? `${scene.nameNode(node)}: ${describeRole(span)}` : [];
  });
  const seen = findNear(clocks?.timeS ?? []);
  const skewed = (clocks?.nodes ?? []).flatMap((node, line) => {
    const [offsetS = 0, rate = 1] = [
      clocks?.offsetS[line]?.[seen] ?? 0,
      clocks?.rate?.[line]?.[seen] ?? 1,
    ];
    const isOff = Math.abs(offsetS) >= 0.001 || Math.abs(rate - 1) >= 0.01;
    return isOff
      ? `${scene.nameNode(node)}: clock off by ${offsetS.toFixed(3)} s, at ${rate.toFixed(2)}× speed`
      : [];
  });
  const lines = [
    `${ok} ok, ${fail} failed and ${info} unknown per second`,
    ...(median === null || slow === null
      ? []
      : [`Latency: median ${durationOfMs(median)}, 99th percentile ${durationOfMs(slow)}`]),
    ...leaders,
    ...bands
      .filter(({ startNs, endNs }) => startNs <= atNs && atNs <= endNs)
      .map(({ what }) => what),
    ...skewed,
  ];
  return [h('strong', null, scene.formatTime(atNs)), lines.map((line) => h('p', null, line))];
}
