import { describe, expect, test } from 'vitest';
import type { DiskProblem } from '../../../base/disk-problem.ts';
import { HarnessError } from '../../../base/errors.ts';
import { RestartError } from '../../../base/failed-restart.ts';
import { UncaughtError } from '../../../base/uncaught.ts';
import type { System } from '../../../contract/system.ts';
import { formatRunJunit } from '../../../run/findings/junit.ts';
import { planRun } from '../../../run/plan/plan.ts';
import { simulate } from '../../../run/simulate/simulate.ts';
import { VirtualTime } from '../../../runtimes/simulator/virtual-time.ts';
import { bundledSystem } from '../../../systems/index.ts';
import {
  exitWithCode,
  formatRefusalLine,
  type MachineEvents,
  type NodeMachine,
  type ProgramExit,
} from '../machine.ts';
import { ProgramCluster } from './program-cluster.ts';

/** What a program does when it is told to start for the second time, or later. */
type Script = (program: {
  readonly disk: DiskProblem;
  answer(): void;
  exit(how: ProgramExit, log?: string): void;
  later(ms: number, action: () => void): void;
}) => void;

/** One node, which keeps registers in a memory that outlives it. */
function makeMachine(clock: VirtualTime, events: MachineEvents, script: Script, hasDisk: boolean) {
  const values = new Map<unknown, unknown>();
  let isUp = false;
  let starts = 0;
  let disk = {} as DiskProblem;
  const later = (ms: number, action: () => void) => {
    const start = starts;
    clock.after(ms * 1e6, () => isUp && start === starts && action());
  };
  const exit = (how: ProgramExit, log = '') => {
    events.log(Buffer.from(log));
    isUp = false;
    events.ended(how);
  };
  const handle = (line: string) => {
    const { src, dest, body } = JSON.parse(line);
    const { type, key, value, from, to, msg_id: id } = body;
    const answer = (rest = {}) => {
      const reply = { type: `${type}_ok`, in_reply_to: id, ...rest };
      events.line(JSON.stringify({ src: dest, dest: src, body: reply }), clock.nowNs());
    };
    if (type === 'init' && starts > 1) return script({ disk, answer, exit, later });
    if (type === 'init') events.log(Buffer.from('error: of the first process\n'));
    if (type === 'cas' && values.get(key) !== from) return answer({ type: 'error', code: 22 });
    if (type === 'write' || type === 'cas') values.set(key, to ?? value);
    answer(type === 'read' ? { value: values.get(key) ?? null } : {});
  };
  const kill = async () => {
    isUp = false;
  };
  const machine: NodeMachine = {
    get isUp() {
      return isUp;
    },
    start: () => {
      isUp = true;
      starts = starts + 1;
    },
    write: (line) => later(1, () => handle(line)),
    files: ['log'],
    kill,
    close: kill,
    shutDown: async () => {
      isUp = false;
      if (starts > 1)
        events.log(
          Buffer.from('panic: close of closed channel\n\ngoroutine 1 [running]:\nmain.main()\n'),
        );
      events.stopped?.(exitWithCode(2));
      return 'exited';
    },
    pause: () => {},
    resume: () => {},
    ...(hasDisk && { setDiskProblem: (problem: DiskProblem) => (disk = problem) }),
  };
  return machine;
}

function makeCluster(script: Script, hasDisk = true): ProgramCluster {
  const clock = new VirtualTime();
  return new ProgramCluster(
    { seed: 1, nodes: [1], workload: 'register', nodesFolder: null, tellsLeader: false },
    {
      clock,
      hasVirtualTime: true,
      timeMs: () => 0,
      close: () => {},
      makeMachine: (_, __, events) => makeMachine(clock, events, script, hasDisk),
    },
  );
}

/**
 * Crashes the node, does the rest, and returns the failure of the cluster, or whether its node
 * serves.
 */
async function afterCrash(
  cluster: ProgramCluster,
  rest: () => Promise<unknown> = () => cluster.restart(1),
): Promise<Error | boolean> {
  await cluster.start();
  await cluster.crash(1);
  await rest();
  await cluster.clock.sleep(30_000);
  await cluster.heal();
  const [seen] = await cluster.observe();
  return await Promise.race([cluster.failure, seen?.status !== null]);
}

