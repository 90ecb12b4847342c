import { stringify } from 'yaml';
import type { UserPackage } from './find-project.ts';

/** What a workflow tests, and where. */
export interface WorkflowParts extends Pick<UserPackage, 'folder' | 'lockFolder' | 'manager'> {
  /** Arguments that choose the store. */
  readonly target: readonly string[];
  /** How many machines share the work of a night. */
  readonly machines: number;
  /** The command that builds the store, if it needs one. */
  readonly build?: string | null;
  /** The context of a store on Kubernetes. */
  readonly context?: string | undefined;
}

/**
 * With one machine, a month of nights takes less than half of the minutes of GitHub's free plan.
 */
export const GITHUB_BUDGET_MINUTES = 30;

/** Artifacts count against a quota. Those of shards are needed only until they are merged. */
const RETENTION_DAYS = { night: 7, shard: 1 };

/** The caches of earlier workflows, which a new one restores until it has saved its own. */
const OLD_KEY_START = 'nights-';

/** A GitHub workflow that tests a store every night. */
export function workflowText(parts: WorkflowParts): string {
  const { folder, machines, manager } = parts;
  const budget = `${GITHUB_BUDGET_MINUTES}m`;
  const workflow = {
    name: 'nightly',
    on: {
      schedule: [{ cron: '17 2 * * *' }],
      workflow_dispatch: {
        inputs: { budget: { description: 'Time for all runs together', default: budget } },
      },
    },
    permissions: { contents: 'read', actions: 'read' },
    // Of two nights at once, the cache would forget one. They might also inject faults into the
    // same pods.
    concurrency: { group: 'splitbrain-nightly' },
    ...(folder !== '' && { defaults: { run: { 'working-directory': folder } } }),
    env: {
      BUDGET: expression(`inputs.budget || '${budget}'`),
      // A night does not start with Plug'n'Play. The lock file is the same without it.
      ...(manager.name === 'yarn' && { YARN_NODE_LINKER: 'node-modules' }),
    },
    jobs: machines === 1 ? makeSingleJob(parts) : makeShardedJobs(parts),
  };
  const text = stringify(workflow, { aliasDuplicateObjects: false, lineWidth: 0 });
  return `# Tests the claims of the store every night. Written by: splitbrain init --github\n# If you raise the budget, raise timeout-minutes by as much.\n${text}`;
}

/** A part of a workflow, as GitHub documents it. */
type Part = Readonly<Record<string, unknown>>;

/** What a job may take beyond its budget: for installs, builds and the last run. */
const SPARE_MINUTES = 60;
/** GitHub's default, and its maximum. */
const MAX_JOB_MINUTES = 360;

/**
 * Without a limit, a job that hangs costs six hours. A night that is started by hand may have any
 * budget.
 */
const MACHINE = {
  'runs-on': 'ubuntu-latest',
  'timeout-minutes': expression(
    `inputs.budget && ${MAX_JOB_MINUTES} || ${GITHUB_BUDGET_MINUTES + SPARE_MINUTES}`,
  ),
};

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

/**
 * A download that fails looks like a missing cache, so this asks whether there is one. A runner may
 * lack `gh`, but has Node.
 */
const requireCache = ({ folder }: WorkflowParts): Part => ({
  name: 'Stop if earlier nights were lost',
  id: 'missing',
  if: "steps.earlier.outputs.cache-matched-key == ''",
  env: { GH_TOKEN: expression('github.token'), NODE_USE_ENV_PROXY: '1', KEY: makeKeyStart(folder) },
  run: `caches=$(node --eval '
  const { GITHUB_API_URL, GITHUB_REPOSITORY, GITHUB_REF, GH_TOKEN, KEY } = process.env;
  const query = new URLSearchParams({ key: KEY, ref: GITHUB_REF });
  fetch(GITHUB_API_URL + "/repos/" + GITHUB_REPOSITORY + "/actions/caches?" + query, {
    headers: { authorization: "Bearer " + GH_TOKEN },
  }).then((reply) => reply.json()).then((list) => console.log(String(list.total_count)));
') || caches=unknown
if [ "$caches" = 0 ]; then
  echo 'first=true' >> "$GITHUB_OUTPUT"
  echo '::warning::No earlier night was found, so this one starts without their bugs and evidence. That is normal for the first night. GitHub also deletes a cache that was not used for 7 days.'
else
  echo '::error::The earlier nights could not be restored, so this night would forget their open bugs. Run the job again.'
  exit 1
fi
`,
});

