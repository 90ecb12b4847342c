import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa, execaSync } from 'execa';
import { quote } from 'shlex';
import { afterAll, expect, it } from 'vitest';
import { updatePastNights } from '../../nightly/ledger/past-nights.ts';
import { readNightFolders } from '../../nightly/night-folder.ts';
import { describeStore } from '../../nightly/pages/store-rows.ts';
import { makePromises } from '../../nightly/testing/nights.ts';
import type { BugRow } from '../../report/night/night-page-data.ts';
import { BIN, eventually, start, temporaryFolder } from '../testing/command.ts';
import { listNightFolders, startNight } from '../testing/night.ts';

const { path: project, remove } = temporaryFolder();
afterAll(remove);
const results = join(project, 'results');

/** One node. Each bug needs a request at a certain moment of a period, so it hits few runs. */
const writeNode = ({ period = 2000, invents = false, throws = false }) =>
  writeFileSync(
    join(project, 'node.mjs'),
    `import { createInterface } from 'node:readline';
const now = {};
const isMoment = (moment) => (process.hrtime.bigint() / 100n) % ${period}n === moment;
const error = (code) => ({ type: 'error', code });
function store(key, value) {
  if (${throws} && isMoment(2n)) throw new RangeError('no room');
  now[key] = value;
}
const load = (key) => (${invents} && isMoment(1n) ? -1 : now[key]);
const handlers = {
  init() {},
  read: ({ key }) => (key in now ? { value: load(key) } : error(20)),
  write: ({ key, value }) => store(key, value),
  cas: ({ key, from, to }) => (now[key] === from ? void (now[key] = to) : error(key in now ? 22 : 20)),
};
createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const answer = body.type in handlers ? handlers[body.type](body) : error(10);
  const reply = { type: body.type + '_ok', ...answer, in_reply_to: body.msg_id };
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
`,
  );

const DEFINITION = `name: mine
node: node.mjs
nodes: 1
raft: off
electionTimeout: 100ms
claims:
  - { name: Mine, faults: [], evidence: { operations: 100, time: 10s } }
`;

const git = (...args: readonly string[]) =>
  execaSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@example.com', ...args], {
    cwd: project,
  }).stdout;

function commit(node?: Parameters<typeof writeNode>[0]): string {
  if (node === undefined) appendFileSync(join(project, 'README.md'), 'More words.\n');
  else writeNode(node);
  git('add', '--all');
  git('commit', '--message', 'A change');
  return git('rev-parse', '--short', 'HEAD');
}

/** It only ends a test that hangs. Beside other tests, a single night can take six minutes. */
const WEEK_MS = 1_800_000;

/**
 * Runs a night until its records meet the condition, and the claim has had some runs. Before it,
 * earlier nights lose all that CI does not keep.
 */
