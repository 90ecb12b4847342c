import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import axe from 'axe-core';
import { execa } from 'execa';
import type { Browser, Page } from 'playwright-core';
import { afterAll, test as anyTest, beforeAll, describe, expect } from 'vitest';
import { historyOf } from '../../checker/testing/histories/history-of.ts';
import { repetitions } from '../../checker/testing/random-cases.ts';
import {
  findBadLabels,
  findOverlaps,
  launchBrowser,
  openPage,
  skipsBrowser,
} from '../report/testing/browser.ts';
import type { Flaws } from '../testing/virtual/flaws.ts';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { frontPage } from './serve/front-page.ts';

const test = anyTest.skipIf(skipsBrowser('all pages in a browser'));
const folder = mkdtempSync(join(tmpdir(), 'test-folder-'));
const COMMAND = resolve('bin/splitbrain.js');

function splitbrain(...args: string[]) {
  const options = { cwd: folder, env: { INIT_CWD: folder }, reject: false };
  return execa(process.execPath, [COMMAND, ...args], options);
}

async function run(name: string, flags: string): Promise<string> {
  await splitbrain('run', '--seed', '1', '--results', name, ...flags.split(' '));
  const [id = ''] = readdirSync(join(folder, name));
  return join(folder, name, id, 'report.html');
}

/** Runs the example Raft with one line replaced. */
function runMistake(name: string, line: RegExp, replacement: string, flags = ''): Promise<string> {
  const program = join(folder, `${name}-raft`);
  cpSync('examples/raft-ts', program, { recursive: true });
  const source = readFileSync(join(program, 'server.ts'), 'utf8');
  expect(source).toMatch(line);
  writeFileSync(join(program, 'server.ts'), source.replace(line, replacement));
  return run(name, `--node ${name}-raft/raft.ts --no-shrink ${flags}`.trim());
}

async function check(name: string, events: readonly object[], ...flags: string[]): Promise<string> {
  writeFileSync(
    join(folder, `${name}.jsonl`),
    events.map((event) => JSON.stringify(event)).join('\n'),
  );
  await splitbrain('check', `${name}.jsonl`, '--report', `${name}.html`, ...flags);
  return join(folder, `${name}.html`);
}

/** A watch gets the first and the third of three writes. */
async function checkWatch(): Promise<string> {
  const events = [1, 3].map((value) => ({ key: 'x', value, position: value }));
  const records = {
    history: historyOf('0 1 2 write 1 \n 0 3 4 write 2 \n 0 5 6 write 3'),
    watches: [
      { watch: 1, time: 0, type: 'open', prefix: 'x' },
      { watch: 1, time: 1000, type: 'ready', level: 'every' },
      ...events.map((event) => ({
        watch: 1,
        time: event.value * 2e6,
        type: 'events',
        events: [event],
      })),
    ],
  };
  mkdirSync(join(folder, 'watch'));
  for (const [name, lines] of Object.entries(records)) {
    const text = lines.map((line) => JSON.stringify(line)).join('\n');
    writeFileSync(join(folder, 'watch', `${name}.jsonl`), text);
  }
  await splitbrain('check', 'watch', '--report', 'watch.html');
  return join(folder, 'watch.html');
}

const BACK_OFF = /this\.nextIndex\[from\] = Math\.min\(.*\);/;
const STALE = historyOf('0 1 2 write 1 \n 1 3 4 write 2 \n 2 5 6 read 1 \n 3 7 8 read 2');
const LATE_NS = 5054e9;
const SKEW = [
  [
    'invoke',
    0,
    [
      ['r', 'x', null],
      ['append', 'y', 1],
    ],
  ],
  [
    'invoke',
    1,
    [
      ['r', 'y', null],
      ['append', 'x', 2],
    ],
  ],
  [
    'ok',
    0,
    [
      ['r', 'x', []],
      ['append', 'y', 1],
    ],
  ],
  [
    'ok',
    1,
    [
      ['r', 'y', []],
      ['append', 'x', 2],
    ],
  ],
].map(([type, process, value], at) => ({
  type,
  process,
  f: 'txn',
  value,
  time: LATE_NS + at * 1e6,
}));
const LONG = '日本語 😀 <b>'.repeat(12);

