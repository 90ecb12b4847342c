import { describe, expect, test } from 'vitest';
import type { ContainerState } from './engine/containers.ts';
import type { Exit } from './node-processes.ts';
import { Restarts } from './restarts.ts';

/** What one start of the node `a` leads to. Times are in ms since that start. */
interface Start extends Partial<Exit> {
  readonly servesAt?: number;
  /** Whether it only opens its port. */
  readonly isSilent?: boolean;
  readonly exitsAt?: number;
}

/** Time passes only in `sleep`, of which there is one at a time. */
function makeClock() {
  let nowNs = 0;
  const events: { readonly atNs: number; readonly action: () => void }[] = [];
  return {
    nowNs: () => nowNs,
    after: (delayNs: number, action: () => void) => events.push({ atNs: nowNs + delayNs, action }),
    sleep: async (ms: number) => {
      const endNs = nowNs + ms * 1e6;
      for (let [next] = events; next !== undefined && next.atNs <= endNs; [next] = events) {
        nowNs = next.atNs;
        events.shift()?.action();
      }
      nowNs = endNs;
    },
  };
}

/**
 * Restarts `a` after a crash, and heals all faults 30 s later.
 *
 * @param starts the last one is repeated
 * @returns the first failure, or the state of `a`
 */
async function outcomeOf(
  starts: readonly Start[],
  {
    isCutOff = false,
    hasPolicy = false,
    restartMs = undefined as number | undefined,
    log = 'bad epoch',
  } = {},
): Promise<string> {
  const clock = makeClock();
  const failures: Error[] = [];
  let state = 'down' as ContainerState;
  let isServing = false;
  let count = 0;
  let isHealed = false;
  const start = async (node: number) => {
    const { servesAt, exitsAt, ...exit } = starts[count++] ?? starts.at(-1) ?? {};
    state = 'running';
    if (servesAt !== undefined) clock.after(servesAt * 1e6, () => (isServing = true));
    if (exitsAt === undefined) return;
    clock.after(exitsAt * 1e6, () => {
      state = 'down';
      isServing = false;
      void restarts.onExit({ node, exitCode: 1, isOutOfMemory: false, ...exit });
    });
  };
  const restarts: Restarts = new Restarts({
    clock,
    restartMs,
    firstStartMs: 5000,
    restarting: new Set(hasPolicy ? ['a'] : []),
    services: new Map([1, 2].map((node) => [node, node === 1 ? 'a' : 'b'])),
    processes: { start, state: (node) => (node === 1 ? state : 'running') },
    ask: async () => ({ isServing, isAnswering: isServing && !starts[count - 1]?.isSilent }),
    hasExcuse: () => isCutOff && !isHealed,
    inspect: () => ({ name: 'a', port: 80, ports: { open: [], local: [] } }),
    readLog: async () => log.split('\n'),
    fail: (error) => failures.push(error),
  });
  await restarts.restart(1, false);
  await clock.sleep(30_000);
  isHealed = true;
  await restarts.restart(1, true);
  await restarts.waitForAll({ stopped: false });
  return failures[0] === undefined ? state : String(failures[0]);
}

describe('a container that is started again', () => {
  test.each<[Start, string]>([
    [{ exitsAt: 3000 }, 'exited with code 1 while it was starting again'],
    [{ exitsAt: 20_000 }, 'exited with code 1 while it was starting again'],
    [{ servesAt: 0, exitsAt: 1040 }, 'exited with code 1 just after it had started again (1.0 s)'],
    [
      { servesAt: 0, isSilent: true, exitsAt: 5000 },
      'exited with code 1 while it was starting again',
    ],
    [{}, 'did not open its port for 60 s after all faults had healed'],
  ])('and does %o is a failed restart, with the end of its log', async (start, what) => {
    expect(await outcomeOf([start])).toBe(
      `RestartError: a ${what}. The end of its log:\nbad epoch`,
    );
  });

  test.each<Start>([
    { servesAt: 100, exitsAt: 9000 },
    { exitsAt: 100, isOutOfMemory: true },
    { exitsAt: 100, exitCode: 137 },
  ])('and does %o is an error', async (start) => {
    expect(await outcomeOf([start])).toMatch(/^HarnessError: a /);
  });

  test.each<Start>([{ exitsAt: 100 }, {}])(
    'and does %o on a full disk is an error',
    async (start) => {
      expect(await outcomeOf([start], { log: 'ENOSPC' })).toMatch(/^HarnessError: a .*ENOSPC$/s);
    },
  );

  test('and panics much later is to blame, unless the machine is', async () => {
    const log = 'panic: no leader\n\ngoroutine 1 [running]:\nmain.main()\n\tmain.go:3';
    const late = { servesAt: 100, exitsAt: 9000, exitCode: 2 };
    expect(await outcomeOf([late], { log })).toBe(`UncaughtError: a ended with ${log}`);
    expect(await outcomeOf([{ ...late, isOutOfMemory: true }], { log })).toMatch(/^HarnessError/);
    expect(await outcomeOf([late], { log: `ENOSPC\n${log}` })).toMatch(/^HarnessError/);
  });

  test('may be slow', async () => {
    expect(await outcomeOf([{ servesAt: 70_000 }])).toBe('running');
  });

  test('may be as slow as timeouts.restart allows', async () => {
    expect(await outcomeOf([{ servesAt: 200_000 }], { restartMs: 100_000 })).toBe('running');
    expect(await outcomeOf([{ servesAt: 200_000 }], { restartMs: 10_000 })).toContain(
      "raise 'timeouts.restart' in splitbrain.yaml",
    );
  });

  test('may exit while it is cut off, but not after all faults have healed', async () => {
    const isCutOff = true;
    expect(await outcomeOf([{ exitsAt: 100 }, { servesAt: 100 }], { isCutOff })).toBe('running');
    expect(await outcomeOf([{ exitsAt: 100 }], { isCutOff })).toMatch(/^RestartError: a exited/);
  });

  test('is started again and again if it has a restart policy, but not for ever', async () => {
    const hasPolicy = true;
    const exits = { exitsAt: 100 };
    expect(await outcomeOf([exits, exits, exits, { servesAt: 1 }], { hasPolicy })).toBe('running');
    expect(await outcomeOf([exits], { hasPolicy })).toMatch(/^RestartError: a kept exiting with/);
  });
});
