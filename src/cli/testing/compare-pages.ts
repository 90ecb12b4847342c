/**
 * Compares pages with the records beside them. It reads both by itself, and uses the product only to
 * draw the pictures that a page's script would draw, and for the names of faults and classics.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { renderToString } from 'preact-render-to-string';
import { expect } from 'vitest';
import { listClassics } from '../../nemesis/classics/library.ts';
import { faultKinds } from '../../nemesis/kinds.ts';
import type { NightRecord, Tally } from '../../nightly/records.ts';
import { unpackData } from '../../report/data/packing.ts';
import { drawPicture } from '../../report/explorer/picture/picture.ts';
import { Scene } from '../../report/explorer/scene.ts';
import { View, type ViewState } from '../../report/explorer/view.ts';
import type { NightPage } from '../../report/night/night-page-data.ts';

/** The fields of a history's event that this file reads. */
interface RecordedEvent {
  readonly process: number | string;
  readonly type: string;
  readonly f: string;
  readonly key?: string;
  readonly value?: unknown;
  readonly error?: string;
  readonly time: number;
}

/** Times on a page are rounded to this. */
const ROUNDING_NS = 1e6;
const READS = ['read', 'get'];

const readJson = (file: string) => JSON.parse(readFileSync(file, 'utf8'));
const toNumber = (text = '') => Number(text.replaceAll(',', ''));
const toText = (html: string) => html.replaceAll(/<[^>]*>/g, ' ').replaceAll('&quot;', '"');

/** The first group of each match, and then the others. */
function findAll(text: string, pattern: RegExp): string[][] {
  return [...text.matchAll(pattern)].map((match) => match.slice(1));
}

function readPage(file: string) {
  const whole = readFileSync(file, 'utf8');
  const [[packed] = []] = findAll(whole, /id="data">([^<]+)</g);
  const data = packed && JSON.parse(`${gunzipSync(Buffer.from(packed, 'base64'))}`);
  const html = whole.replaceAll(/<(script|style)\b.*?<\/\1>/gs, '');
  return { html, scene: data ? new Scene(unpackData(data)) : null };
}

function draw(view: View, changes: Partial<ViewState>): string {
  return renderToString(drawPicture(view, { ...view.initial, ...changes }, 1200) as never);
}

/** Throws if the report of a run says something that its records do not. */
export function expectTrueReport(folder: string): void {
  const file = join(folder, 'report.html');
  const { html, scene } = readPage(file);
  expectLinksWork(file);
  if (scene === null) return;
  const history: RecordedEvent[] = readFileSync(join(folder, 'history.jsonl'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line))
    .filter(({ process }) => process !== 'nemesis');
  expectFindingsInPictures(html, scene);
  expectOneEndOfFaults(html);
  expectTruePause(html, scene, history);
  expectNamedRows(new View(scene), history);
  if (readJson(join(folder, 'run.json')).config.workload === 'register')
    expectValuesOfKeys(new View(scene), history);
}

function expectLinksWork(file: string): void {
  const pages = new Map<string, ReturnType<typeof readPage>>();
  for (const [href = ''] of findAll(readPage(file).html, /<a [^>]*href="(?!https?:)([^"]*)"/g)) {
    const [path = '', hash = ''] = href.replaceAll('&amp;', '&').split('#');
    const target = path === '' ? file : join(dirname(file), decodeURIComponent(path));
    expect(existsSync(target), `${file} links to ${href}`).toBe(true);
    if (hash === '') continue;
    const { html, scene } = pages.get(target) ?? readPage(target);
    pages.set(target, { html, scene });
    const address = new URLSearchParams(hash.includes('=') ? hash : { tab: hash });
    const [tab, event] = [address.get('tab'), address.get('event')];
    if (tab !== null) expect(html.includes(`id="${tab}"`), `${file} links to ${href}`).toBe(true);
    if (event !== null) expect(scene && new View(scene).events.parseId(event), href).toBeTruthy();
  }
}

function expectFindingsInPictures(html: string, scene: Scene): void {
  for (const [number, row = ''] of findAll(
    html,
    /class="finding" href="#[^"]*finding=(\d+)">(.*?)<\/a>/gs,
  )) {
    const text = toText(row);
    const view = new View(scene, Number(number));
    const [[seconds] = []] = findAll(text, /answered at ([\d.]+) s\)/g);
    const [[process] = []] = findAll(text, /process (\d+)/g);
    if (seconds === undefined) continue;
    const atNs = Number(seconds) * 1e9;
    expect(view.initial.fromNs, text).toBeLessThanOrEqual(atNs + ROUNDING_NS);
    expect(view.initial.toNs, text).toBeGreaterThanOrEqual(atNs - ROUNDING_NS);
    if (process !== undefined)
      expect(draw(view, {}), text).toMatch(RegExp(`>p(rocess )?${process}<`));
  }
}

