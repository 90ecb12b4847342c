/**
 * Vitest's setup of the tests that only compute. With the lowest priority, they may get no CPU time
 * for many seconds. They cannot notice that: their clock is the CPU time of the process, and
 * whatever would wait for real time throws.
 */
import childProcess from 'node:child_process';
import { syncBuiltinESMExports } from 'node:module';
import net from 'node:net';
import timers from 'node:timers';
import workerThreads from 'node:worker_threads';

/** @param {string} what the test must not do */
function forbid(what, owner, ...names) {
  for (const name of names) {
    owner[name] = function forbidden() {
      throw new Error(
        `A slow or random test must not ${what}. Rename its file to x.realtime.test.ts.`,
      );
    };
  }
}

forbid('set a timer', globalThis, 'setTimeout', 'setInterval');
forbid('set a timer', timers, 'setTimeout', 'setInterval');
forbid('set a timer', timers.promises, 'setTimeout', 'setInterval');
forbid('start a process', childProcess.ChildProcess.prototype, 'spawn');
forbid('start a process', childProcess, 'spawnSync', 'execSync', 'execFileSync');
forbid('start a thread', workerThreads, 'Worker');
forbid('open a socket', net.Server.prototype, 'listen');
forbid('open a socket', net.Socket.prototype, 'connect');
syncBuiltinESMExports();

performance.now = () => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
};
