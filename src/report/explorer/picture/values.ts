import type { Possibilities } from '../../../../checker/states.ts';
import { makeAbbreviator } from '../../abbreviate.ts';
import { duration, joinWords, shorten } from '../../format.ts';
import { countEarly } from '../scene.ts';
import type { Bar, SvgPicture } from './drawing.ts';

const BAND_PX = 19;
/** More states than this would each be narrower than a few pixels. */
const MAX_STATES = 300;

/**
 * Draws the band below the clients: the values that the key could have, or the time of an outage.
 */
export function drawValues(drawing: SvgPicture): void {
  const { scene, state } = drawing;
  const { possibilities, outageNs, isAboutLog, steps = [] } = scene.data.focus ?? {};
  const isAboutKey = !isAboutLog && steps.some((step) => step.isWrong && 'operation' in step);
  const isKeyOfSteps = state.key === null || state.key === drawing.view.initial.key;
  if (outageNs !== undefined) {
    const bar = {
      ...drawing.clip(...outageNs),
      class: 'outage',
      texts: [
        `no write succeeds from ${outageNs.map((ns) => scene.formatTime(ns, 1e8)).join(' to ')}`,
        'none succeeds',
      ],
    };
    drawBand(drawing, ['writes'], drawing.isVisible(...outageNs) ? [bar] : []);
  } else if (state.rows === 'steps' && possibilities !== undefined && isKeyOfSteps) {
    drawPossibilities(drawing, possibilities);
  } else if (state.key !== null && (state.rows === 'clients' || isAboutKey))
    drawOrder(drawing, state.key);
  drawLongestPause(drawing);
}

/** Marks the time that the top of a valid run's page calls the longest without a write. */
export function drawLongestPause(drawing: SvgPicture): void {
  const { longestPauseNs } = drawing.scene.data;
  if (longestPauseNs === undefined || !drawing.isVisible(...longestPauseNs)) return;
  const lasted = duration(longestPauseNs[1] - longestPauseNs[0]);
  const texts = [`longest time without a write: ${lasted}`, `${lasted} without a write`, lasted];
  drawing.y += 5;
  drawing.nameRow(['writes'], drawing.y + BAND_PX / 2, 'muted');
  drawing.barRow(
    [{ ...drawing.clip(...longestPauseNs, 2), class: 'fail', texts }],
    drawing.y,
    BAND_PX,
  );
  drawing.y += BAND_PX + 3;
}

function drawBand(drawing: SvgPicture, names: readonly string[], bars: readonly Bar[]): void {
  drawing.y += 5;
  drawing.nameRow(names, drawing.y + BAND_PX / 2, 'muted');
  drawing.barRow(bars, drawing.y, BAND_PX, true);
  drawing.y += BAND_PX + 3;
}

function nameBand({ scene: { data } }: SvgPicture, at: number | null): readonly string[] {
  const key = data.isKeyless || at === null ? undefined : data.keys[at];
  return key === undefined ? ['state'] : [`value of ${key}`, key];
}

/** The best way to name some states first, and then shorter ones. */
function listTexts(states: readonly string[]): readonly string[] {
  if (states.length > 1) {
    const short = states.map((state) => (state === 'unknown' ? '?' : state));
    return [joinWords(states, 'or'), joinWords(short.map(makeAbbreviator(short)), 'or'), 'several'];
  }
  const join = (length: number) => shorten(states.join(), length);
  // The last words say most, such as who holds a lock, or what was appended.
  const words = states.join().split(' ');
  const ends = [2, 1].map((count) => `…${words.slice(-count).join(' ')}`);
  return [join(60), ...(words.length > 2 ? ends : [join(16)])];
}

function drawPossibilities(drawing: SvgPicture, { spans }: Possibilities): void {
  const { scene, state } = drawing;
  const steps = scene.data.focus?.steps ?? [];
  const wrong = steps.find(({ isWrong }) => isWrong);
  const endNs = wrong === undefined ? state.toNs : scene.getStepTimes(wrong)[1];
  const startsNs = spans.map(({ since }) => {
    if (since === undefined) return -Infinity;
    const { event, operation } = since;
    return event === 'call' ? scene.getCallNs(operation) : scene.getAnswerNs(operation);
  });
  const bars = spans.flatMap(({ states }, at) => {
    const [fromNs, toNs] = [startsNs[at] as number, startsNs[at + 1] ?? endNs];
    if (states.length === 0 || fromNs >= toNs || !drawing.isVisible(fromNs, toNs)) return [];
    const texts = listTexts(states);
    const name = states.length > 1 ? 'values' : 'value';
    return { ...drawing.clip(fromNs, toNs), class: name, texts, title: texts[0] };
  });
  drawBand(drawing, nameBand(drawing, drawing.view.initial.key), bars);
}

/** The states between the linearization points. */
function drawOrder(drawing: SvgPicture, key: number): void {
  const { scene, state } = drawing;
  const { pointsNs = [], states = [], endNs = 0 } = scene.findOrder(key) ?? {};
  const countUntil = (atNs: number) =>
    countEarly(pointsNs.length, (at) => (pointsNs[at] as number) <= atNs);
  const [first, last] = [countUntil(state.fromNs), countUntil(state.toNs)];
  if (states.length === 0 || last - first > MAX_STATES) return;
  const bars: Bar[] = [];
  for (let from = first, to = first; from <= last; from = ++to) {
    while (to < last && states[to + 1] === states[from]) to++;
    const [fromNs, toNs] = [
      pointsNs[from - 1] ?? -Infinity,
      Math.min(pointsNs[to] ?? endNs, endNs),
    ];
    if (fromNs > toNs || !drawing.isVisible(fromNs, toNs)) continue;
    const texts = listTexts([states[from] ?? '']);
    bars.push({ ...drawing.clip(fromNs, toNs), class: 'value', texts, title: texts[0] });
  }
  if (state.rows === 'steps')
    drawing.hints.push('the green band shows one possible order of all earlier operations');
  drawBand(drawing, nameBand(drawing, key), bars);
}
