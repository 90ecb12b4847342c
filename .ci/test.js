/**
 * The tests that follow `npm run verify`: `node .ci/test.js short` or `long`.
 *
 * Runs in containers mostly wait for real time to pass, so the other tests run beside them. These
 * get the lowest priority, because containers that are short of CPU time look like a broken cluster.
 * Their output follows when they are done. Failures in containers are printed again after it, so
 * that the end of a log shows why it is red. The long tests then run those in Kubernetes, in one cluster.
 */
import { spawn, spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { constants, setPriority } from 'node:os';
import { endWhenSilent } from './end-when-silent.js';

const IS_LONG = process.argv[2] === 'long';
/** Without a new seed, the long tests leave the random cases to `npm test`. */
const HAS_RANDOM_TESTS = !IS_LONG || process.env.SPLITBRAIN_TEST_SEED !== undefined;
const OTHER_TESTS = [
  ...(HAS_RANDOM_TESTS ? ['--project', 'random'] : []),
  ...(IS_LONG ? ['--project', 'slow'] : []),
];
const DOCKER_TESTS = ['--project', IS_LONG ? 'docker' : 'main-job', '--max-workers', '2'];
const KUBERNETES_TESTS = ['--project', 'kubernetes', '--max-workers', '1'];

const VITEST = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run'];
const CLUSTER = 'docker/kubernetes.sh';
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
function run([program, ...args], { isHeld = false, isLowPriority = false }) {
  const stdio = ['ignore', 'pipe', 'pipe'];
  const child = spawn(program, args, { stdio, env });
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
  if (isLowPriority) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  return new Promise((resolve) => {
    child.on('close', (code) => {
      resolve({ code: isStuck ? 1 : (code ?? 1), output: `${Buffer.concat(parts)}` });
    });
  });
}

/** What a check of prerequisites printed if it failed. Null if it passed, or if `variable` requires the tests. */
function findProblem(variable, program, ...args) {
  if (env[variable] !== undefined) return null;
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  return status === 0 ? null : (error?.message ?? stdout + stderr);
}

/** Says it once, instead of once for each file. */
function skip(what, problem) {
  return { code: 0, output: `\nSKIPPED, NOT TESTED: ${what}\n${problem}\n`, isSkipped: true };
}

const DOCTOR = [process.execPath, 'bin/splitbrain.js', 'doctor'];

function runDockerTests() {
  const problem = findProblem('SPLITBRAIN_REQUIRE_DOCKER', ...DOCTOR);
  if (problem !== null) return skip('all tests in containers', problem);
  return run([...VITEST, ...DOCKER_TESTS], {});
}

/** The cluster gets its images from Docker. */
function runKubernetesTests() {
  const variable = 'SPLITBRAIN_REQUIRE_KUBERNETES';
  const problem = findProblem(variable, ...DOCTOR) ?? findProblem(variable, CLUSTER, '--install');
  if (problem !== null) return skip('all tests in Kubernetes', problem);
  return run([CLUSTER, ...VITEST, ...KUBERNETES_TESTS], { isHeld: true });
}

const builtAt = () => statSync('dist/bundle/command.js').mtimeMs;

if (env.SPLITBRAIN_TEST_SEED !== undefined) {
  const command = `SPLITBRAIN_TEST_SEED=${env.SPLITBRAIN_TEST_SEED} npm ${IS_LONG ? 'run test:long' : 'test'}`;
  process.stdout.write(`To try the same random cases again, run: ${command}\n`);
}
const builtBefore = builtAt();
const otherTests = run([...VITEST, ...OTHER_TESTS], { isHeld: true, isLowPriority: true });
const docker = await runDockerTests();
// Not beside the containers: on two cores, the pods would leave them too little CPU time.
const kubernetes = IS_LONG ? await runKubernetesTests() : { code: 0, output: '' };
const slow = await otherTests;
for (const { output } of [slow, kubernetes].sort((a, b) => a.code - b.code)) {
  process.stdout.write(output);
}
if (docker.isSkipped) process.stdout.write(docker.output);
else if (docker.code !== 0) {
  const at = docker.output.search(FAILURES);
  process.stdout.write(`\nThe Docker tests failed:\n${docker.output.slice(Math.max(0, at))}`);
}
process.exitCode = Math.max(slow.code, docker.code, kubernetes.code);
// Otherwise this would show only now and then, in whichever test starts a command during the build.
if (builtAt() !== builtBefore) {
  process.stdout.write(
    '\ndist/ was built again while the tests used it. No test may start a build.\n',
  );
  process.exitCode = 1;
}
