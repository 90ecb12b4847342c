import { stringify } from 'yaml';

/** What a workflow tests, and where. */
export interface WorkflowParts {
  /** Path from the root of the repository to the npm project; empty if they are the same. */
  readonly folder: string;
  /** Arguments that choose the store. */
  readonly target: readonly string[];
  /** How many machines share the work of a night. */
  readonly machines: number;
  /** The command that builds the store, if it needs one. */
  readonly build?: string | null;
  /** The context of a store on Kubernetes. */
  readonly context?: string | undefined;
}

export const BUDGET = '90m';

/** A GitHub workflow that tests a store every night. */
export function workflowText(parts: WorkflowParts): string {
  const { folder, machines, context } = parts;
  const workflow = {
    name: 'nightly',
    on: {
      schedule: [{ cron: '17 2 * * *' }],
      workflow_dispatch: {
        inputs: { budget: { description: 'Time for all runs together', default: BUDGET } },
      },
    },
    permissions: { contents: 'read' },
    // Two nights must not inject faults into the same pods.
    ...(context !== undefined && { concurrency: { group: 'splitbrain-nightly' } }),
    ...(folder === '' ? {} : { defaults: { run: { 'working-directory': folder } } }),
    env: { BUDGET: expression(`inputs.budget || '${BUDGET}'`) },
    jobs: machines === 1 ? makeSingleJob(parts) : makeShardedJobs(parts),
  };
  const text = stringify(workflow, { aliasDuplicateObjects: false, lineWidth: 0 });
  return `# Tests every night what the store promises. Written by: splitbrain init --github\n${text}`;
}

/** A part of a workflow, as GitHub documents it. */
type Part = Readonly<Record<string, unknown>>;

const MACHINE = { 'runs-on': 'ubuntu-latest' };

/** The file is outside the checkout, so no artifact can include it. */
const WRITE_KUBECONFIG: Part = {
  name: 'Write the kubeconfig',
  env: { CONTENT: expression('secrets.KUBECONFIG') },
  run: `test -n "$CONTENT" || { echo '::error::The secret KUBECONFIG is missing. To add it, run: gh secret set KUBECONFIG < FILE'; exit 1; }
umask 077
printf '%s\\n' "$CONTENT" > "$RUNNER_TEMP/kubeconfig"
echo "KUBECONFIG=$RUNNER_TEMP/kubeconfig" >> "$GITHUB_ENV"
`,
};

/** One machine does the whole night. */
function makeSingleJob(parts: WorkflowParts): Part {
  const run = nightly(parts, '--budget "$BUDGET"');
  return { night: { ...MACHINE, steps: [...prepare(parts), run, ...keep(parts)] } };
}

/** Several machines share the night. Another job then makes one page of their results. */
function makeShardedJobs(parts: WorkflowParts): Part {
  const { machines, folder } = parts;
  const shard = Array.from({ length: machines }, (_, i) => `${i + 1}/${machines}`);
  const run = nightly(parts, `--budget "$BUDGET" --shard ${expression('matrix.shard')}`);
  const download = {
    uses: 'actions/download-artifact@v7',
    with: { pattern: 'shard-*', path: inFolder(folder, 'shards') },
  };
  const merge = nightly(parts, 'merge shards/*');
  return {
    shard: {
      ...MACHINE,
      strategy: { 'fail-fast': false, matrix: { shard } },
      // Each shard has only a part of the evidence, so the verdict comes from the job below.
      steps: [
        ...prepare(parts),
        { ...run, 'continue-on-error': true },
        upload(parts, `shard-${expression('strategy.job-index')}`),
      ],
    },
    night: {
      ...MACHINE,
      needs: 'shard',
      if: 'always()',
      steps: [...prepare(parts), download, merge, ...keep(parts)],
    },
  };
}

function prepare({ folder, build, context }: WorkflowParts): readonly Part[] {
  const lockFile =
    folder === '' ? {} : { 'cache-dependency-path': inFolder(folder, 'package-lock.json') };
  return [
    { uses: 'actions/checkout@v6' },
    { uses: 'actions/setup-node@v6', with: { 'node-version': 24, cache: 'npm', ...lockFile } },
    { run: 'npm ci' },
    ...(build ? makeBuildSteps(build) : []),
    ...(context === undefined ? [] : [WRITE_KUBECONFIG]),
    {
      name: 'Remember earlier nights',
      uses: 'actions/cache/restore@v5',
      with: { ...memory(folder), 'restore-keys': 'nights-' },
    },
  ];
}

/** GitHub's machines have Rust and C, but their Go may be too old. */
function makeBuildSteps(build: string): readonly Part[] {
  const go = { uses: 'actions/setup-go@v6', with: { 'go-version': 'stable', cache: false } };
  const needsGo = /\bgo build\b| --lab /.test(build);
  return [...(needsGo ? [go] : []), { name: 'Build the store', run: build }];
}

function nightly({ target }: WorkflowParts, words: string): Part {
  return { run: ['npx splitbrain nightly', words, ...target].join(' ') };
}

/** Saves what the next night needs to know, and the pages for people. */
function keep(parts: WorkflowParts): readonly Part[] {
  const save = {
    name: 'Remember this night',
    if: 'always()',
    uses: 'actions/cache/save@v5',
    with: memory(parts.folder),
  };
  return [save, upload(parts, 'night')];
}

function upload({ folder }: WorkflowParts, name: string): Part {
  // A job that runs again replaces its results.
  const what = { name, path: inFolder(folder, 'results'), overwrite: true };
  return { if: 'always()', uses: 'actions/upload-artifact@v7', with: what };
}

/** The small files by which the next night recognizes known failures. */
function memory(folder: string): Part {
  const files = ['results/night-*/night.json', 'results/night-*/failures.jsonl'];
  return {
    path: files.map((file) => `${inFolder(folder, file)}\n`).join(''),
    key: `nights-${expression('github.run_id')}-${expression('github.run_attempt')}`,
  };
}

/** An expression that GitHub replaces by its value. */
function expression(name: string): string {
  return `\${{ ${name} }}`;
}

function inFolder(folder: string, path: string): string {
  return folder === '' ? path : `${folder}/${path}`;
}
