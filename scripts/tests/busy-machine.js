/**
 * Vitest's setup of the fast tests and those in virtual time, which must pass however busy the
 * machine is.
 */
import { vi } from 'vitest';

const { nodeTiming } = performance;

/** The time in which this process has either computed or had nothing to do. */
function readOwnMs() {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000 + nodeTiming.idleTime;
}

/**
 * Stops `performance.now()` while the process waits for a core, so other programs cannot use up a
 * time limit.
 */
function hideWaitsForCpu() {
  const readRealMs = performance.now.bind(performance);
  let last = { realMs: readRealMs(), ownMs: readOwnMs() };
  let nowMs = last.realMs;
  performance.now = () => {
    const next = { realMs: readRealMs(), ownMs: readOwnMs() };
    // With several threads, CPU time passes faster than real time.
    nowMs += Math.min(next.realMs - last.realMs, next.ownMs - last.ownMs);
    last = next;
    return nowMs;
  };
}

/**
 * These give up after one second by default. Unlike `expect.poll`, they have no setting for that.
 */
function waitPatiently() {
  for (const name of ['waitFor', 'waitUntil']) {
    const wait = vi[name];
    vi[name] = (condition, options) => wait(condition, { timeout: 60_000, ...options });
  }
}

// This file runs again before each test file.
if (!Object.hasOwn(performance, 'now')) {
  hideWaitsForCpu();
  waitPatiently();
}
