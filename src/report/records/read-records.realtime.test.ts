import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { readHistory } from '../../../checker/formats/history-file.ts';
import { randomCases } from '../../../checker/testing/random-cases.ts';
import { packageFolder } from '../../base/package-folder.ts';
import { Random } from '../../base/random.ts';
import { temporaryFolder } from '../../cli/testing/command.ts';
import { findEntryTerm, type TermStarts } from '../../invariants/progress/known-log.ts';
import { tracesIn } from '../../invariants/read-trace.ts';
import { TracedNodeState } from '../../invariants/story/node-state.ts';
import { type PlanOptions, planRun } from '../../run/plan/plan.ts';
import { executeRun, type RunOutcome } from '../../run/run.ts';
import { bundledSystem } from '../../systems/index.ts';
import { loadSystem } from '../../user-stores/load-system.ts';
import type { NodeRecords } from './node-records.ts';
import { findLogName, readNodeRecords } from './read-records.ts';

const CASES = randomCases(600, 1);
const { path, remove } = temporaryFolder();
afterAll(remove);

let bundled: RunOutcome;
let program: RunOutcome;
beforeAll(async () => {
  const run = (options: Omit<PlanOptions, 'seed'>) =>
    executeRun({
      ...planRun({ seed: 1, durationMs: 20_000, rate: 20, workload: 'register', ...options }),
      results: path,
      command: '',
      startedAt: new Date(),
      stop: { stopped: false },
      onProgress: () => {},
    });
  const faults = ['partition', 'power-cut', 'lossy'] as const;
  bundled = await run({ system: bundledSystem('sim'), faults, settings: { snapshotEvery: 20 } });
  const copy = join(path, 'raft');
  cpSync(join(packageFolder(), 'examples/raft-ts'), copy, { recursive: true });
  const source = readFileSync(join(copy, 'server.ts'), 'utf8')
    .replace('isFree && isUpToDate', 'isFree')
    .replace('const isFree', "console.error('asked for a vote');\nconst isFree");
  writeFileSync(join(copy, 'server.ts'), source);
  writeFileSync(join(copy, 'splitbrain.yaml'), 'name: votes\nnode: raft.ts');
  program = await run({ system: await loadSystem(copy), faults: ['partition', 'crash'] });
});

const read = ({ folder, run }: RunOutcome) => readNodeRecords(folder, run, 0);

test('the roles and logs of the bundled store are those of a replay of every entry', async () => {
  const { roles, logs } = await read(bundled);
  const [start = ''] = readFileSync(join(bundled.folder, 'observations.jsonl'), 'utf8').split('\n');
  const { traceNs } = JSON.parse(start);
  for (const { node, lines } of tracesIn(join(bundled.folder, 'nodes'), bundled.run.config.nodes)) {
    const truth = new TracedNodeState();
    const own = logs.filter((change) => change.node === node);
    for (const [i, line] of lines.entries()) {
      truth.add(line);
      if (lines[i + 1]?.time === line.time) continue;
      const isPast = ({ atNs }: { atNs: number }) => atNs <= line.time - traceNs;
      const { role, term, commitIndex, log } = truth;
      expect(roles.findLast((change) => change.node === node && isPast(change))).toMatchObject({
        role,
        term,
      });
      expect(own.findLast(isPast)).toMatchObject({ lastIndex: log.lastIndex, commitIndex });
      const terms: TermStarts =
        own.findLast((change) => isPast(change) && change.terms)?.terms ?? [];
      const indexes = Array.from({ length: log.lastIndex }, (_, before) => before + 1);
      const isWrong = (index: number) =>
        log.termAt(index) !== undefined && findEntryTerm(terms, index) !== log.termAt(index);
      expect(indexes.filter(isWrong)).toEqual([]);
    }
  }
  expect(new Set(roles.map(({ term }) => term)).size).toBeGreaterThan(3);
});

test('each answer of the history was sent by its node, and messages have their fates', async () => {
  for (const outcome of [bundled, program]) {
    const { answers, messages } = await read(outcome);
    const { events } = await readHistory(join(outcome.folder, 'history.jsonl'));
    const received = new Set(answers.map(({ receivedNs }) => receivedNs));
    const ok = events.filter(({ type }) => type === 'ok');
    expect(ok.length).toBeGreaterThan(50);
    expect(ok.filter(({ time = 0 }) => !received.has(time))).toEqual([]);
    expect(messages.filter(({ body }) => !body.startsWith('{"type":'))).toEqual([]);
    const counts = messages.map(({ arrivalsNs }) => arrivalsNs?.length);
    expect(counts).toEqual(expect.arrayContaining(outcome === bundled ? [0, 1, 2] : [0, 1]));
    expect(counts.filter((count) => count === undefined).length).toBeLessThan(20);
  }
});

