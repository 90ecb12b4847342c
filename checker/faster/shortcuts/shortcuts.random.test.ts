import { expect, test } from 'vitest';
import { paired } from '../../core/history/operations.ts';
import { namedModels } from '../../core/models/index.ts';
import { Memory } from '../../memory.ts';
import { createPartitions } from '../../testing/create-partitions.ts';
import { Chance } from '../../testing/histories/chance.ts';
import { randomRun, smallPlan } from '../../testing/histories/random-run.ts';
import { randomCases } from '../../testing/random-cases.ts';
import type { Partition } from '../../verdict/partition/partition.ts';
import { findSmallProof } from './shortcuts.ts';

const CASES = randomCases(300, 13_000_000);
const knowingStarts = namedModels.filter(({ startsFor, holding }) => startsFor ?? holding);

test.each(knowingStarts.map((model) => [model.name, model] as const))(
  `%s: no window of a correct store is refuted, even after many timeouts (${CASES.title})`,
  (name, model) => {
    for (let seed = CASES.seed; seed < CASES.seed + CASES.runs; seed++) {
      const chance = new Chance(seed);
      const crashes = chance.pick([0, 5, 30]);
      const plan = { ...smallPlan(name, chance), operations: 90, crashes, wrongAnswers: 0 };
      const context = { model, engines: [], memory: new Memory(2 ** 26) };
      const task = createPartitions(paired(randomRun(plan, chance)), context)[0] as Partition;
      const last = task.subject.operations.findLast(({ outcome }) => outcome !== 'info');
      if (last) expect(findSmallProof(task, last.id, last.returnAt), `seed ${seed}`).toBeNull();
    }
  },
);