/** For each kind of page: what its badge says, and how it is made. */
const PAGES = {
  pass: ['valid', () => run('pass', '--default-faults partition,crash,skew')],
  'stale read': [
    'stale read',
    () => run('stale', '--reads stale --workload register --duration 10s --faults none'),
  ],
  'shrunk run': [
    'broken rule: one vote per term',
    () => run('vote', '--nodes 3 --mistake forgotten-vote --faults crash --duration 20s'),
  ],
  'many faults': [
    'valid',
    () => run('many', '--default-faults partition,crash,skew,pause --duration 5m --rate 10'),
  ],
  outage: ['outage', () => runMistake('outage', BACK_OFF, ';')],
  exception: [
    'uncaught exception',
    () => runMistake('throw', BACK_OFF, "throw new Error('refused');"),
  ],
  'weak run': ['inconclusive', () => run('weak', '--duration 10s --rate 1 --faults none')],
  error: [
    'error',
    () => runMistake('error', /$/, '', '--workload broadcast --duration 10s --faults none'),
  ],
  history: ['stale read', () => check('history', STALE)],
  'valid history': ['valid', () => check('valid', STALE.slice(0, 4))],
  'long names': [
    'stale read',
    () =>
      check(
        'long',
        STALE.map((event) => ({
          ...event,
          key: LONG,
          process: `${LONG}${event.process}`,
          value: event.value && `${event.value}${LONG}`,
        })),
      ),
  ],
  cycle: ['write skew (G2-item)', () => check('cycle', SKEW, '--consistency', 'serializable')],
  watch: ['missing event', checkWatch],
} as const;
type Kind = keyof typeof PAGES;

const files = new Map<Kind, string>();
let browser: Browser;

beforeAll(async () => {
  browser = await launchBrowser();
  const waiting = Object.keys(PAGES) as Kind[];
  const work = async () => {
    for (let kind = waiting.shift(); kind; kind = waiting.shift())
      files.set(kind, await PAGES[kind][1]());
  };
  await Promise.all([work(), work()]);
});

afterAll(async () => {
  await browser?.close();
  rmSync(folder, { recursive: true, force: true });
});

type Options = Parameters<typeof openPage>[2];

/** Uses a page, and then expects that it has logged and requested nothing. */
async function visit(file: string, options: Options, use: (page: Page) => Promise<void>) {
  const { page, problems } = await openPage(browser, file, { ...options, passesFiles: true });
  try {
    expect(problems).toEqual([]);
    await use(page);
    expect(problems).toEqual([]);
  } finally {
    await page.close();
  }
}

const show = (kind: Kind, use: (page: Page) => Promise<void>, options: Options = {}) =>
  visit(files.get(kind) ?? '', options, use);
const read = (page: Page, selector: string) => page.locator(selector).first().innerText();
const press = (page: Page, name: string) => page.getByRole('button', { name }).first().click();
const goToTab = (page: Page, name: string) => page.locator('.tabs a', { hasText: name }).click();
const findShownTab = (page: Page) => page.locator('.tab:visible').getAttribute('id');

/** Moves the pointer to a share of an element's width. */
async function pointAt(page: Page, selector: string, share: number): Promise<void> {
  const box = await page.locator(selector).first().boundingBox();
  const { x = 0, y = 0, width = 0, height = 0 } = box ?? {};
  await page.mouse.move(x + width * share, y + height / 2);
}

async function drag(page: Page, selector: string, from: number, to: number): Promise<void> {
  await pointAt(page, selector, from);
  await page.mouse.down();
  await pointAt(page, selector, to);
  await page.mouse.up();
}

/** The elements that scroll up and down by themselves. */
function findScrollingPanes(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('body *')]
      .filter((element) => /auto|scroll/.test(getComputedStyle(element).overflowY))
      .filter((element) => element.scrollHeight > element.clientHeight + 1)
      .map((element) => element.className),
  );
}

