import { isUnderNohup } from './nohup.ts';

const POLL_INTERVAL_MS = 500;

/** An npm script that runs splitbrain in the foreground. */
const RUNS_SPLITBRAIN = /(^|[\s/'"])splitbrain(\.js)?(['"\s]|$)/;
const IN_BACKGROUND = /(^|[^&>])&(?![&>])/;

/**
 * Calls `onEnd` when the npm process that started this one has ended. `npx splitbrain` starts npm,
 * which starts a shell, which starts this process. A SIGTERM to npm ends npm and the shell, but is
 * not passed on.
 *
 * Other parents are not watched: with `&`, nohup, setsid, cron or systemd they may end while the
 * run goes on.
 */
export function watchNpm(onEnd: () => void): { readonly stop: () => void } {
  const parent = process.ppid;
  const isWatched = isWaitingNpm(process.env.npm_lifecycle_script) && !isUnderNohup();
  if (!isWatched || parent === 1) return { stop: () => {} };
  const timer = setInterval(() => {
    if (process.ppid === parent) return;
    clearInterval(timer);
    onEnd();
  }, POLL_INTERVAL_MS);
  timer.unref();
  return { stop: () => clearInterval(timer) };
}

/**
 * Whether an npm script runs splitbrain in the foreground, so that npm waits for it.
 *
 * @param script the command that npm runs; undefined if npm did not start this process
 */
export function isWaitingNpm(script: string | undefined): boolean {
  return script !== undefined && RUNS_SPLITBRAIN.test(script) && !IN_BACKGROUND.test(script);
}
