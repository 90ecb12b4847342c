/**
 * Runs the tests: `node scripts/tests/run.js short`, `long` or `nightly`.
 *
 * Processes, containers and pods that are short of CPU time look like a broken cluster. So their
 * projects run one after the other. The slow tests run beside them, with the lowest priority, and
 * their output follows at the end. After it, all failures are printed again, so that the end of a
 * log shows why it is red.
 *
 * `short` lowers no priority, because other programs on a busy machine would starve those tests. It
 * prints little besides failures, and leaves a terminal to Vitest, which shows its progress there.
 */
import { spawn, spawnSync } from 'node:child_process';
import { statSync } from 'node:fs';
import { availableParallelism, constants, setPriority } from 'node:os';
import { endWhenSilent } from './end-when-silent.js';

const MODE = process.argv[2];
const IS_LONG = MODE !== 'short';
/**
 * Those in real time often wait, so they get more workers than there are cores. Those in virtual
 * time fill the gaps.
 */
const REALTIME_TESTS = [
  '--project',
  'realtime',
  '--project',
  'virtual',
  '--max-workers',
  `${availableParallelism() + 2}`,
];
const KUBERNETES_TESTS = ['--project', 'kubernetes', '--max-workers', '1'];

const VITEST = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run'];
if (MODE !== 'nightly') VITEST.push('--tags-filter', '!nightly');
VITEST.push('--reporter', IS_LONG ? 'default' : './scripts/tests/quiet-reporter.js');
if (process.env.TEST_TIMES_FILE !== undefined)
  VITEST.push('--reporter', './scripts/tests/record-times.js');
const CLUSTER = 'docker/kubernetes.sh';
/** Vitest lists what failed below such a line. */
const FAILURES = /^.*⎯.*Failed (Suites|Tests) \d+/m;

/** Longer than the time limit of any test. */
const SILENCE_MINUTES = 35;

const env = {
  ...process.env,
  // With this variable, every Node process begins by parsing all root certificates. No test needs
  // them.
  NODE_EXTRA_CA_CERTS: undefined,
  ...(MODE === 'nightly' && { SPLITBRAIN_TEST_LONG: '1' }),
};

const selectProjects = (...names) => names.flatMap((name) => ['--project', name]);

/** Resolves with the exit code and the output that went through this script. */
function run([program, ...args], { isInBackground = false } = {}) {
  if (!IS_LONG && process.stdout.isTTY) {
    const { status } = spawnSync(program, args, { stdio: 'inherit', env });
    return { code: status ?? 1, output: '' };
  }
  const stdio = ['ignore', 'pipe', 'pipe'];
  const child = spawn(program, args, { stdio, env });
  const parts = [];
  const add = (part) => {
    parts.push(part);
    if (!isInBackground) process.stdout.write(part);
  };
  for (const stream of [child.stdout, child.stderr]) stream.on('data', add);
  let isStuck = false;
  endWhenSilent(child, SILENCE_MINUTES * 60_000, (processes) => {
    isStuck = true;
    const what = `The tests printed nothing for ${SILENCE_MINUTES} minutes. These processes were killed`;
    add(Buffer.from(`\n${what}:\n${processes}\n`));
  });
  if (isInBackground) setPriority(child.pid, constants.priority.PRIORITY_LOW);
  return new Promise((resolve) => {
    child.on('close', (code) => {
      resolve({ code: isStuck ? 1 : (code ?? 1), output: `${Buffer.concat(parts)}` });
    });
  });
}

/**
 * What a check of prerequisites printed if it failed. Null if it passed, or if `variable` requires
 * the tests.
 */
function findProblem(variable, program, ...args) {
  if (env[variable] !== undefined) return null;
  if (args.includes('doctor'))
    process.stdout.write(
      'Trying Docker. The first time, this builds images for a minute or two.\n',
    );
  const { status, stdout, stderr, error } = spawnSync(program, args, { encoding: 'utf8' });
  return status === 0 ? null : (error?.message ?? stdout + stderr);
}

/** Says it once, instead of once for each file. */
function skip(what, problem) {
  return { code: 0, output: `\nSKIPPED, NOT TESTED: ${what}\n${problem}\n`, isSkipped: true };
}

const DOCTOR = [process.execPath, 'bin/splitbrain.js', 'doctor'];

function runDockerTests(project) {
  const problem = findProblem('SPLITBRAIN_REQUIRE_DOCKER', ...DOCTOR);
  if (problem !== null) return skip('all tests in containers', problem);
  return run([...VITEST, ...selectProjects(project), '--max-workers', '2']);
}

/** The cluster gets its images from Docker. */
function runKubernetesTests() {
  const variable = 'SPLITBRAIN_REQUIRE_KUBERNETES';
  const problem = findProblem(variable, ...DOCTOR) ?? findProblem(variable, CLUSTER, '--install');
  if (problem !== null) return skip('all tests in Kubernetes', problem);
  return run([CLUSTER, ...VITEST, ...KUBERNETES_TESTS]);
}

const builtAt = () => statSync('dist/bundle/command.js').mtimeMs;

if (env.SPLITBRAIN_TEST_SEED !== undefined) {
  const command = `SPLITBRAIN_TEST_SEED=${env.SPLITBRAIN_TEST_SEED} npm ${IS_LONG ? `run test:${MODE}` : 'test'}`;
  process.stdout.write(`To try the same random cases again, run: ${command}\n`);
}
const builtBefore = builtAt();
const results = [];
if (MODE === 'short') {
  results.push(await run([...VITEST, ...selectProjects('fast')]));
  results.push(await runDockerTests('contract'));
} else {
  results.push(await run([...VITEST, ...selectProjects('browser', 'random')]));
  if (MODE === 'nightly') results.push(await runDockerTests('contract'));
  // These leave so little CPU time that the background would pass its time limits.
  results.push(await run([...VITEST, ...REALTIME_TESTS]));
  const background = run([...VITEST, ...selectProjects('slow')], { isInBackground: true });
  // Kubernetes leaves more CPU time than Docker. The background uses it.
  if (MODE === 'nightly') results.push(await runKubernetesTests());
  results.push(await runDockerTests('docker'));
  results.push(await background);
  process.stdout.write(results.at(-1).output);
}
for (const { code, output, isSkipped } of results) {
  if (isSkipped) process.stdout.write(output);
  if (code !== 0 && IS_LONG)
    process.stdout.write(`\n${output.slice(Math.max(0, output.search(FAILURES)))}`);
}
process.exitCode = Math.max(...results.map(({ code }) => code));
// Otherwise this would show only now and then, in whichever test starts a command during the build.
if (builtAt() !== builtBefore) {
  process.stdout.write(
    '\ndist/ was built again while the tests used it. No test may start a build.\n',
  );
  process.exitCode = 1;
}
if (process.exitCode !== 0) process.stdout.write('\nThe tests have FAILED: see above.\n');