/** The address, once it has this text. */
async function waitForAddress(page: Page, text: string): Promise<string> {
  await page.waitForURL((url) => url.hash.includes(text));
  return new URL(page.url()).hash;
}

const measureOverflow = (page: Page) =>
  page.evaluate('document.documentElement.scrollWidth - innerWidth');

async function expectAccessible(page: Page) {
  await page.evaluate(axe.source);
  const { violations } = (await page.evaluate(
    'axe.run({ resultTypes: ["violations"] })',
  )) as axe.AxeResults;
  expect(
    violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html} ${nodes[0]?.failureSummary}`),
  ).toEqual([]);
  expect(await measureOverflow(page)).toBeLessThanOrEqual(0);
}

const WINDOWS = [
  { viewport: { width: 1280, height: 800 }, colorScheme: 'light' },
  { viewport: { width: 390, height: 800 }, colorScheme: 'dark' },
] as const;

describe.each(Object.keys(PAGES) as Kind[])('the page of: %s', (kind) => {
  // The kinds take turns, so that the gate sees both windows.
  const windows = Object.keys(PAGES).indexOf(kind) % 2 === 0 ? WINDOWS : WINDOWS.toReversed();
  test.each(repetitions(windows))(
    'is accessible, and nothing collides in any tab, at $viewport.width px',
    (options) =>
      show(
        kind,
        async (page) => {
          await expectAccessible(page);
          for (const tab of await page.locator('.tabs a').all()) {
            await tab.click();
            const name = await tab.innerText();
            expect(await findBadLabels(page), name).toEqual([]);
            expect(await findOverlaps(page), name).toEqual([]);
            expect(await findScrollingPanes(page), name).toEqual([]);
            expect(await measureOverflow(page), name).toBeLessThanOrEqual(0);
          }
          await goToTab(page, 'Events');
          await page.locator('#events .events li').last().click();
          await press(page, 'In the timeline');
          await page.keyboard.press('ArrowLeft');
          await page.keyboard.press('ArrowRight');
          expect(await read(page, '#timeline .selection')).not.toBe('');
          await press(page, 'Whole run');
          for (let zoom = 0; zoom < 3; zoom++) {
            expect(await findBadLabels(page)).toEqual([]);
            for (const key of '+++') await page.keyboard.press(key);
          }
        },
        options,
      ),
  );

  test('has its kind, a short sentence, one command and the picture on the first screen, without a script', () =>
    show(
      kind,
      async (page) => {
        expect((await read(page, '.badge')).slice(2)).toBe(PAGES[kind][0]);
        expect((await read(page, 'h1')).split(/\s+/).length).toBeLessThanOrEqual(20);
        expect(await page.locator('.brief .command').count()).toBe(1);
        const picture = page.locator('.tab:visible .picture:not(.strip)');
        const { y = 0, height = 0 } = (await picture.boundingBox()) ?? {};
        expect(height).toBeGreaterThan(50);
        // A picture with many rows goes on below.
        expect(y + Math.min(height, 300)).toBeLessThanOrEqual(800);
      },
      { javaScriptEnabled: false },
    ));
});

test('no block of a long page is printed over another, in three sizes of window', () =>
  show('outage', async (page) => {
    for (const size of [
      { width: 1280, height: 600 },
      { width: 1000, height: 800 },
      { width: 400, height: 700 },
    ]) {
      await page.setViewportSize(size);
      expect(await findOverlaps(page), `at ${size.width} px`).toEqual([]);
    }
  }));

test.each([true, false])('each tab has an address, with scripts: %s', (javaScriptEnabled) =>
  show(
    'shrunk run',
    async (page) => {
      expect(await findShownTab(page)).toBe('timeline');
      for (const tab of await page.locator('.tabs a').all()) {
        await tab.click();
        expect(`#${await findShownTab(page)}`).toBe(await tab.getAttribute('href'));
        expect(page.url()).toContain(await tab.getAttribute('href'));
        expect(await read(page, '.tab:visible')).not.toBe('');
      }
      await page.goBack();
      await page.locator('#coverage').waitFor();
    },
    { javaScriptEnabled },
  ),
);

