/**
 * Small experiments with the images, rights and commands of a run. Each resolves with what it saw,
 * or rejects with why that does not work. Their containers remove themselves, even if splitbrain is
 * killed.
 */

import { randomUUID } from 'node:crypto';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { quote } from 'shlex';
import { HarnessError, NoAnswerError, UsageError } from '../../../base/errors.ts';
import { REAL_MACHINE } from '../../../base/machine.ts';
import { poll } from '../../../base/waits.ts';
import { RemoteShell } from '../../remote/shell.ts';
import { CLOCK_FOLDER, skewVariables } from '../clocks.ts';
import { DISK_RIGHTS, Disks, explainDiskFailure } from '../disks.ts';
import { docker, tryDocker } from '../engine/docker-cli.ts';
import type { ImageWaiting } from '../engine/images.ts';
import { labelTrial } from '../engine/names.ts';
import { LISTEN, Listener, RELAY } from '../listener.ts';
import { runIn } from '../network/holders.ts';
import { initialRules } from '../network/rules.ts';
import { explainRules, PUBLISH_TIMEOUT_MS } from '../network/start-network.ts';
import { ensureOwnImage } from '../project/images.ts';

const DAY_S = 86_400;
const ROUTE = { name: 'trial', from: 'control', to: 1, port: 7000, proxyPort: 7001 } as const;
/** An address that is reserved for examples. It appears only in rules. */
const PEER = { node: 2, address: '192.0.2.2', knownAddress: '192.0.2.2' };
const GREETING = 'splitbrain';
const SERVER = `net.createServer((to) => to.on('error', () => {}).end('${GREETING}')).listen(${ROUTE.port})`;

/**
 * Reaches a server in a container as clients do: through a published port and a node's firewall.
 */
export async function tryNetwork(waiting: ImageWaiting): Promise<string> {
  const image = await ensureOwnImage('network', waiting);
  const rights = ['--cap-drop', 'ALL', '--cap-add', 'NET_ADMIN'];
  const options = [...rights, '--publish', `127.0.0.1::${ROUTE.proxyPort}`, image];
  await withContainer(options, async (name, shell) => {
    await shell.run(`node --eval ${quote(SERVER)} >/dev/null 2>&1 &`);
    const rules = initialRules([PEER], [ROUTE]);
    await explainRules([runIn(name, `nft --file - <<'END'\n${rules}\nEND`)]);
    const published = await docker(['port', name, `${ROUTE.proxyPort}`]);
    await waitForGreeting(Number(published.split(':').at(-1)));
  });
  return 'firewall rules and published ports work';
}

async function waitForGreeting(port: number): Promise<void> {
  let isListening = false;
  const isGreeted = async () => {
    const socket = connect(port, '127.0.0.1', () => {
      isListening = true;
    });
    socket.setTimeout(PUBLISH_TIMEOUT_MS, () => socket.destroy());
    return (await text(socket).catch(() => '')) === GREETING;
  };
  if (await poll(isGreeted, { time: REAL_MACHINE, limitMs: PUBLISH_TIMEOUT_MS })) return;
  if (isListening) throw new NoAnswerError('a server in a container did not answer in time');
  throw new HarnessError(
    'a published port does not answer on 127.0.0.1. Use an engine on this machine, not a remote one',
  );
}

/** Docker pauses a container through its cgroup, so the engine's own answer is enough. */
export async function tryPause(): Promise<string> {
  if ((await docker(['info', '--format', '{{.CgroupDriver}}'])).trim() !== 'none')
    return 'containers can be paused';
  throw new UsageError(
    'this Docker engine cannot pause containers. A rootless engine needs cgroup v2 and systemd for that',
  );
}

/** Sets the clock of a program one day ahead. */
export async function tryClocks(waiting: ImageWaiting): Promise<string> {
  const image = await ensureOwnImage('clock', waiting);
  const skew = Object.entries(skewVariables({ offsetMs: DAY_S * 1000 })).map((entry) =>
    entry.join('='),
  );
  const script = `date +%s; export LD_PRELOAD=${CLOCK_FOLDER}/clock.so; ${skew.join(' ')} /bin/true; date +%s`;
  const [trueS, skewedS] = (await runScript([image], script)).split('\n');
  if (Number(skewedS) - Number(trueS) >= DAY_S) return "a container's clock can be set";
  throw new HarnessError('a program in a container ignored its skewed clock');
}

/** Lets a listener answer the sync of a program that runs without any capability. */
export async function tryCrashPoints(waiting: ImageWaiting): Promise<string> {
  const image = await ensureOwnImage('clock', waiting);
  const rights = ['--cap-drop', 'ALL', '--cap-add', 'SYS_PTRACE'];
  await withContainer(['--network', 'none', ...rights, image], async (name, shell) => {
    const relay = ['docker', 'exec', '--interactive', name, RELAY] as const;
    const listener = new Listener('this check', relay, () => {});
    try {
      await listener.update();
      await shell.run(`${LISTEN} sync /etc`);
      await listener.update();
      if (listener.obstacle !== null) throw new HarnessError(listener.obstacle);
    } finally {
      listener.close();
    }
  });
  return "a listener can see a container's syncs";
}

/** Cuts the power of a volume, and reads a synced file from it again. */
export async function tryPowerCut(waiting: ImageWaiting): Promise<string> {
  const image = await ensureOwnImage('disk', waiting);
  await withContainer([...DISK_RIGHTS, image], async (name) => {
    const disks = await Disks.createIn(name, [{ node: 1, volume: 'data' }]);
    try {
      const { driver_opts: options = {} } = disks.volumes.get('data') ?? {};
      const fields = Object.entries(options).map((entry) => `volume-opt=${entry.join('=')}`);
      const mount = ['--mount', ['type=volume', 'target=/data', ...fields].join(), image];
      await runScript(mount, 'cd /data; echo synced >a; sync -f a');
      await disks.cutPower(1);
      if ((await runScript(mount, 'cat /data/a')) !== 'synced') {
        throw new HarnessError('a synced file was lost');
      }
    } finally {
      disks.close();
    }
  }).catch((error) => {
    throw new HarnessError(explainDiskFailure(error), { cause: error });
  });
  return 'a power cut can be simulated on a volume';
}

/** @param options those of `docker run`, and then the image */
function runScript(options: readonly string[], script: string): Promise<string> {
  return docker([
    'run',
    '--rm',
    '--network',
    'none',
    ...labelTrial(),
    ...options,
    'sh',
    '-ec',
    script,
  ]);
}

/** @param options those of `docker run`, and then the image */
async function withContainer(
  options: readonly string[],
  use: (name: string, shell: RemoteShell) => Promise<void>,
): Promise<void> {
  const name = `splitbrain-trial-${randomUUID()}`;
  // The container ends when its shell's input does.
  const start = ['run', '--rm', '--interactive', '--name', name, ...labelTrial(), ...options, 'sh'];
  const shell = new RemoteShell(name, ['docker', ...start]);
  try {
    await shell.run('true');
    await use(name, shell);
  } finally {
    await tryDocker(['rm', '--force', '--volumes', name]).finally(() => shell.close());
  }
}
