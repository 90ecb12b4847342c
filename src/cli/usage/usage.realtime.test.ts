import { describe, expect, it } from 'vitest';
import { temporaryFolder } from '../testing/command.ts';
import { commandHere } from '../testing/command-here.ts';

/** Wrong command lines, and the problem and fix that the error message must name. */
const REFUSED: readonly (readonly [string, RegExp])[] = [
  ['rnu', /there is no command 'rnu'\. Did you mean 'run'\?/],
  ['deploy', /there is no command 'deploy'\. For help, run: .* --help$/],
  ['run --sead 4', /there is no option --sead\. Did you mean --seed\?/],
  ['run --seed', /--seed needs a value/],
  ['run --seed x', /--seed must be a whole number/],
  ['run extra', /'run' does not take the argument 'extra'\. For help, run: .* run --help$/],
  ['run --foo', /there is no option --foo\. For help, run: .* run --help$/],
  ['run --reads stal', /'stal' is not one of log, .*\. Did you mean 'stale'\?/],
  [
    'run --reads lease --scenario slow-leader-clock',
    /--reads lease needs --max-clock-drift-ppm, such as 1000/,
  ],
  ['run --nodes 2', /--nodes must be a whole number from 3 to 9, not 2/],
  ['run --workload regster', /Did you mean 'register'/],
  ['run --duration 60', /--duration: '60' is not a duration/],
  ['run --duration 5s', /--duration must be at least 10s/],
  ['run --faults partition,crsh', /Did you mean 'crash'/],
  ['run --set reads=log', /--set works only with --system/],
  [
    'run --system examples/etcd --set read=x --set reads=serializable',
    /etcd has no setting 'read'/,
  ],
  ['run --system examples/etcd --set reads', /--set: 'reads' has no '='\. Write name=value/],
  ['run --system examples/etcd --set read=x', /etcd has no setting 'read'\. Did you mean 'reads'/],
  ['run --system examples/etcd --reads log', /--reads is an option of the bundled store/],
  [
    'run --system examples/etcd --faults lossy',
    /etcd does not support 'lossy'.*, and perhaps power-cut, skew/,
  ],
  ['run --system nowhere', /nowhere.splitbrain.yaml does not exist/],
  ['run --cluster k8s', /is not one of sim, docker/],
  ['run --scenario leader-crsh', /Did you mean 'leader-crash'/],
  ['run --scenario missing.json', /missing\.json does not exist/],
  ['run --scenario none --faults crash', /Remove one of them/],
  [
    'scenario check missing.yaml',
    /missing\.yaml does not exist.*for your own, add --system FOLDER/,
  ],
  ['scenario check scenarios/none.yaml --nodes 2', /from 3 to 9, not 2/],
  ['run --seeds 0', /--seeds must be a whole number from 1/],
  ['check', /an argument is missing\. Usage: splitbrain check <file\.\.>/],
  ['check missing.jsonl', /missing.jsonl: cannot be read/],
  ['report missing', /there is no run 'missing' in 'results'/],
  ['wal', /'wal' needs a command\. For help, run: .* wal --help$/],
  ['wal verify data --jsn', /there is no option --jsn\. Did you mean --json\?/],
  ['wal verify missing.log', /missing.log: no such file or folder/],
  ['wal print src', /src contains no log segment/],
  ['doctor --set reads=log', /--set works only with --system/],
  [
    'doctor --system examples/etcd --set read=x',
    /etcd has no setting 'read'\. Did you mean 'reads'/,
  ],
  ['nightly --budget 3', /--budget: '3' is not a duration/],
];

describe('--help', () => {
  it.each(['completion', 'admin status', 'wal print'])('explains %s', async (command) => {
    const { exitCode, stdout } = await commandHere(...command.split(' '), '--help');
    expect(stdout).toMatch(new RegExp(`^Usage: splitbrain ${command}[^]*^Example: `, 'm'));
    expect(exitCode).toBe(0);
  });
});

it('the log of a program that does not run as a node is quoted line by line', async () => {
  const node = 'echo one >&2; echo two >&2; exit 3';
  const { exitCode, stderr } = await commandHere('run', '--node', node);
  expect(stderr).toMatch(
    /^splitbrain: n\d exited with code 3. Its log ends with:\n {2}\| one\n {2}\| two\n?$/,
  );
  expect(exitCode).toBe(64);
});

describe('a wrong command line', () => {
  it.each(REFUSED)("'%s' is refused in one line, with exit code 64", async (line, message) => {
    const { path, remove } = temporaryFolder();
    const args = line.split(' ');
    const results = args[0] === 'run' || args[0] === 'nightly' ? [`--results=${path}`] : [];
    const { exitCode, stderr, stdout } = await commandHere(...args, ...results);
    remove();
    expect(stderr).toMatch(message);
    expect(stderr.trim().split('\n')).toHaveLength(1);
    expect(stdout).toBe('');
    expect(exitCode).toBe(64);
  });

  it('without a command shows the help page, with exit code 64', async () => {
    const { exitCode, stderr, stdout } = await commandHere();
    expect(stderr).toMatch(/^Usage: splitbrain <command>/);
    expect({ exitCode, stdout }).toEqual({ exitCode: 64, stdout: '' });
  });
});