test('all tabs are accessible', () =>
  show('exception', async (page) => {
    for (const tab of await page.locator('.tabs a').all()) {
      await tab.click();
      await expectAccessible(page);
    }
  }));

test.each([
  ['#findings', 'findings', '.finding'],
  ['#faults', 'faults', 'table'],
  ['#situations', 'coverage', '#situations'],
  ['#rules', 'coverage', '#rules'],
  ['#check', 'run', '#check'],
  ['#next', 'run', '#next'],
  ['#tab=timeline&event=fault-0', 'timeline', '.selection'],
])('the link %s lands on its content', (hash, tab, content) =>
  show(
    'shrunk run',
    async (page) => {
      expect(await findShownTab(page)).toBe(tab);
      const { y = Infinity } =
        (await page.locator(`#${tab} ${content}`).first().boundingBox()) ?? {};
      expect(y).toBeGreaterThanOrEqual(0);
      expect(y).toBeLessThan(780);
    },
    { hash },
  ),
);

test('a link to an unusual log entry lands in the logs', () =>
  show('exception', (page) => page.locator('#logs .events .selected').waitFor(), {
    hash: '#tab=logs&event=output-0&only=unusual',
  }));

test('a shrunk run says what it needs, and links to its minimal run', async () => {
  await show('shrunk run', async (page) => {
    expect(await read(page, '.needs')).toMatch(/^Needs: \d+ (of \d+ )?faults?: a crash/);
    expect(
      await page.getByRole('link', { name: 'Show the run with the fewest faults' }).count(),
    ).toBe(1);
  });
  const { page } = await openPage(browser, files.get('shrunk run') ?? '', { passesFiles: true });
  await page.getByRole('link', { name: 'Show the run with the fewest faults' }).click();
  await page.waitForURL(/shrunk/);
  expect(await read(page, '.top')).toContain('This is the run with the fewest faults');
  await page.close();
});

test('the page of a default run has at most 3 MB, and one line on its coverage', async () => {
  expect(statSync(files.get('pass') ?? '').size).toBeLessThan(3e6);
  await show('pass', async (page) => {
    expect(await findShownTab(page)).toBe('overview');
    await page.locator('.caveat a').click();
    expect(await read(page, '.tab:visible')).toMatch(
      /What was tried.*partition.*What the run reached/s,
    );
  });
});

test('dragging in the overview, or in the strip, opens that part in the timeline', () =>
  show('pass', async (page) => {
    const readSpan = async () => {
      const address = new URLSearchParams((await waitForAddress(page, 'from=')).slice(1));
      return ['from', 'to'].map((name) => Number(address.get(name)));
    };
    expect(await page.locator('.overview text').allTextContents()).toEqual(
      expect.arrayContaining(
        [/^leader/i, /^latency/i].map((pattern) => expect.stringMatching(pattern)),
      ),
    );
    await drag(page, '.overview', 0.5, 0.6);
    expect(await findShownTab(page)).toBe('timeline');
    const [from = 0, to = 0] = await readSpan();
    expect(from).toBeGreaterThan(24);
    expect(to - from).toBeCloseTo(7, -0.5);
    await drag(page, '.strip', 0.8, 0.9);
    await page.waitForURL((url) => !url.hash.includes(`from=${from}&`));
    expect((await readSpan())[0]).toBeGreaterThan(to);
  }));

