/**
 * Runs the slow tests and the Docker tests side by side. Docker tests often wait for real time to pass, so
 * the others can have the processor meanwhile. They get the lowest priority: containers that are short
 * of time would look like a broken cluster. The output of the slow tests follows when they are done, and
 * after it, once more, what failed in Docker: whoever sees only the end of a log sees why it is red.
 */
import { spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { endWhenSilent } from './end-when-silent.js';

const VITEST = 'node_modules/vitest/vitest.mjs';
/** Vitest lists what failed below such a line. */
const FAILURES = /^.*⎯.*Failed (Suites|Tests) \d+/m;

/** Longer than the time limit of any test. */
const SILENCE_MINUTES = 20;

/** Tools do not colour what they write into a pipe unless they are told to. */
const env = process.stdout.hasColors?.() ? { FORCE_COLOR: '1', ...process.env } : process.env;

/** Resolves with the exit code and all output. */
function run(args, { isHeld }) {
  const stdio = ['ignore', 'pipe', 'pipe'];
  const child = spawn(process.execPath, [VITEST, 'run', ...args], { stdio, env });
  const parts = [];
  const add = (part) => {
    parts.push(part);
    if (!isHeld) process.stdout.write(part);
  };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', add);
  let isStuck = false;
  endWhenSilent(child, SILENCE_MINUTES * 60_000, (processes) => {
    isStuck = true;
    const what = `The tests printed nothing for ${SILENCE_MINUTES} minutes. These processes were killed`;
    add(Buffer.from(`\n${what}:\n${processes}\n`));
  });
  if (isHeld) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  return new Promise((resolve) => {
    child.on('close', (code) => {
      resolve({ code: isStuck ? 1 : (code ?? 1), output: `${Buffer.concat(parts)}` });
    });
  });
}

const builtAt = () => statSync('dist/bundle/command.js').mtimeMs;

const builtBefore = builtAt();
const [slow, docker] = await Promise.all([
  run(['--project', 'slow'], { isHeld: true }),
  run(['--project', 'docker', '--max-workers', '2'], { isHeld: false }),
]);
process.stdout.write(slow.output);
if (docker.code !== 0) {
  const at = docker.output.search(FAILURES);
  process.stdout.write(`\nThe Docker tests failed:\n${docker.output.slice(Math.max(0, at))}`);
}
process.exitCode = Math.max(slow.code, docker.code);
// Otherwise this would show only now and then, in whichever test starts a command during the build.
if (builtAt() !== builtBefore) {
  process.stdout.write(
    '\ndist/ was built again while the tests used it. No test may start a build.\n',
  );
  process.exitCode = 1;
}
