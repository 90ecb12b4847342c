/**
 * The tests that follow `npm run verify`: `node .ci/test.js short` or `long`.
 *
 * Runs in containers mostly wait for real time to pass, so the other tests run beside them. These
 * get the lowest priority, because containers that are short of CPU time look like a broken cluster.
 * Their output follows when they are done. Failures in containers are printed again after it, so
 * that the end of a log shows why it is red.
 */
import { spawn } from 'node:child_process';
import { statSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { endWhenSilent } from './end-when-silent.js';

const IS_LONG = process.argv[2] === 'long';
const OTHER_TESTS = ['--project', 'random', ...(IS_LONG ? ['--project', 'slow'] : [])];
const DOCKER_TESTS = ['--project', IS_LONG ? 'docker' : 'main-job', '--max-workers', '2'];

const VITEST = 'node_modules/vitest/vitest.mjs';
/** Vitest lists what failed below such a line. */
const FAILURES = /^.*⎯.*Failed (Suites|Tests) \d+/m;

/** Longer than the time limit of any test. */
const SILENCE_MINUTES = 20;

const env = {
  // By default, tools do not colour what they write into a pipe.
  ...(process.stdout.hasColors?.() ? { FORCE_COLOR: '1' } : {}),
  ...process.env,
  ...(IS_LONG ? { SPLITBRAIN_TEST_LONG: '1' } : {}),
};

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

if (env.SPLITBRAIN_TEST_SEED !== undefined) {
  const command = `SPLITBRAIN_TEST_SEED=${env.SPLITBRAIN_TEST_SEED} npm ${IS_LONG ? 'run test:long' : 'test'}`;
  process.stdout.write(`To try the same random cases again, run: ${command}\n`);
}
const builtBefore = builtAt();
const [slow, docker] = await Promise.all([
  run(OTHER_TESTS, { isHeld: true }),
  run(DOCKER_TESTS, { isHeld: false }),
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