test('hovering shows an operation with its states, and only a click opens the details', () =>
  show('stale read', async (page) => {
    const card = page.getByRole('tooltip');
    const picture = page.locator('.picture.timeline');
    const { width: wholePx = 0 } = (await picture.boundingBox()) ?? {};
    expect(wholePx).toBeGreaterThan(1200);
    const first = '.timeline [data-event^="answer"], .timeline [data-event^="call"]';
    await pointAt(page, first, 0.5);
    expect(await card.innerText()).toMatch(/Called at .*node n\d.*State before: .*, after: /s);
    expect(await page.locator('.side').count()).toBe(0);
    await page.mouse.down();
    await page.mouse.up();
    expect(await read(page, '.side')).toContain('Operation of process');
    expect((await picture.boundingBox())?.width).toBeLessThan(wholePx - 200);
    await page.keyboard.press('Escape');
    await page.mouse.move(5, 5);
    expect([await page.locator('.side').count(), await card.count()]).toEqual([0, 0]);
  }));

test('a click on a finding draws it, and its address does too', async () => {
  const listSteps = (page: Page) =>
    page.locator('.timeline text', { hasText: /^[①-⑨]/ }).allTextContents();
  let [hash, drawn] = ['', ['']];
  await show('stale read', async (page) => {
    const first = await listSteps(page);
    await goToTab(page, 'Findings');
    const value = / read (\w+) from/.exec(await read(page, 'li + li > a.finding'))?.[1];
    await page.locator('a.finding').nth(1).click();
    drawn = await listSteps(page);
    expect(drawn).not.toEqual(first);
    expect(drawn.at(-1)).toContain(`read → ${value} `);
    hash = await waitForAddress(page, 'finding=');
    await page.getByRole('link', { name: 'Back to the first' }).click();
    expect(await listSteps(page)).toEqual(first);
  });
  await show('stale read', async (page) => expect(await listSteps(page)).toEqual(drawn), { hash });
});

test('a finding, a search and what is unfolded survive tabs, a reload and Back', () =>
  show(
    'stale read',
    async (page) => {
      const readPicture = () => page.locator('#timeline .timeline text').allTextContents();
      const first = await readPicture();
      await goToTab(page, 'Findings');
      await page.locator('#findings summary').first().click();
      const last = page.locator('#findings details[open] a.finding').last();
      await last.focus();
      const scrollY = await page.evaluate('scrollY');
      expect(scrollY).toBeGreaterThan(0);
      await last.press('Enter');
      expect(await page.evaluate('document.activeElement.className')).toBe('picture timeline');
      expect(await page.locator('.steps:visible').count()).toBe(0);
      const other = await readPicture();
      await goToTab(page, 'Events');
      await page.getByRole('searchbox').fill('calls read');
      await goToTab(page, 'Faults');
      await page.reload();
      await page.locator('body.ready').waitFor();
      expect(await findShownTab(page)).toBe('faults');
      await page.goBack();
      expect(await page.getByRole('searchbox').inputValue()).toBe('calls read');
      await page.goBack();
      await page.locator('#timeline').waitFor();
      expect(await readPicture()).toEqual(other);
      await page.goBack();
      await page.locator('#findings details[open]').waitFor();
      expect(await page.evaluate('scrollY')).toBe(scrollY);
      await goToTab(page, 'Timeline');
      expect(await readPicture()).toEqual(first);
    },
    { viewport: { width: 1280, height: 600 } },
  ));

test('a search says how many matches other keys have', () =>
  show('stale read', async (page) => {
    await goToTab(page, 'Events');
    await page.getByRole('searchbox').fill('calls read');
    const count = async (selector: string) =>
      Number(/([\d,]+) (more )?match/.exec(await read(page, selector))?.[1]?.replace(',', ''));
    const all = (await count('#events .events h2')) + (await count('#events .stage > .note'));
    await press(page, 'Search all keys');
    expect(await count('#events .events h2')).toBe(all);
  }));

test('in a narrow window, what a tap opens comes into view', () =>
  show(
    'stale read',
    async (page) => {
      const findTop = async (selector: string) => (await page.locator(selector).boundingBox())?.y;
      await page.locator('.steps .wrong a').click();
      expect(await findTop('.picture.timeline')).toBeLessThan(200);
      await page.locator('.timeline .bar.violation').first().click({ force: true });
      expect(await findTop('.side')).toBeLessThan(400);
    },
    { viewport: { width: 400, height: 500 } },
  ));