/** One machine does the whole night. */
function makeSingleJob(parts: WorkflowParts): Part {
  const run = nightly(parts, '--budget "$BUDGET"');
  return {
    night: { ...MACHINE, steps: [...prepare(parts), requireCache(parts), run, ...keep(parts)] },
  };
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
        upload(parts, `shard-${expression('strategy.job-index')}`, RETENTION_DAYS.shard),
      ],
    },
    night: {
      ...MACHINE,
      needs: 'shard',
      if: 'always()',
      steps: [...prepare(parts), requireCache(parts), download, merge, ...keep(parts)],
    },
  };
}

function prepare(parts: WorkflowParts): readonly Part[] {
  const { folder, build, context } = parts;
  return [
    // The state of a bug follows the history of the code.
    { uses: 'actions/checkout@v6', with: { 'fetch-depth': 0, submodules: 'recursive', lfs: true } },
    ...makeInstallSteps(parts),
    ...(build ? makeBuildSteps(build) : []),
    ...(context === undefined ? [] : [WRITE_KUBECONFIG]),
    {
      name: 'Remember earlier nights',
      id: 'earlier',
      uses: 'actions/cache/restore@v5',
      with: { ...memory(folder), 'restore-keys': `${makeKeyStart(folder)}\n${OLD_KEY_START}\n` },
    },
  ];
}

function makeInstallSteps({ folder, lockFolder, manager }: WorkflowParts): readonly Part[] {
  const setUpNode = (more: Part = {}) => ({
    uses: 'actions/setup-node@v6',
    with: { 'node-version': 24, ...more },
  });
  const install = {
    run: manager.install,
    ...(lockFolder !== folder && { 'working-directory': lockFolder || '.' }),
  };
  // Corepack comes with Node 24. setup-node can cache only for a manager that is there before it.
  if (manager.name !== 'npm') return [setUpNode(), { run: 'corepack enable' }, install];
  const lockFile = { 'cache-dependency-path': inFolder(lockFolder, manager.lockFile) };
  return [setUpNode({ cache: 'npm', ...(lockFolder !== '' && lockFile) }), install];
}

/** GitHub's machines have Rust and C, but their Go may be too old. */
function makeBuildSteps(build: string): readonly Part[] {
  const go = { uses: 'actions/setup-go@v6', with: { 'go-version': 'stable', cache: false } };
  const needsGo = /\bgo build\b| --lab /.test(build);
  return [...(needsGo ? [go] : []), { name: 'Build the store', run: build }];
}

function nightly({ manager, target }: WorkflowParts, words: string): Part {
  return { run: [manager.exec, 'splitbrain nightly', words, ...target].join(' ') };
}

/** Saves what the next night needs to know, and the pages for people. */
function keep(parts: WorkflowParts): readonly Part[] {
  const save = {
    name: 'Remember this night',
    // The newest cache wins, so it must have all that the earlier ones had.
    if: "always() && (steps.earlier.outputs.cache-matched-key != '' || steps.missing.outputs.first == 'true')",
    uses: 'actions/cache/save@v5',
    with: memory(parts.folder),
  };
  return [save, upload(parts, 'night', RETENTION_DAYS.night)];
}

function upload({ folder }: WorkflowParts, name: string, days: number): Part {
  // A job that runs again replaces its results.
  const what = { name, path: inFolder(folder, 'results'), overwrite: true, 'retention-days': days };
  return { if: 'always()', uses: 'actions/upload-artifact@v7', with: what };
}

/** The small files by which the next night recognizes known failures. */
function memory(folder: string): Part {
  const files = ['results/night-*/night.json', 'results/night-*/failures.jsonl'];
  return {
    path: files.map((file) => `${inFolder(folder, file)}\n`).join(''),
    key: `${makeKeyStart(folder)}${expression('github.run_id')}-${expression('github.run_attempt')}`,
  };
}

/**
 * A restore finds only caches with the same paths, but the list of caches has all with the same
 * start. So the start names the folder, and is not the start of another folder's keys.
 */
function makeKeyStart(folder: string): string {
  return `nights:${encodeURIComponent(folder || '.')}:`;
}

/** An expression that GitHub replaces by its value. */
function expression(name: string): string {
  return `\${{ ${name} }}`;
}

function inFolder(folder: string, path: string): string {
  return folder === '' ? path : `${folder}/${path}`;
}