test('a shutdown may end with any code, but not with a panic', async () => {
  const cluster = makeCluster(({ answer }) => answer());
  const shutDown = async () => {
    await cluster.shutDown(1);
    await cluster.restart(1);
    await cluster.clock.sleep(30_000);
    return await Promise.race([cluster.failure, null]);
  };
  await cluster.start();
  expect(await shutDown()).toBeNull();
  expect((await shutDown())?.message).toContain('panic: close of closed channel');
});

describe('a node that is started again', () => {
  test.each<[string, Script, string]>([
    [
      'exits',
      ({ exit }) => exit(exitWithCode(2), 'opening the log\nbad checksum\n'),
      'n0 exited with code 2 while it was starting again. Its log ends with:\nopening the log\nbad checksum',
    ],
    [
      'answers first, and then exits',
      ({ answer, exit, later }) => [
        answer(),
        later(500, () => exit({ what: 'crashed', detail: 'a trap' })),
      ],
      'n0 crashed just after it had started again (0.5 s): a trap. It wrote nothing to its log.',
    ],
    [
      'hangs',
      () => {},
      'n0 did not answer init within 10 s when it was started again. It wrote nothing to its log.',
    ],
  ])('and %s is a failed restart', async (_, script, message) => {
    const failure = await afterCrash(makeCluster(script));
    expect(failure).toBeInstanceOf(RestartError);
    expect(failure).toMatchObject({ node: 1, message });
  });

  test.each<[string, Script]>([
    ['is killed by the machine', ({ exit }) => exit(exitWithCode(137))],
    ['finds the real disk full', ({ exit }) => exit(exitWithCode(1), 'No space left on device\n')],
    [
      'prints a long stack trace after it found the real disk full',
      ({ exit }) =>
        exit(exitWithCode(1), `No space left on device\n${'\tat x\n'.repeat(500)}Error: exiting\n`),
    ],
  ])('and %s is an error', async (_, script) => {
    expect(await afterCrash(makeCluster(script, false))).toBeInstanceOf(HarnessError);
  });

  test.each<[DiskProblem, Script]>([
    [
      { isFull: true },
      ({ disk, answer, exit }) => (disk.isFull ? exit(exitWithCode(1)) : answer()),
    ],
    [
      { failsNextSync: true },
      (is) => (is.disk.failsNextSync ? is.exit(exitWithCode(1)) : is.answer()),
    ],
    [{ isStalled: true }, ({ disk, answer }) => disk.isStalled || answer()],
  ])('may fail on a disk that became %o while it was down', async (problem, script) => {
    const cluster = makeCluster(script);
    const rest = () => cluster.setDiskProblem(1, problem).then(() => cluster.restart(1));
    expect(await afterCrash(cluster, rest)).toBe(true);
  });

  test('may be killed by another fault before it answers', async () => {
    const cluster = makeCluster(({ answer, later }) => later(100, answer));
    const rest = () => Promise.all([cluster.restart(1), cluster.crash(1)]);
    expect(await afterCrash(cluster, rest)).toBe(true);
  });
});

test('a program that exits without an excuse is a violation, even with code 0', async () => {
  const { sentence } = await simulateCrashes(endLater(exitWithCode(0), 'giving up\n', 2100));
  expect(sentence).toMatch(/^violation: unexpected exit: n0 exited with code 0: giving up\n/);
});

test('a program that gives up on a stalled disk starts when the stall ends', async () => {
  const cluster = makeCluster((is) =>
    is.disk.isStalled ? endLater(exitWithCode(1))(is) : is.answer(),
  );
  const isUpLater = async () => {
    await cluster.clock.sleep(10_000);
    return (await cluster.observe())[0]?.status !== null;
  };
  const rest = async () => {
    await cluster.setDiskProblem(1, { isStalled: true });
    await cluster.restart(1);
    expect(await isUpLater()).toBe(false);
    await cluster.setDiskProblem(1, {});
    expect(await isUpLater()).toBe(true);
  };
  expect(await afterCrash(cluster, rest)).toBe(true);
});