test('in a narrow window, the keyboard shows a bar together with its details', () =>
  show(
    'stale read',
    async (page) => {
      await page.locator('.picture.timeline').focus();
      for (const selector of ['.step.selected', '.chosen']) {
        await page.keyboard.press('ArrowUp');
        const [bar, details] = await Promise.all(
          [selector, '.selection'].map((part) => page.locator(`#timeline ${part}`).boundingBox()),
        );
        expect(bar?.y).toBeGreaterThanOrEqual(0);
        expect(bar?.y).toBeLessThan((await page.locator('.side').boundingBox())?.y ?? 0);
        expect(details?.y).toBeLessThan(400);
        await page.keyboard.press('Escape');
        await press(page, 'All clients');
        await page.locator('.picture.timeline').focus();
      }
    },
    { viewport: { width: 400, height: 500 } },
  ));

test('the keyboard goes on working after a drag that ends elsewhere, and after a change of tab', () =>
  show('stale read', async (page) => {
    const pressEnterOn = (name: string) => page.getByRole('button', { name }).press('Enter');
    const findFocusedTab = () => page.evaluate(() => document.activeElement?.closest('.tab')?.id);
    await pointAt(page, '.picture.timeline', 0.5);
    await page.mouse.down();
    await page.mouse.move(300, 5);
    await page.mouse.up();
    await pressEnterOn('Whole run');
    expect(await read(page, '#timeline [aria-pressed="true"]')).toBe('Whole run');
    await page.locator('.picture.timeline').press('ArrowUp');
    await pressEnterOn('In the list');
    expect(await findFocusedTab()).toBe('events');
    await pressEnterOn('Close the details');
    expect(await findFocusedTab()).toBe('events');
  }));

test('a list that was extended has the same lines after a reload', () =>
  show('stale read', async (page) => {
    const readLines = () => page.locator('#events .events li').allTextContents();
    await goToTab(page, 'Events');
    await press(page, 'Show later ones');
    await page.locator('#events .events li').nth(60).click();
    const lines = await readLines();
    expect(lines.length).toBeGreaterThan(100);
    await page.waitForURL(({ hash }) => hash.includes('lines=') && !hash.includes('closed'));
    await page.reload();
    await page.locator('body.ready').waitFor();
    expect(await readLines()).toEqual(lines);
  }));

test('the longest time without a write is a link to that time', () =>
  show('pass', async (page) => {
    const lasted = await read(page, '.figures a');
    await page.locator('.figures a').click();
    const labels = await page.locator('#timeline .timeline text').allTextContents();
    expect(labels).toContain(`longest time without a write: ${lasted}`);
  }));

test('the keyboard selects operations, and the panel tells why each candidate fails', () =>
  show('history', async (page) => {
    await page.locator('.picture.timeline').focus();
    await page.keyboard.press('ArrowUp');
    expect(await read(page, '.selection')).toContain(
      'After ① and ②, the state is 2, in which read → 1 is impossible.',
    );
    await page.keyboard.press('ArrowUp');
    expect(await read(page, '.selection')).toContain('State before: 1, after: 2');
    await page.keyboard.press('ArrowLeft');
    await goToTab(page, 'Events');
    expect(await read(page, '.events .selected')).toMatch(
      /0\.003 s\s+process 1\s+calls write on x/,
    );
  }));

test('a click on a client selects its operation, and shows the linearization points', () =>
  show('valid history', async (page) => {
    const { x = 0, y = 0, width = 0 } = (await page.locator('[data-lane="1"]').boundingBox()) ?? {};
    await page.mouse.click(x + width * 0.9, y + 5);
    expect(await read(page, '.selection')).toMatch(/write 2.*number 2 in the order/s);
    expect((await page.locator('path.point').getAttribute('d'))?.match(/M/g)).toHaveLength(2);
  }));

