import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const NEWEST_NODE = 26;

/** Makes a process print its peak memory in KiB and its CPU time in microseconds when it exits. */
const PRINT_USAGE = `data:text/javascript,process.on('exit', () => {
  const { maxRSS, userCPUTime, systemCPUTime } = process.resourceUsage();
  process.stderr.write('\\nusage ' + maxRSS + ' ' + (userCPUTime + systemCPUTime) + '\\n');
})`;

/** What a process needs to check a file. */
export interface Cost {
  readonly cpuSeconds: number;
  readonly peakMiB: number;
}

/** A project that has installed the package. */
export interface Installation {
  readonly project: string;
  /** The programs of Node by their major version: this one, and on Linux the newest. */
  readonly nodes: ReadonlyMap<string, string>;
}

/** Installs the package in a new project. */
export function install(root: string, project: string): Installation {
  const npm = (cwd: string, ...words: string[]) =>
    execFileSync('npm', [...words, '--silent', '--ignore-scripts'], { cwd });
  mkdirSync(project);
  npm(root, 'pack', '--pack-destination', project);
  const packages = readdirSync(project).map((name) => `./${name}`);
  const nodes = new Map([[process.versions.node.split('.')[0] ?? '', process.execPath]]);
  if (process.platform === 'linux') {
    const newest = `node-linux-${process.arch}`;
    packages.push(`${newest}@${NEWEST_NODE}`);
    nodes.set(`${NEWEST_NODE}`, join(project, 'node_modules', newest, 'bin', 'node'));
  }
  writeFileSync(join(project, 'package.json'), '{}');
  npm(project, 'install', ...packages);
  return { project, nodes };
}

/** Measures `splitbrain check` in one version of Node. @throws Error on another exit code */
export function measureCheck(
  { project, nodes }: Installation,
  node: string,
  args: readonly string[],
  expected = 0,
): Cost {
  const command = join(project, 'node_modules', 'splitbrain', 'bin', 'splitbrain.js');
  return measureNode(nodes.get(node) as string, [command, 'check', ...args], expected, project);
}

/** @throws Error on another exit code than `expected` */
export function measureNode(
  program: string,
  args: readonly string[],
  expected = 0,
  cwd?: string,
): Cost {
  const { status, cost } = measureProcess([program, '--import', PRINT_USAGE, ...args], cwd);
  if (status === expected) return cost;
  throw new Error(`expected exit code ${expected} from ${args.join(' ')}, got ${status}`);
}

/** Runs a program that prints its own usage. */
export function measureProcess(
  words: readonly string[],
  cwd?: string,
): { readonly status: number | null; readonly cost: Cost } {
  // Linux counts the memory of the parent in a child's peak, so the parent is a small shell.
  const { status, stderr } = spawnSync('sh', ['-c', '"$@"; exit $?', 'sh', ...words], {
    cwd,
    stdio: ['ignore', 'ignore', 'pipe'],
    encoding: 'utf8',
    env: { ...process.env, NODE_EXTRA_CA_CERTS: undefined },
  });
  // For a large file, the command starts a second process. Both count.
  const usages = [...stderr.matchAll(/^usage (\d+) (\d+)$/gm)];
  const sum = (group: number) => usages.reduce((all, usage) => all + Number(usage[group]), 0);
  return { status, cost: { peakMiB: sum(1) / 1024, cpuSeconds: sum(2) / 1e6 } };
}
