import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { ContainerEvent } from './engine/events.ts';
import type { ClusterLayout } from './layout.ts';
import { NodeProcesses } from './node-processes.ts';
import { Restarts, type RestartsOptions } from './restarts.ts';

beforeEach(() => void vi.useFakeTimers({ now: 0 }));
afterEach(() => void vi.useRealTimers());

const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
const CUT = [{ from: 1, to: 2, carries: 'both' }] as const;

/** What one restart of a node leads to. Times are in ms since that start. */
interface Start {
  readonly servesAt?: number;
  /** Whether it only opens its port. */
  readonly isSilent?: boolean;
  readonly exitsAt?: number;
  readonly code?: number;
}

type Options = Partial<RestartsOptions> & { readonly log?: string; readonly lagMs?: number };

/**
 * The running nodes `a` and `b` on a made-up engine.
 *
 * @param starts the last one is repeated
 */
function makeCluster(
  starts: readonly Start[],
  { log = 'bad epoch', lagMs = 0, ...options }: Options = {},
) {
  const clock = {
    nowNs: () => Date.now() * 1e6,
    sleep: (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms)),
  };
  const services = new Map([1, 2].map((node) => [node, node === 1 ? 'a' : 'b']));
  const layout: Partial<ClusterLayout> = { project: 'p', nodes: [1, 2], services };
  const report = (node: number, kind: ContainerEvent['kind'], exitCode = 1) =>
    processes.handle({ kind, container: `p-n${node}`, exitCode, timeMs: Date.now() });
  const getStart = (node: number) => starts[processes.starts(node) - 2] ?? starts.at(-1) ?? {};
  const control = async (node: number, command: string) => {
    if (command !== 'start') return report(node, 'die', 137);
    report(node, 'start');
    const { exitsAt, code } = getStart(node);
    if (exitsAt !== undefined) setTimeout(() => report(node, 'die', code), exitsAt);
  };
  const states = async () => new Map([[1, 'down' as const]]);
  const processes: NodeProcesses = new NodeProcesses(
    layout as ClusterLayout,
    { control, states },
    clock,
  );
  for (const node of services.keys()) report(node, 'start');
  const failures: Error[] = [];
  const restarts = new Restarts({
    clock,
    services,
    processes,
    firstStartMs: 5000,
    restarting: new Set(),
    containers: {
      readLog: async () => log.split('\n'),
      readExitMs: async () => Date.now() - lagMs,
    },
    ask: async (node) => {
      const { servesAt = Infinity, isSilent } = getStart(node);
      const { isOver, startNs } = processes.get(node).life;
      const isServing = !isOver && clock.nowNs() >= startNs + servesAt * 1e6;
      return { isServing, isAnswering: isServing && !isSilent };
    },
    hasFailedSync: async () => false,
    inspect: () => ({ name: 'a', port: 80, ports: { open: [], local: [] } }),
    fail: (error) => failures.push(error),
    ...options,
  });
  /** The first failure after so much time, or else the state of `a`. */
  const lookAfter = async (ms: number) => {
    await pass(ms);
    return String(failures[0] ?? processes.state(1));
  };
  const heal = () => {
    processes.hindrances.joinAll();
    void restarts.restartAll().then(() => restarts.waitForAll({ stopped: false }));
    return lookAfter(200_000);
  };
  return { processes, hindrances: processes.hindrances, restarts, report, lookAfter, heal };
}

/** Restarts `a` after a crash, and heals all faults 30 s later. */
async function crashAndHeal(starts: readonly Start[], options: Options = {}, isCutOff = false) {
  const { processes, hindrances, restarts, heal } = makeCluster(starts, options);
  if (isCutOff) hindrances.cut(CUT, 'block');
  await processes.stop(1, 'crash');
  void restarts.restart(1);
  await pass(30_000);
  return await heal();
}