test('every view follows the cursor, and a link shows the same moment', async () => {
  let [hash, shown] = ['', ''];
  await show('pass', async (page) => {
    await goToTab(page, 'Timeline');
    await pointAt(page, '.picture.timeline', 0.4);
    await page.mouse.down();
    await page.mouse.up();
    const time = await read(page, 'output');
    expect(await read(page, '.nodes h2')).toContain(time);
    expect(await page.locator('.nodes .entry.committed').count()).toBeGreaterThan(0);
    await page.locator('#timeline').getByLabel('Key', { exact: true }).selectOption({ index: 2 });
    for (let zoom = 0; zoom < 4; zoom++) await press(page, 'Zoom in');
    await drag(page, '.picture.timeline', 0.6, 0.5);
    expect(await read(page, 'output')).toBe(time);
    await page.keyboard.press('/');
    expect(await read(page, '#events .events h2')).toContain(time);
    await page.keyboard.type('VOTEREQUEST term →');
    await page.keyboard.press('Enter');
    expect(await read(page, '#events .selection')).toMatch(/"type":"(preV|v)oteRequest"/);
    hash = await waitForAddress(page, 'event=message');
    shown = await read(page, '#events .side');
  });
  expect(hash).toMatch(/from=.*to=.*key=.*search=VOTEREQUEST/);
  await show('pass', async (page) => expect(await read(page, '.side')).toBe(shown), { hash });
});

test.each([
  '#tab=timeline&at=x&from=9&to=1&event=message-999999999&key=none',
  '#tab=timeline&event=%',
  '#tab=timeline&from=0&to=1e308&at=-1e99',
  '#tab=none&finding=1e9',
])('the address %s does no harm', (hash) =>
  show('stale read', (page) => page.locator('.live .timeline svg').waitFor(), { hash }),
);

test('an outage shows the exchange that repeats, and the line that sent a message', () =>
  show('outage', async (page) => {
    expect(await read(page, '.evidence')).toMatch(/refused it [\d,]+ times/);
    expect(await page.locator('path.message.wrong').count()).toBeGreaterThan(20);
    await goToTab(page, 'Events');
    await page.getByRole('searchbox').fill('→ AppendEntriesReply');
    await page.keyboard.press('Shift+Enter');
    expect(await read(page, '.selection')).toMatch(
      /"success":false.*arrived after.*server\.ts:\d+/s,
    );
    await page.getByRole('searchbox').fill('dropped');
    await page.keyboard.press('Shift+Enter');
    expect(await read(page, '.selection')).toContain('It was dropped');
  }));

test('a reply leads to its request, and a search counts its matches', () =>
  show('outage', async (page) => {
    await goToTab(page, 'Events');
    await page.getByLabel('Events of a node').selectOption({ index: 1 });
    await page.getByRole('searchbox').fill('in_reply_to');
    expect(await read(page, '.events h2')).toMatch(/[\d,]+ matches/);
    await page.keyboard.press('Shift+Enter');
    expect(await read(page, '.events h2')).toMatch(/^Match [\d,]+ of/);
    const id = /"in_reply_to":(\d+)/.exec(await read(page, '.selection'))?.[1];
    await page.locator('.selection [data-event]').first().click();
    expect(await read(page, '.selection')).toContain(`"msg_id":${id}`);
  }));

test('an exception shows the last arrival and its line, and what the node printed is among its messages', () =>
  show('exception', async (page) => {
    expect(await read(page, '.frame .marked')).toContain("throw new Error('refused')");
    expect(await read(page, '.steps')).toContain('AppendEntriesReply');
    const node = /n\d/.exec(await read(page, '.steps .wrong'))?.[0];
    await page.locator('.steps .wrong a').click();
    await press(page, 'In the list');
    expect(await read(page, '.events')).toMatch(
      new RegExp(`→.*${node}\\s+prints: [^\\n]*refused`, 's'),
    );
    expect(await page.locator('#logs a[href^="nodes/"]').allTextContents()).toContain(
      `${node}.log`,
    );
  }));

