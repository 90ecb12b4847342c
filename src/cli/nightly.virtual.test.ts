import { expect, onTestFinished, test, vi } from 'vitest';
import { VirtualStore } from '../testing/virtual/virtual-store.ts';
import { NightView, runningLines } from './nightly/night-view.ts';

test('a night is an error if the expected violation is not found', async () => {
  const claims = [{ name: 'Stale reads', expect: 'violation' }];
  const store = new VirtualStore({ keys: { claims }, operationMs: 400 });
  const { exitCode, stdout } = await store.command('nightly', '--seed', '1', '--budget', '2m');
  expect(stdout).toMatch(/^error: the expected violation of 'Stale reads' was not found in \d+ /m);
  expect(exitCode).toBe(3);
});

test('a night names the key without which it never reaches a bare majority', async () => {
  const store = new VirtualStore({ operationMs: 400 });
  const night = async () =>
    (await store.command('nightly', '--seed', '1', '--budget', '2m')).stdout;
  expect(await night()).toContain(
    "bare-majority-serves: random runs include this situation only with 'quorum: majority'",
  );
  store.change({ keys: { quorum: 'majority' } });
  expect(await night()).not.toContain('quorum');
});

test('a night shows its current run and fault', async () => {
  const shown = new Set<string>();
  const spy = vi.spyOn(NightView.prototype, 'noteRunning').mockImplementation((runs) => {
    shown.add(runningLines(runs, 80).join());
  });
  onTestFinished(() => spy.mockRestore());
  await new VirtualStore({ keys: { faults: ['pause'] }, operationMs: 400 }).night('2m');
  expect(shown).toContain('  docker seed 1: starting');
  expect(shown).toContain('');
  expect([...shown].join('\n')).toMatch(/^ {2}docker seed \d: \d+\/\d+ s faults \| paused n\d/m);
});