/** The diagnosis says until when a fault has lasted, and so does the table of faults. */
function expectOneEndOfFaults(html: string): void {
  const [[table = ''] = []] = findAll(html, /<section id="faults"(.*?)<\/table>/gs);
  const rows = findAll(table, /<tr[^>]*>(.*?)<\/tr>/gs).map(([row = '']) => toText(row));
  for (const [step = '', until = ''] of findAll(
    html,
    /class="event">([^<]*)<span class="remark">until ([\d.]+ s)/g,
  )) {
    const what = toText(step)
      .replace(/^[^:]*: /, '')
      .trim();
    const ends = rows
      .filter((row) => row.includes(what))
      .map((row) => /healed at ([\d.]+ s)/.exec(row)?.[1] ?? until);
    if (ends.length > 0) expect(ends, what).toContain(until);
  }
}

function expectTruePause(html: string, scene: Scene, history: readonly RecordedEvent[]): void {
  const [[figure] = []] = findAll(
    html,
    /<li><strong>((?:(?!<li>).)*)longest time without a write/g,
  );
  if (figure === undefined) return;
  const [[from, to] = []] = findAll(figure, /from=([\d.e-]+)&amp;to=([\d.e-]+)/g).map((times) =>
    times.map(Number),
  );
  expect(to, 'the longest time without a write links to its span').toBeDefined();
  const { longestPauseNs: [fromNs, toNs] = [0, 0] } = scene.data;
  const writes = history.filter(({ f }) => !READS.includes(f));
  const countOpen = (atNs: number) =>
    writes.reduce((sum, { time, type }) => sum + (time > atNs ? 0 : type === 'invoke' ? 1 : -1), 0);
  expect((from as number) * 1e9).toBeLessThanOrEqual(fromNs + 1);
  expect((to as number) * 1e9).toBeGreaterThanOrEqual(toNs - 1);
  expect(writes.filter(({ type, time }) => type === 'ok' && fromNs < time && time < toNs)).toEqual(
    [],
  );
  const isTried =
    countOpen(fromNs) > 0 || writes.some(({ type, time }) => type === 'invoke' && time === fromNs);
  expect(isTried, `a client tries to write at ${fromNs} ns`).toBe(true);
}

const MAX_NAMED_ROWS = 16;

/** The first and the last process whose bars a row has are in its name. */
function expectNamedRows(view: View, history: readonly RecordedEvent[]): void {
  const picture = draw(view, view.showWholeRun(view.initial));
  const names = findAll(picture, /<text class="muted" x="1"[^>]*>(p(?:rocess )?\d[^<]*)</g).flat();
  const { lane, process } = view.scene.data.operations;
  const recorded = new Set(history.map((event) => event.process));
  for (const row of names.length === 0 ? [] : new Set(lane)) {
    const own = process.filter((_, at) => lane[at] === row);
    // The event of a watch is drawn like an operation.
    if (!own.every((id) => recorded.has(id))) continue;
    const name = names.find((text) => text.match(/\d+/)?.[0] === `${own[0]}`);
    // With many clients, only the rows of the steps are high enough for a name.
    if (name === undefined && view.scene.data.laneCount > MAX_NAMED_ROWS) continue;
    expect(name?.match(/\d+/g)?.at(-1), `the row of process ${own[0]}`).toBe(`${own.at(-1)}`);
  }
}

function expectValuesOfKeys(view: View, history: readonly RecordedEvent[]): void {
  for (const key of [null, ...view.scene.data.keys.slice(0, 5).keys()]) {
    const picture = draw(view, { key });
    const [[name] = []] = findAll(picture, />value of (\w+)</g);
    if (name === undefined) continue;
    const own = history.filter((event) => event.key === name).flatMap(({ value }) => value);
    const drawn = findAll(picture, /class="bar values?"[^>]*><title>([^<]*)/g).flatMap(
      ([title = '']) => title.split(/, | or /).filter((text) => /^\d+$/.test(text)),
    );
    expect(own, `the values of ${name}`).toEqual(expect.arrayContaining(drawn.map(Number)));
  }
}

/** Throws if the page of a night, or one of its reports, says something that the records do not. */
export function expectTrueNight(folder: string): void {
  const file = join(folder, 'index.html');
  const { html } = readPage(file);
  expectLinksWork(file);
  const runs = readdirSync(folder).filter((name) => existsSync(join(folder, name, 'report.html')));
  for (const run of runs) expectTrueReport(join(folder, run));
  expectEachListedOnce(folder, html);
  const listed = findAll(
    html,
    /<a href="([^"]*)\/report.html">\d+<\/a>.*?data-title="Operations">([\d,]+)/g,
  );
  expect(listed.length).toBeGreaterThan(0);
  for (const [run = '', operations] of listed) {
    const [[checked] = []] = findAll(
      readPage(join(folder, run, 'report.html')).html,
      /Checked<\/dt><dd>([\d,]+) operations/g,
    );
    expect(toNumber(operations), `the operations of ${run}`).toBe(toNumber(checked));
  }
  for (const [value, max, text = ''] of findAll(
    html,
    /<progress value="(\d+)" max="(\d+)"[^>]*><\/progress>(.*?)<\/li>/g,
  )) {
    const [[count, needed] = []] = findAll(text, /([\d,]+) of ([\d,]+)/g);
    expect([count, needed].map(toNumber), `the bar beside ${text}`).toEqual(
      [value, max].map(toNumber),
    );
  }
}

