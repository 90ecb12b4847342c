import { execFileSync } from 'node:child_process';

/**
 * Kills a child and all processes below it once it has printed nothing for `limitMs`. A test's own
 * time limit cannot end a process that is blocked.
 *
 * @param {import('node:child_process').ChildProcess} child
 * @param {number} limitMs
 * @param {(processes: string) => void} onEnd gets a table of the processes that were killed
 */
export function endWhenSilent(child, limitMs, onEnd) {
  const timer = setTimeout(() => {
    const { title, rows } = processes();
    const family = familyOf(child.pid, rows);
    onEnd([title, ...family.map(({ line }) => line)].join('\n'));
    for (const { pid } of family) kill(pid);
    // A process that has lost its parent was not killed, and may keep these pipes open.
    child.stdout.destroy();
    child.stderr.destroy();
  }, limitMs);
  for (const stream of [child.stdout, child.stderr]) stream.on('data', () => timer.refresh());
  child.on('close', () => clearTimeout(timer));
}

function processes() {
  const columns = 'pid,ppid,stat,wchan,etime,time,args';
  const table = execFileSync('ps', ['-Aww', '-o', columns], { encoding: 'utf8' });
  const [title, ...lines] = table.trimEnd().split('\n');
  const rows = lines.map((line) => {
    const [pid, parent] = line.trim().split(/\s+/, 2).map(Number);
    return { pid, parent, line };
  });
  return { title, rows };
}

function familyOf(pid, rows) {
  const children = rows.filter(({ parent }) => parent === pid);
  const below = children.flatMap((child) => familyOf(child.pid, rows));
  return [...rows.filter((row) => row.pid === pid), ...below];
}

function kill(pid) {
  try {
    process.kill(pid, 'SIGKILL');
  } catch (error) {
    if (error.code !== 'ESRCH') throw error;
  }
}