const THROWN: ProgramExit = {
  ...exitWithCode(1),
  uncaught: { reason: 'TypeError: no', stack: ['TypeError: no', '    at a.js:1:1'] },
};

function endLater(how: ProgramExit, log?: string, afterMs = 9000): Script {
  return ({ answer, exit, later }) => [answer(), later(afterMs, () => exit(how, log))];
}

describe('an uncaught exception', () => {
  test('is a failed restart just after a restart', async () => {
    expect(await afterCrash(makeCluster(endLater(THROWN, '', 100)))).toBeInstanceOf(RestartError);
  });

  test('is allowed on a disk that a fault has filled, only if it says so', async () => {
    const throwOnFullDisk = (reason: string) => {
      const thrown = { ...THROWN, uncaught: { reason, stack: [reason] } };
      const cluster = makeCluster((is) => (is.disk.isFull ? endLater(thrown)(is) : is.answer()));
      const rest = () => cluster.setDiskProblem(1, { isFull: true }).then(() => cluster.restart(1));
      return afterCrash(cluster, rest);
    };
    expect(await throwOnFullDisk('Error: ENOSPC: no space left on device')).toBe(true);
    expect(await throwOnFullDisk('TypeError: no')).toMatchObject({ name: 'UncaughtError' });
  });

  test('is an error after the real disk was full', async () => {
    const cluster = makeCluster(endLater(THROWN, 'ENOSPC\n'), false);
    expect(await afterCrash(cluster)).toBeInstanceOf(HarnessError);
  });

  test('in WebAssembly has the message of the panic and the stack of the trap', async () => {
    const uncaught = { reason: 'a trap', stack: ['    at vote'] };
    const trap = { what: 'crashed', code: 134, uncaught };
    const panic = "thread 'main' panicked at a.rs:1:1:\nno leader\n";
    const failure = await afterCrash(makeCluster(endLater(trap, panic)));
    expect(failure).toBeInstanceOf(UncaughtError);
    expect(failure).toHaveProperty(
      'message',
      `n0 ended with panic: no leader\n${panic}    at vote`,
    );
    const starved = makeCluster(endLater(trap, 'memory allocation of 8 bytes failed\n'));
    expect(await afterCrash(starved)).toBeInstanceOf(HarnessError);
  });

  test('makes the run a violation of its own kind', async () => {
    const verdict = await simulateCrashes(endLater(THROWN, '', 2100));
    expect(verdict.sentence).toBe(
      'violation: uncaught exception: n0 ended with TypeError: no\n    at a.js:1:1',
    );
    expect(verdict.findings).toEqual([{ kind: 'uncaught exception', key: 'uncaught exception' }]);
    expect(formatRunJunit(verdict)).toMatch(/<failure.*at a\.js:1:1/s);
  });
});

test('the verdict names what the simulator refused to a node', async () => {
  const verdict = await simulateCrashes(endLater(THROWN, `${formatRefusalLine('fetch')}\n`, 2100));
  expect(verdict.refusals).toEqual(['fetch']);
});

function simulateCrashes(script: Script) {
  const { checkTraces, ...store } = bundledSystem('sim');
  const system: System = {
    ...store,
    nodeCount: 1,
    nodeNames: ['n0'],
    evidence: new Set(),
    workloads: ['register'],
    makeClusterInMemory: () => ({
      cluster: makeCluster(script),
      checkTraces: () => ({ events: 0, unread: [], diskFailures: [], starts: {}, findings: [] }),
    }),
  };
  const plan = planRun({ seed: 1, system, faults: ['crash'], durationMs: 10_000, rate: 20 });
  return simulate(plan);
}

test('a failed restart makes the run a violation of its own kind', async () => {
  const verdict = await simulateCrashes(({ exit }) => exit(exitWithCode(2), 'bad checksum\n'));
  expect(verdict.sentence).toBe(
    'violation: failed restart: after fault f1 (crash), n0 exited with code 2 while it was starting again. ' +
      'Its log ends with:\nbad checksum',
  );
  expect(verdict.check?.verdict).toBe('valid');
  expect(formatRunJunit(verdict)).toContain('name="recovers from faults"');
});
