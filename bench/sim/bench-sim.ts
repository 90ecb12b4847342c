import { planNightly } from '../mutants/nightly-plan.ts';
import { Publisher, table } from '../page.ts';
import { type Measured, measureSeed } from './measure-seed.ts';

/** The first runs of a process take several times longer than all others. */
const WARM_UP_SEEDS = 10;
const SEEDS = 100;
const QUICK_SEEDS = 20;

/**
 * `npm run bench -- sim`: how many messages and operations the runs of a night handle in a second
 * of CPU time, with all checks, and what takes the time. Writes the page under
 * `results/benchmarks/`, except with `--quick`.
 */
export async function benchSim(root: string, isQuick: boolean): Promise<void> {
  const publisher = isQuick ? null : await Publisher.begin(root);
  const count = isQuick ? QUICK_SEEDS : SEEDS;
  for (let seed = 1; seed <= WARM_UP_SEEDS; seed++) await measureSeed(planNightly(seed));
  const seeds: Measured[] = [];
  for (let seed = 1; seed <= count; seed++) seeds.push(await measureSeed(planNightly(seed)));
  const body = formatBody(seeds);
  process.stdout.write(`${body}\n`);
  if (publisher === null) return;
  const page = await publisher.writePage({
    name: 'sim',
    title: 'How fast is the simulator?',
    command: 'npm run bench -- sim',
    other: 'the bundled store',
    intro: `Seeds 1 to ${count} as \`splitbrain nightly\` runs them by default, one after another in a warm process, with
their records in memory.`,
    body,
    data: { seeds },
  });
  process.stdout.write(`${page}\n`);
}

function formatBody(seeds: readonly Measured[]): string {
  const sum = (of: (seed: Measured) => number) => seeds.reduce((all, one) => all + of(one), 0);
  const cpuSeconds = sum(({ simulation, invariants, check }) => simulation + invariants + check);
  const operations = sum((one) => one.operations);
  const perSecond = (count: number) =>
    Number((count / cpuSeconds).toPrecision(2)).toLocaleString('en');
  const share = (part: number, all: number) => `${Math.round((100 * part) / all)} %`;
  const parts = [
    ['simulation: nodes, network, disks, clients and faults', sum((one) => one.simulation)],
    ["Raft's invariants, checked on the nodes' traces", sum((one) => one.invariants)],
    ['linearizability, and the rest of the verdict', sum((one) => one.check)],
  ] as const;
  const phases = Object.keys(seeds[0]?.byPhase ?? {}).map((name) => {
    return [
      name,
      share(
        sum((one) => one.byPhase[name] ?? 0),
        operations,
      ),
    ];
  });
  return `**A second of CPU time handles ${perSecond(sum((one) => one.messages))} messages between nodes and ${perSecond(operations)} operations of clients.**
That is ${perSecond(seeds.length)} runs, or ${perSecond(sum((one) => one.simulatedSeconds))} simulated seconds. [Bugs found in a CPU minute](mutants.md) have a page of their own.

${table(
  ['part', 'share of the CPU time'],
  parts.map(([name, seconds]) => [name, share(seconds, cpuSeconds)]),
)}

${table(['phase of a run', 'share of the operations'], phases)}`;
}
