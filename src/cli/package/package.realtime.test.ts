import {
  existsSync,
  mkdirSync,
  readdirSync,
  realpathSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { temporaryFolder } from '../testing/command.ts';
import { entryPoints, installPacked } from '../testing/package/install.ts';
import { filesOf, linksOf, makeProject, type Project } from '../testing/package/project.ts';
import { commandsIn } from '../testing/package/snippets.ts';
import { undocumentedExports } from '../testing/package/type-check.ts';

const { path, remove } = temporaryFolder();
afterAll(remove);
/** The compiler names files by their real paths. */
const folder = realpathSync(path);

let installed: string;
let project: Project;
beforeAll(async () => {
  installed = await installPacked(folder);
  project = makeProject(folder, installed);
});

const node = (...args: string[]) => execa(process.execPath, args, { cwd: folder, reject: false });

describe('the packed package', () => {
  it('contains every file that its manual links to, but no page for maintainers', () => {
    const missing = filesOf(installed, '.md').flatMap((name) =>
      linksOf(installed, name)
        .filter((target) => !existsSync(join(installed, dirname(name), target)))
        .map((target) => `${name}: ${target}`),
    );
    // The page on npm leads these links to the repository.
    expect(missing).toEqual([
      'README.md: ARCHITECTURE.md',
      'README.md: src/store/raft/README.md',
      'README.md: CONTRIBUTING.md',
    ]);
  });

  it('documents everything that it exports', () => {
    const undocumented = [...entryPoints(installed)].flatMap(([entry, file]) =>
      undocumentedExports(project.program, file).map((name) => `${name} of ${entry}`),
    );
    expect(undocumented).toEqual([]);
  });

  it('has examples and declarations that compile in the strictest project', () => {
    expect(project.problems.join('\n')).toBe('');
  });

  it('has examples that run', async () => {
    const vitest = join(folder, 'node_modules/vitest/vitest.mjs');
    const { exitCode, stdout, stderr } = await node(
      vitest,
      'run',
      '--dir',
      'snippets',
      '--exclude',
      '**/*.ts',
      // The default is five seconds, too short for a busy machine.
      '--testTimeout=120000',
    );
    expect(exitCode, stdout + stderr).toBe(0);
  });

  it('runs the demo', async () => {
    const bin = join(installed, 'bin/splitbrain.js');
    const { exitCode, stdout, stderr } = await node(bin, 'demo', '--no-open', '--results', 'demo');
    expect(exitCode, stderr).toBe(0);
    expect(stdout).toContain('1 fault is enough');
  });

  it('loads from every entry point', async () => {
    const names = JSON.stringify([...entryPoints(installed).keys()]);
    const code = `for (const name of ${names}) await import(name)`;
    const { stderr } = await node('--input-type=module', '--eval', code);
    expect(stderr).toBe('');
  });
});

describe('the commands in the documents', () => {
  const shell = (line: string) => {
    const bin = join(installed, 'bin/splitbrain.js');
    const command = line.replace('npx splitbrain', `node ${bin}`);
    // npm, which runs the tests, says that the user is in another folder. Then paths would be
    // absolute.
    const env = { INIT_CWD: folder };
    return execa('sh', ['-c', command], { cwd: folder, env, reject: false });
  };

  /** Makes the files that the commands name. */
  beforeAll(async () => {
    const history = project.snippets.find(({ language }) => language === 'json');
    writeFileSync(join(folder, 'history.jsonl'), history?.code ?? '');
    const log = project.snippets.find(({ code }) => code.startsWith('{"level"'));
    writeFileSync(join(folder, 'app.log'), log?.code ?? '');
    const txns = project.snippets.find(({ code }) => code.includes('"f":"txn"'))?.code ?? '';
    writeFileSync(join(folder, 'transactions.jsonl'), txns);
    writeFileSync(
      join(folder, 'history.edn'),
      txns.replaceAll(/"(\w+)":?/g, ' :$1 ').replaceAll('null', 'nil'),
    );
    // What two clients recorded: one wrote, and the other one still read nothing later.
    const written = [recorded('c1', 'invoke', 'write', 5e6), recorded('c1', 'ok', 'write', 9e6)];
    const early = [recorded('c2', 'invoke', 'read', 2e6), recorded('c2', 'ok', 'read', 3e6)];
    const late = [recorded('c2', 'invoke', 'read', 15e6), recorded('c2', 'ok', 'read', 20e6)];
    writeFileSync(join(folder, 'client-1.jsonl'), written.join('\n'));
    writeFileSync(join(folder, 'client-2.jsonl'), [...early, ...late].join('\n'));
    mkdirSync(join(folder, 'store/my-test/latest'), { recursive: true });
    const edn =
      '{:process 0 :type :invoke :f :write :value 1}\n{:process 0 :type :ok :f :write :value 1}\n';
    writeFileSync(join(folder, 'store/my-test/latest/history.edn'), edn);
    await shell('npx splitbrain run --seed 1 --duration 10s --rate 40');
    const [run = 'no run'] = readdirSync(join(folder, 'results'));
    symlinkSync(run, join(folder, 'results/RUN'));
  });

  it('work, and print what is shown', async () => {
    const commands = project.snippets
      // The page on Raft's rules shows a program with a mistake, which has tests of its own.
      .filter(({ name }) => /^docs-(check(?!-raft)|choose)/.test(name))
      .flatMap(commandsIn)
      // `tail` would never end.
      .filter(({ command }) => !command.startsWith('tail'))
      // Stores in containers have tests of their own.
      .filter(({ command }) => !command.includes('--system'));
    expect(commands.length).toBeGreaterThan(8);
    for (const { command, output } of commands) {
      const isRun = command.startsWith('npx splitbrain run');
      const { exitCode, stdout, stderr } = await shell(
        isRun && output === '' ? `${command} --seed 1 --duration 10s --rate 40` : command,
      );
      // A run of 10 s can be too short to prove anything.
      expect(isRun ? [0, 1, 2] : [0, 1], `${command}\n${stdout}${stderr}`).toContain(exitCode);
      for (const part of output.split(/^…$/m))
        expect(withoutTimes(stdout)).toContain(withoutTimes(part.trim()));
    }
  });
});

/** A line of a client's file. */
function recorded(process: string, type: string, f: string, time: number): string {
  return JSON.stringify({ process, type, f, key: 'x', value: f === 'write' ? 'a' : null, time });
}

/** Removes line breaks, and how long a check took. */
function withoutTimes(text: string): string {
  return text.replaceAll(/\s+/g, ' ').replaceAll(/\d+ ms/g, 'some ms');
}
