import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import type { BugRow } from '../../report/night/night-page-data.ts';
import { launchBrowser, skipsBrowser } from '../../report/testing/browser.ts';
import type { Flaws } from '../../testing/virtual/flaws.ts';
import { VirtualStore } from '../../testing/virtual/virtual-store.ts';
import { serveResults } from './page-server.ts';

test.skipIf(skipsBrowser('a bug in the pages of serve'))(
  'a reader follows a bug from its red night to its verified fix',
  async () => {
    const onStop: Flaws['onStop'] = ({ how, set }) => how === 'crash' && set.forget();
    const claims = [
      {
        name: 'It works',
        set: { release: '2' },
        faults: ['crash'],
        evidence: { operations: 100, time: '20s', faults: { crash: 1 } },
      },
    ];
    const store = new VirtualStore({ flaws: { onStop }, keys: { claims }, operationMs: 600 });
    const server = await serveResults(store.results, 0);
    const browser = await launchBrowser();
    onTestFinished(async () => {
      await browser.close();
      server.close();
    });
    const page = await browser.newPage();
    page.setDefaultTimeout(0);
    const errors: unknown[] = [];
    page.on('pageerror', (error) => errors.push(error));
    const read = (selector: string) => page.locator(selector).first().innerText();
    const follow = async (name: string | RegExp, url: RegExp) => {
      await page.getByRole('link', { name }).first().click();
      await page.waitForURL(url);
      await page.locator('body.ready').waitFor();
    };
    const readBug = async () => {
      await page.goto(server.url);
      return await read('[aria-label^="Bugs of"] tbody tr');
    };
    const listRuns = () => page.locator('.filtered tbody tr:visible').allInnerTexts();

    const red = await store.night('6m');
    expect(await readBug()).toMatch(/^new\s+lost-write\s+A .*, after a crash/);
    await page.locator('.tabs a', { hasText: 'Runs' }).click();
    await page.getByRole('searchbox').fill('lost-write');
    expect((await listRuns()).length).toBeGreaterThan(0);
    await page.goto(`${server.url}${basename(red.folder)}/`);
    expect(await read('h1')).toBe('1 new bug');
    await readBug();
    await follow('lost-write', /index\.html#bug-lost-write$/);
    expect(await read('#bug-lost-write')).toContain("'It works', with release=2");
    await page.locator('#bug-lost-write summary').click();
    await page.locator('.tabs a', { hasText: 'Runs' }).click();
    await page.getByRole('searchbox').fill('lost-write');
    await page.getByRole('radio', { name: 'violation' }).check();
    const runs = await listRuns();
    expect(runs.length).toBeGreaterThan(0);
    await page.locator('.filtered tbody tr:visible a').first().click();
    await page.locator('body.ready .night').waitFor();
    await page.locator('.tabs a', { hasText: 'Faults' }).click();
    await follow('Back to the night', /index\.html#/);
    expect(await listRuns()).toEqual(runs);
    await page.reload();
    await page.locator('body.ready').waitFor();
    expect(await page.getByRole('searchbox').inputValue()).toBe('lost-write');
    expect(await listRuns()).toEqual(runs);
    expect(await page.locator('#bug-lost-write details[open]').count()).toBe(1);

    store.change({ build: 'second', flaws: {} });
    expect((await store.command('repeat', 'lost-write')).exitCode).toBe(0);
    const { bugs } = await store.ask<{ bugs: BugRow[] }>('bugs');
    expect(bugs.map(({ state }) => state)).toEqual(['fixed']);
    expect(await readBug()).toMatch(/^fixed\s+lost-write/);

    const green = await store.night('4m');
    await page.goto(server.url);
    expect(await read('h1')).toBe('Passed');
    await follow(/^Open the night/, /index\.html$/);
    await follow('Report', new RegExp(`${basename(red.folder)}/.*report.html`));
    await page.locator('.tabs a', { hasText: 'Faults' }).click();
    await page.reload();
    await page.locator('body.ready').waitFor();
    await follow('Back to the night', /index\.html#/);
    expect(page.url()).toContain(basename(green.folder));
    await follow('Previous night', new RegExp(red.folder.slice(-15)));
    await follow('Next night', new RegExp(green.folder.slice(-15)));

    rmSync(red.folder, { recursive: true });
    await follow('Previous night', new RegExp(red.folder.slice(-15)));
    expect(await read('h1')).toBe('This page is gone');
    const record = join(green.folder, 'night.json');
    writeFileSync(record, readFileSync(record, 'utf8').slice(0, 700));
    await follow('Show all nights and runs', /\/$/);
    expect(await read('.brief')).toMatch(/inconclusive\s+The latest night did not finish/);
    expect(errors).toEqual([]);
  },
);