async function playNight(isOver: (bugs: readonly BugRow[]) => boolean, runs = 3) {
  const earlier = listNightFolders(results);
  for (const folder of earlier) {
    const lost = readdirSync(folder).filter(
      (name) => !['night.json', 'failures.jsonl'].includes(name),
    );
    for (const name of lost) rmSync(join(folder, name), { recursive: true });
  }
  const args = ['--duration', '10s', '--seed', String(1000 * (earlier.length + 1)), '--json'];
  const night = startNight(results, args, 1, project);
  let failure = '';
  let polls = 0;
  void night.ended.then(({ stdout, stderr }) => {
    failure = `the night ended by itself: ${stderr}${stdout}`;
  });
  const hasSeenEnough = () => {
    if (failure !== '') throw new Error(failure);
    // Reading all nights at each poll would take more time than their runs.
    if (++polls % 10 !== 0) return false;
    const nights = readNightFolders(results);
    const tallies = nights[earlier.length]?.night.tallies ?? [];
    const isTested = tallies.some((tally) => tally.claim === 'Mine' && tally.runs.valid >= runs);
    const isPlantedFound = tallies.some(
      (tally) => tally.claim !== 'Mine' && tally.foundAfter !== null,
    );
    return (
      isTested &&
      isPlantedFound &&
      isOver(describeStore(updatePastNights(nights), makePromises(), '').bugs)
    );
  };
  await eventually('the night has seen enough', hasSeenEnough, WEEK_MS).catch((error) => {
    night.kill('SIGKILL');
    throw error;
  });
  const { exitCode, stdout } = await night.finish();
  const { page, folder, index } = JSON.parse(stdout);
  const links = [...readFileSync(index, 'utf8').matchAll(/<a href="(?!https)([^"#]+)/g)];
  expect(links.filter(([, link = '']) => !existsSync(join(folder, link)))).toEqual([]);
  const bugs: BugRow[] = page.bugs;
  const states = bugs.map(
    ({ title, isNew, state }) => `${title.split(' ')[0]} ${isNew ? 'new' : state}`,
  );
  return { exitCode, page, bugs, folder, morning: [exitCode, page.claims[0].state, ...states] };
}

const FIRST = 'value-never-written';
const isMeasured = (bug: BugRow | undefined) => (bug?.rate.failed ?? 0) >= 5;
const isSeenTonight = (bug: BugRow) => (bug.nights.at(-1)?.failed ?? 0) > 0;
const isFirst = ({ name }: BugRow) => name === FIRST;
const run = (...args: readonly string[]) => start(args, [], project).ended;

/** Two nights in a new repository: the second finds a bug, and its bisection finds the commit. */
async function findCulprit(period: number, goodRuns: number) {
  for (const name of readdirSync(project)) rmSync(join(project, name), { recursive: true });
  git('init');
  writeFileSync(join(project, '.gitignore'), 'results\n');
  writeFileSync(join(project, 'splitbrain.yaml'), DEFINITION);
  const good = commit({});
  expect((await playNight(() => true, goodRuns)).morning).toEqual([0, 'upheld']);

  // A bug between harmless commits.
  const [, culprit, bad] = [commit(), commit({ invents: true, period }), commit()];
  const found = await playNight(([bug]) => isMeasured(bug) && bug?.simplest !== null, 0);
  expect(found.morning).toEqual([1, 'refuted', 'value new']);
  expect(found.bugs[0]).toMatchObject({ firstBad: bad, lastGood: { commit: good } });
  const script = (found.bugs[0]?.bisect ?? '').replaceAll(
    'npx splitbrain',
    `${quote(process.execPath)} ${quote(BIN)}`,
  );
  await execa(script, { shell: true, cwd: project });
  expect(git('rev-parse', '--short', 'refs/bisect/bad')).toBe(culprit);
  git('bisect', 'reset');
  const report = join(found.folder, found.bugs[0]?.examples[0].href ?? '');
  const repeated = await run('repeat', report, '--json');
  expect([repeated.exitCode, JSON.parse(repeated.stdout).bug]).toEqual([1, FIRST]);
}

it('a night finds a frequent bug, and the commit that caused it', { tags: 'nightly' }, async () => {
  await findCulprit(20, 8);
  const { bugs } = JSON.parse((await run('bugs', '--json')).stdout);
  expect(bugs).toMatchObject([{ name: FIRST, state: 'open' }]);
});

it('every morning of a week in a Git repository is right', {
  tags: 'nightly',
  timeout: WEEK_MS,
}, async () => {
  await findCulprit(2000, 20);

  // A change of timing gives every seed another run.
  commit({ invents: true, period: 2100 });
  const timing = await playNight((bugs) => bugs.every(isSeenTonight));
  expect(timing.morning).toEqual([1, 'refuted', 'value open']);

  // The team lists the bug, which changes nothing that runs.
  appendFileSync(
    join(project, 'splitbrain.yaml'),
    'knownBugs: { value-never-written: https://example.com/1 }\n',
  );
  commit();
  const listed = await playNight(() => true);
  expect(listed.morning).toEqual([0, 'refuted', 'value open']);
  expect(listed.page.version).toBe(timing.page.version);

  // A second bug.
  commit({ invents: true, period: 2100, throws: true });
  const second = await playNight(
    (bugs) => bugs.every(isSeenTonight) && isMeasured(bugs.find((bug) => !isFirst(bug))),
  );
  expect(second.morning).toEqual([1, 'refuted', 'RangeError new', 'value open']);

  // One fix.
  commit({ invents: true, period: 2100 });
  const first = await playNight((bugs) =>
    bugs.every((bug) => (isFirst(bug) ? isSeenTonight(bug) : bug.fixedIn)),
  );
  expect(first.morning).toEqual([0, 'refuted', 'value open', 'RangeError fixed']);

  // The other fix.
  const fix = commit({ period: 2100 });
  const other = await playNight((bugs) => bugs.every(({ fixedIn }) => fixedIn));
  expect(other.morning).toEqual([0, 'upheld', 'value fixed']);
  expect([other.bugs[0]?.fixedIn?.commit, other.page.knownBugs.fixed]).toEqual([fix, [FIRST]]);
  const { bugs } = JSON.parse((await run('bugs', '--json')).stdout);
  expect(bugs.map(({ state }: BugRow) => state)).toEqual(['fixed', 'fixed']);
});