test('a program has the line behind its messages, and its output on the same clock', async () => {
  const { messages, answers, sources, output } = await read(program);
  const listLines = (type: string) => {
    const ofType = messages.filter(({ body }) => JSON.parse(body).type === type);
    return [...new Set(ofType.flatMap(({ source = -1 }) => sources[source] ?? []))];
  };
  expect(listLines('AppendEntries')).toMatchObject([{ function: 'sendAppendEntries' }]);
  expect(listLines('RequestVoteReply')).toMatchObject([
    { file: 'server.ts', text: expect.stringContaining('reply(this.onRequestVote(body))') },
  ]);
  expect(answers.some(({ source }) => source !== undefined)).toBe(true);

  const requests = messages.filter(({ body }) => body.includes('"RequestVote"'));
  expect(output[0]?.atNs).toBeLessThan(0);
  for (const { node, atNs } of output.filter(({ text }) => text === 'asked for a vote')) {
    const arrivals = requests.flatMap(({ to, arrivalsNs }) => (to === node && arrivalsNs) || []);
    expect(arrivals.some((arrivedNs) => arrivedNs <= atNs && atNs < arrivedNs + 1e8)).toBe(true);
  }
  const last = program.run.config.nodes.length;
  expect(findLogName(program.folder, program.run, last)).toBe('n0.log');
});

const JUNK = ['null', '"x"', '[]', '{}', '[null]', '-1', '0.5', '1e999', '{"toString":1}', 'true'];

/** Cuts a file, drops a part, or puts values of the wrong type into it. */
function damage(text: string, random: Random): string {
  const at = random.int(text.length + 1);
  if (random.chance(20)) return text.slice(0, at);
  if (random.chance(25)) return text.slice(0, at) + text.slice(at + random.int(5000));
  const percent = random.pick([1, 1, 10]);
  return text.replace(/(?<=[:[,])(\d+|"[^"\\]*"(?!:)|\[[^[\]]*\]|\{[^{}]*\})/g, (value) =>
    random.chance(percent) && random.chance(20) ? random.pick(JUNK) : value,
  );
}

function listProblems(records: NodeRecords, nodes: readonly number[]): readonly unknown[] {
  const { roles, logs, messages, answers, output, sources } = records;
  const areIntegers = (...values: unknown[]) => values.every(Number.isSafeInteger);
  const hasSource = ({ source }: { source?: number }) => source === undefined || source in sources;
  return [
    ...[roles, logs, messages, answers, output].flatMap((list: readonly { atNs: number }[]) =>
      list.filter(({ atNs }, i) => !areIntegers(atNs) || atNs < (list[i - 1]?.atNs ?? atNs)),
    ),
    ...[...roles, ...logs, ...answers, ...output].filter(({ node }) => !nodes.includes(node)),
    ...roles.filter(({ term }) => !areIntegers(term)),
    ...logs.filter(({ lastIndex, commitIndex, terms = [] }) => {
      const isRising = terms.every(([index], i) => index > (terms[i - 1]?.[0] ?? index - 1));
      return !isRising || !areIntegers(lastIndex, commitIndex ?? 0, ...terms.flat());
    }),
    ...messages.filter(({ body }) => body.length > 300 || JSON.parse(body) === undefined),
    ...messages.filter(({ atNs, arrivalsNs }) =>
      arrivalsNs?.some((arrivalNs) => !(arrivalNs >= atNs)),
    ),
    ...[...messages, ...answers].filter((sent) => !hasSource(sent)),
  ];
}

test(`missing, cut and damaged files give well-formed records (${CASES.title})`, async () => {
  const folder = join(path, 'damaged');
  for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
    const random = new Random(seed);
    const { folder: original, run } = random.pick([bundled, program]);
    rmSync(folder, { recursive: true, force: true });
    cpSync(original, folder, { recursive: true });
    const names = readdirSync(join(folder, 'nodes')).map((name) => `nodes/${name}`);
    for (const name of [...names, ...(random.chance(20) ? ['observations.jsonl'] : [])]) {
      const file = join(folder, name);
      if (random.chance(10)) rmSync(file);
      else writeFileSync(file, damage(readFileSync(file, 'utf8').slice(0, 100_000), random));
    }
    const records = await readNodeRecords(folder, run, random.pick([0, 5e9, Number.NaN]));
    expect(listProblems(records, run.config.nodes).slice(0, 3), `seed ${seed}`).toEqual([]);
  }
});
