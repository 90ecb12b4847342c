import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { type Browser, type BrowserContextOptions, chromium, type Page } from 'playwright-core';
import { skipsLoudly } from '../../base/testing/skip.ts';

/** The first has no windows, and opens a page much faster. */
const NAMES = ['chromium-headless-shell', 'chromium', 'chromium-browser', 'google-chrome'];
const ON_MACOS = ['Chromium', 'Google Chrome'].map(
  (name) => `/Applications/${name}.app/Contents/MacOS/${name}`,
);
const NO_BROWSER =
  'no browser was found: install Chromium or Chrome, or set SPLITBRAIN_BROWSER to its path';

function findBrowser(): string | undefined {
  const { SPLITBRAIN_BROWSER: chosen, PATH = '' } = process.env;
  const paths = NAMES.flatMap((name) => PATH.split(delimiter).map((folder) => join(folder, name)));
  return chosen || [...paths, ...ON_MACOS].find((path) => existsSync(path));
}

/**
 * Whether to skip tests that need a browser. With `SPLITBRAIN_REQUIRE_BROWSER`, they fail instead.
 */
export function skipsBrowser(what: string): boolean {
  if (process.env.SPLITBRAIN_REQUIRE_BROWSER) return false;
  return skipsLoudly(what, findBrowser() === undefined && NO_BROWSER);
}

/**
 * Starts the Chromium of this machine, which cannot look up any name.
 *
 * @throws Error if there is none
 */
export async function launchBrowser(): Promise<Browser> {
  const executablePath = findBrowser();
  if (executablePath === undefined) throw new Error(NO_BROWSER);
  const args = ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'];
  return await chromium.launch({ executablePath, args, timeout: 0 });
}

/** A page in a browser, and the errors and requests that it should not have caused. */
export interface OpenPage {
  readonly page: Page;
  readonly problems: readonly string[];
}

/** How to open a page. */
interface PageOptions extends BrowserContextOptions {
  readonly hash?: string;
  /**
   * Whether this process reads files for the browser. That is slower, but Ubuntu's Chromium is a
   * snap, and cannot see our temporary folder.
   */
  readonly passesFiles?: boolean;
}

/** Opens a file in a window of its own, and waits until the script of a report has started. */
export async function openPage(
  browser: Browser,
  file: string,
  { hash = '', passesFiles = false, ...options }: PageOptions = {},
): Promise<OpenPage> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, ...options });
  // The test's own time limit is enough, and a busy machine is no failure.
  page.setDefaultTimeout(0);
  const problems: string[] = [];
  const url = pathToFileURL(file).href;
  const failure = new Promise((resolve) => page.once('pageerror', resolve));
  page.on('console', (message) => problems.push(message.text()));
  page.on('pageerror', (error) => problems.push(String(error.stack)));
  page.on('request', (request) => {
    if (!request.url().startsWith(url)) problems.push(`requested ${request.url()}`);
  });
  if (passesFiles) {
    await page.route(/^file:/, (route, request) =>
      route.fulfill({ path: fileURLToPath(request.url()) }),
    );
  }
  await page.goto(url + hash);
  if (options.javaScriptEnabled !== false && (await page.locator('.tabbed').count()) > 0) {
    await Promise.race([page.locator('body.ready').waitFor(), failure]);
  }
  return { page, problems };
}

/**
 * The labels of the pictures that overlap each other or leave their picture, as the browser sets
 * them.
 */
export function findBadLabels(page: Page): Promise<string[]> {
  return page.evaluate(() =>
    [...document.querySelectorAll('.shown .live svg')].flatMap((picture) => {
      const frame = picture.getBoundingClientRect();
      const labels = [...picture.querySelectorAll('text')].map((label) => {
        const { left, right, top, bottom } = label.getBoundingClientRect();
        // The box of a line is higher than its letters.
        return { text: label.textContent, left, right, top: top + 1, bottom: bottom - 1 };
      });
      return labels.flatMap((a, at) => [
        ...(a.left < frame.left || a.right > frame.right ? [`cut off: ${a.text}`] : []),
        ...labels
          .slice(at + 1)
          .filter(
            (b) => a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom,
          )
          .map((b) => `${a.text} overlaps ${b.text}`),
      ]);
    }),
  );
}

/** The blocks of a page that are printed over each other. */
export function findOverlaps(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const blocks = [
      ...document.querySelectorAll(
        '.headline, .steps > li, .evidence > *, .next > *, .tabs, .cycle, .toolbar, .stage, .side, section',
      ),
    ];
    const name = (block: Element) => block.id || block.className || block.tagName;
    const overlap = (a: DOMRect, b: DOMRect) =>
      Math.min(a.right, b.right) - Math.max(a.left, b.left) > 1 &&
      Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 1;
    return blocks.flatMap((a, at) =>
      blocks
        .slice(at + 1)
        .filter(
          (b) => !a.contains(b) && overlap(a.getBoundingClientRect(), b.getBoundingClientRect()),
        )
        .map((b) => `${name(a)} overlaps ${name(b)}`),
    );
  });
}