describe('a container that is started again', () => {
  const STARTING = 'exited with code 1 while it was starting again: bad epoch';
  test.each<[Start, string]>([
    [{ exitsAt: 3000 }, STARTING],
    [{ exitsAt: 20_000 }, STARTING],
    [{ servesAt: 0, isSilent: true, exitsAt: 5000 }, STARTING],
    [
      { servesAt: 0, exitsAt: 1040 },
      'exited with code 1 just after it had started again (1.0 s): bad epoch',
    ],
    [{}, 'did not open its port for 60 s after all faults had healed'],
  ])('and does %o is a failed restart, with the end of its log', async (start, what) => {
    expect(await crashAndHeal([start])).toBe(
      `RestartError: a ${what}\nThe end of its log:\nbad epoch`,
    );
  });

  test.each<Start>([{ exitsAt: 100 }, {}])(
    'and does %o on a full disk is an error',
    async (start) => {
      expect(await crashAndHeal([start], { log: 'ENOSPC' })).toMatch(/^HarnessError: a .*ENOSPC$/s);
    },
  );

  test('and ends much later is to blame, unless the machine is', async () => {
    const log = 'panic: no leader\n\ngoroutine 1 [running]:\nmain.main()\n\tmain.go:3';
    const late = { servesAt: 100, exitsAt: 9000, code: 2 };
    expect(await crashAndHeal([late], { log })).toBe(`UncaughtError: a ended with ${log}`);
    expect(await crashAndHeal([late])).toMatch(/^ExitError: a exited with code 2: bad epoch\n/);
    expect(await crashAndHeal([{ ...late, code: 137 }], { log })).toMatch(/^HarnessError/);
  });

  test('may be as slow as timeouts.restart allows', async () => {
    expect(await crashAndHeal([{ servesAt: 70_000 }])).toBe('running');
    expect(await crashAndHeal([{ servesAt: 120_000 }], { restartMs: 100_000 })).toBe('running');
    expect(await crashAndHeal([{ servesAt: 120_000 }], { restartMs: 10_000 })).toContain(
      "raise 'timeouts.restart' in splitbrain.yaml",
    );
  });

  test('may exit while it is cut off, but not after all faults have healed', async () => {
    expect(await crashAndHeal([{ exitsAt: 100 }, { servesAt: 100 }], {}, true)).toBe('running');
    expect(await crashAndHeal([{ exitsAt: 100 }], {}, true)).toMatch(/^RestartError: a exited/);
  });

  test.each<Options>([{ restarting: new Set('a') }, { allowedExits: ['epoch'] }])(
    'is started again and again with %o, but not for ever',
    async (options) => {
      const exits = { exitsAt: 100 };
      expect(await crashAndHeal([exits, exits, exits, { servesAt: 1 }], options)).toBe('running');
      expect(await crashAndHeal([exits], options)).toMatch(/^RestartError: a kept exiting with/);
    },
  );
});

describe('a container that exits', () => {
  const SERVES = [{ servesAt: 100 }];

  test('while its disk stalls starts when the stall ends', async () => {
    const { hindrances, report, lookAfter } = makeCluster(SERVES);
    hindrances.begin(1, 'stalled disk');
    report(1, 'die');
    expect(await lookAfter(5000)).toBe('down');
    hindrances.end(1, 'stalled disk');
    expect(await lookAfter(100)).toBe('running');
  });

  test('while its peer is down starts with that peer', async () => {
    const { processes, restarts, report, lookAfter } = makeCluster(SERVES);
    await processes.stop(2, 'crash');
    report(1, 'die');
    expect(await lookAfter(5000)).toBe('down');
    void restarts.restart(2);
    expect(await lookAfter(100)).toBe('running');
  });

  test('stays down while a later fault wants that', async () => {
    const { processes, report, lookAfter } = makeCluster(SERVES, { allowedExits: ['epoch'] });
    report(1, 'die');
    await processes.stop(1, 'crash');
    expect(await lookAfter(5000)).toBe('down');
  });

  test.each([
    [6000, /^running/],
    [0, /^ExitError/],
  ])('is judged by the time of its exit, which is reported %i ms late', async (lagMs, outcome) => {
    const { hindrances, report, lookAfter } = makeCluster(SERVES, { lagMs });
    hindrances.cut(CUT, 'block');
    await pass(3000);
    hindrances.join(CUT, 'block');
    await pass(5000);
    report(1, 'die');
    expect(await lookAfter(1000)).toMatch(outcome);
  });

  test('without an excuse never runs again, so its files stay as they are', async () => {
    const { processes, report, heal } = makeCluster(SERVES);
    report(1, 'die', 0);
    expect(await heal()).toMatch(/^ExitError: a exited with code 0/);
    expect(processes.starts(1)).toBe(1);
  });

  test('is judged even if the engine reports it after the end of the run', async () => {
    const { processes, report, lookAfter } = makeCluster(SERVES);
    void processes.close();
    await pass(500);
    report(1, 'die', 139);
    expect(await lookAfter(10)).toMatch(/^ExitError: a died of SIGSEGV\n/);
  });

  test('cannot go on excusing a peer that does the same', async () => {
    const { processes, heal } = makeCluster([{ servesAt: 100, exitsAt: 1000 }]);
    await Promise.all([1, 2].map((node) => processes.stop(node, 'crash')));
    expect(await heal()).toMatch(/^RestartError/);
  });
});