/** The names that the Coverage tab lists as tested, and those that it lists with a reason. */
export function readCoverage(html: string, noun: 'fault' | 'classic') {
  const [[section = ''] = []] = findAll(html, /id="unchecked"(.*?)<\/ul>/gs);
  const overview = html.slice(html.indexOf('id="tested"'));
  const [[tested = ''] = []] = findAll(overview, RegExp(`<dt>${noun}s</dt><dd>([^<]*)`, 'gi'));
  const untested = findAll(section, RegExp(`<li>The ${noun}s? ([^:<]*): ([^<]*)`, 'g')).flatMap(
    ([names = '', why = '']) => names.split(/, | and /).map((name) => [name, why] as const),
  );
  return { tested: tested === 'none' ? [] : tested.split(', '), untested };
}

/** Each kind of fault and each classic is either tested, or untested for a reason. */
function expectEachListedOnce(folder: string, html: string): void {
  const all = { fault: faultKinds, classic: listClassics().map(({ name }) => name) };
  const totals = readTallies(folder);
  const isTested = {
    fault: (name: string) =>
      totals.some(({ faults, spoiled }) => faults[name] || spoiled?.faults[name]),
    classic: (name: string) =>
      totals.some(({ tried }) =>
        /passed|failed/.test(`${tried?.cells[`${name}: classic`]?.outcome}`),
      ),
  };
  for (const noun of ['fault', 'classic'] as const) {
    const { tested, untested } = readCoverage(html, noun);
    const listed = [...tested, ...untested.map(([name]) => name)];
    expect(listed.toSorted(), `each ${noun} once`).toEqual(all[noun].toSorted());
    expect(tested).toEqual(all[noun].filter(isTested[noun]));
    for (const [name, why] of untested) expect(why, name).not.toMatch(/^$|undefined/);
  }
}

/** What all nights on this version have done for the claims that should hold. */
function readTallies(folder: string): readonly Tally[] {
  const { version, claims = [] }: NightRecord = readJson(join(folder, 'night.json'));
  const promises = claims.flatMap(({ name, isViolationExpected }) =>
    isViolationExpected ? [] : name,
  );
  return readdirSync(dirname(folder))
    .filter((name) => name.startsWith('night-') && name <= basename(folder))
    .map((name): NightRecord => readJson(join(dirname(folder), name, 'night.json')))
    .flatMap((night) => (night.version === version ? night.tallies : []))
    .filter(({ claim }) => promises.includes(claim));
}

/**
 * Throws if the front page of `serve` disagrees with the page of the latest night, or with what
 * `bugs` and `claims` print as JSON.
 */
export function expectTrueFrontPage(
  whole: string,
  folder: string,
  { bugs, claims }: Pick<NightPage, 'bugs' | 'claims'>,
): void {
  const front = whole.replaceAll(/<(script|style)\b.*?<\/\1>/gs, '');
  const readHeadline = (html: string) => findAll(html, /class="headline">(.*?<\/h1>)/g)[0];
  expect(readHeadline(front)).toEqual(readHeadline(readPage(join(folder, 'index.html')).html));
  const readRows = (title: string) => {
    const [[table = ''] = []] = findAll(
      front,
      RegExp(`aria-label="${title} of(.*?)</table>`, 'gs'),
    );
    const rows = findAll(table, /<tr[^>]*>(<td.*?)<\/tr>/gs);
    return rows.map(([row = '']) => toText(row).replaceAll(/\s+/g, ' ').trim());
  };
  const shown = readRows('Bugs').map((row) => row.replace(/^new /, 'open '));
  for (const { name, state } of bugs.filter((bug) => bug.state !== 'fixed'))
    expect(shown).toContainEqual(expect.stringMatching(`^${state} ${name} `));
  for (const row of shown)
    expect(
      bugs.filter(({ name, state }) => row.startsWith(`${state} ${name} `)),
      row,
    ).toHaveLength(1);
  const words = { upheld: '✓ passed', refuted: '✗ failed', 'not shown': 'needs more runs' };
  const rows = readRows('Claims');
  expect(rows).toEqual(
    claims.map(({ name, state }) => expect.stringMatching(`^${name} ${words[state]}`)),
  );
  for (const { name } of bugs.filter(({ state }) => state === 'fixed'))
    expect(rows.join(), 'no claim waits for a bug that is fixed').not.toContain(name);
}
