import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { execaSync } from 'execa';
import { afterAll, describe, expect, test } from 'vitest';
import { planRun } from '../../run/plan/plan.ts';
import { simulate } from '../../run/simulate/simulate.ts';
import { loadProgram } from '../../user-stores/programs/index.ts';
import {
  skipsGo,
  temporaryFolder,
} from '../../user-stores/programs/simulated/wasi/testing/go-programs.ts';
import { writeLab } from '../testing/lab.ts';
import { buildLab, prepareLab } from './init-lab.ts';

const { folder, remove } = temporaryFolder();
afterAll(remove);

const KEEPS_SNAPSHOT = `
type Persister struct{ state, snapshot []byte }

func (p *Persister) Save(state, snapshot []byte) {
	p.state = state
	if snapshot != nil {
		p.snapshot = snapshot
	}
}

func (p *Persister) Describe() string { return string(p.state) + "+" + string(p.snapshot) }
`;

describe.skipIf(skipsGo('init --lab'))('init --lab', { tags: 'nightly' }, () => {
  const lab = join(folder, 'lab');
  const node = join(folder, 'node');

  test('makes a node of a lab whose go.mod is older than generics', async () => {
    writeLab(lab, 2022);
    prepareLab(node, lab);
    const system = await loadProgram(await buildLab(node), 1, 'lin-kv');
    const load = { workload: 'lin-kv', durationMs: 10_000, rate: 30, faults: [] };
    const { sentence } = await simulate(planRun({ seed: 1, system, ...load }));
    expect(sentence).toMatch(/^valid: /);
  });

  test.each([
    [2022, 'raft', 'raft'],
    [2025, 'raft1', 'tester1'],
  ] as const)(
    'keeps optional arguments and a changed persister of %i',
    async (year, raft, owner) => {
      const own = join(folder, `changed-${year}`);
      writeLab(own, year);
      writeFileSync(
        join(own, 'src', owner, 'persister.go'),
        `package ${owner.replace('1', '')}\n${KEEPS_SNAPSHOT}`,
      );
      const file = join(own, 'src', raft, 'raft.go');
      const make = `applyCh chan ApplyMsg, options ...func(*Raft)) *Raft {
	fmt.Println("found", persister.Describe())
	persister.Save([]byte("first"), []byte("{}"))
	persister.Save([]byte("second"), nil)`;
      const text = readFileSync(file, 'utf8').replace(', rf.persister.raftstate', '');
      writeFileSync(file, text.replace('applyCh chan ApplyMsg) *Raft {', make));
      prepareLab(node, own);
      await buildLab(node);
      const program = join(own, 'node');
      execaSync('go', ['build', '-buildvcs=false', '-o', program, '.'], {
        cwd: join(node, 'copy'),
      });
      const input = '{"src":"c1","dest":"n1","body":{"node_id":"n1","node_ids":["n1"]}}\n';
      const start = () => execaSync(program, { input, env: { SPLITBRAIN_DATA: own } }).stderr;
      expect([start(), start()]).toEqual(['found +', 'found second+{}']);
    },
  );

  test("names the student's file in an error, and leaves no program", async () => {
    writeLab(join(folder, '2025'), 2025);
    const file = join(folder, '2025/src/raft1/raft.go');
    appendFileSync(file, 'var term int = "one"\n');
    prepareLab(node, join(folder, '2025'));
    await expect(buildLab(node)).rejects.toThrow(`\n${relative('.', file)}:31:`);
    expect(existsSync(join(node, 'raft.wasm'))).toBe(false);
  });
});