test('a history that begins late fills its picture, and its transactions have labels', () =>
  show('cycle', async (page) => {
    await press(page, 'Whole run');
    const labels = await page.locator('.timeline text').allTextContents();
    expect(labels.join('\n')).toMatch(/① T0: read x.*② T1: read y.*5054\.00/s);
  }));

test('values stay text when the script draws them', () =>
  show('long names', async (page) => {
    await page.locator('.steps .wrong a').click();
    await press(page, 'All clients');
    expect(await read(page, '.selection')).toContain('<b>');
    expect(await page.locator('b').count()).toBe(0);
  }));

test('the round that failed is open, until the reader closes it', async () => {
  const flags = '--scenario deposed-read --reads lease --mistake long-lease --no-shrink';
  await visit(await run('rounds', flags), {}, async (page) => {
    await page.locator('.tabs a', { hasText: 'Faults' }).click();
    expect(await read(page, '.round[open] summary')).toMatch(/deposed-read: ✗ failed$/);
    await page.locator('.round[open] summary').click();
    await waitForAddress(page, 'open=');
    await page.reload();
    await page.locator('body.ready').waitFor();
    expect(await page.locator('.round[open]').count()).toBe(0);
  });
});

describe('the pages of a night', () => {
  let index = '';
  beforeAll(async () => {
    // A crash loses all data, so the night has a bug and a grid.
    const onStop: Flaws['onStop'] = ({ how, set }) => how === 'crash' && set.forget();
    const store = new VirtualStore({ flaws: { onStop }, operationMs: 600 }, true);
    const { folder: night } = await store.night('5m');
    cpSync(store.results, join(folder, 'nights'), { recursive: true });
    store.remove();
    index = join(folder, 'nights', basename(night), 'index.html');
    writeFileSync(join(folder, 'nights/all.html'), frontPage(join(folder, 'nights')));
  });
  const listVerdicts = (page: Page) =>
    page.locator('.filtered tbody tr:visible .state').allInnerTexts();

  test.each(WINDOWS)('are accessible in each tab, at $viewport.width px', async (options) => {
    for (const file of [index, join(folder, 'nights/all.html')]) {
      await visit(file, options, async (page) => {
        for (const tab of await page.locator('.tabs a').all()) {
          await tab.click();
          await expectAccessible(page);
          expect(await findOverlaps(page)).toEqual([]);
        }
      });
    }
  });

  test.each([true, false])(
    'show the tab of an address, with scripts: %s',
    async (javaScriptEnabled) => {
      const tabs = {
        '': 'summary',
        '#claims': 'summary',
        '#unchecked': 'coverage',
        '#night': 'runs',
      };
      for (const [hash, tab] of Object.entries(tabs)) {
        await visit(index, { hash, javaScriptEnabled }, async (page) => {
          expect(await findShownTab(page)).toBe(tab);
        });
      }
    },
  );

  test('filter the runs by verdict with the keyboard, also without scripts', () =>
    visit(index, { hash: '#runs', javaScriptEnabled: false }, async (page) => {
      expect(await listVerdicts(page)).toContain('self-check');
      await page.getByRole('radio', { name: 'all' }).press('ArrowRight');
      expect(new Set(await listVerdicts(page))).toEqual(new Set(['violation']));
      expect(await page.getByRole('searchbox').count()).toBe(0);
    }));

  test('filter the runs by text', () =>
    visit(index, { hash: '#runs' }, async (page) => {
      await page.getByRole('searchbox').fill('PLANTED caught');
      expect(await listVerdicts(page)).toEqual(['self-check']);
      await page.getByRole('radio', { name: 'violation' }).check();
      expect(await read(page, '.no-match')).toBe('No run matches.');
    }));

  test('lead from a step of a bug to its report, and back', async () => {
    const { page } = await openPage(browser, index, { passesFiles: true });
    await page.locator('.steps a').first().click();
    await page.getByRole('link', { name: 'Back to the night' }).click();
    await page.waitForURL(/index.html#bug-/);
    expect(await read(page, 'h1')).toMatch(/^\d new bugs?$/);
    await page.close();
  });
});
