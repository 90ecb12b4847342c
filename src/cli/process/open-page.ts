import { once } from 'node:events';
import { resolve } from 'node:path';
import { messageOf } from '../../base/errors.ts';
import { within } from '../../base/within.ts';
import { tell } from '../terminal/print.ts';

/**
 * An opener that finds no browser ends at once. One that has found it may live as long as the
 * browser.
 */
const OPENER_WAIT_MS = 1000;

/**
 * Shows a file or an address in the user's browser. A failure is only a message: it never throws.
 */
export async function openPage(page: string | URL): Promise<void> {
  try {
    const { default: open } = await import('open');
    const opener = await open(page instanceof URL ? page.href : resolve(page));
    if (opener.exitCode === null)
      await within(once(opener, 'exit'), OPENER_WAIT_MS).catch(() => {});
    if (opener.exitCode) throw new Error(`the opener exited with code ${opener.exitCode}`);
  } catch (error) {
    tell(`Could not start a browser: ${messageOf(error)}. Open the report yourself.`);
  }
}
