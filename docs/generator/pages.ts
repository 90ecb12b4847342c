import { Api } from './api.ts';
import { listCommands, renderCommands } from './commands.ts';
import { renderEnvironment } from './environment.ts';
import { listStoredTypes, renderFiles } from './files.ts';
import { renderFindings } from './findings.ts';
import { renderPage, renderTable } from './markdown.ts';
import { renderScenarioFiles } from './scenario-files.ts';
import type { Source } from './source.ts';
import { renderStoreFile } from './store-file.ts';

/** The pages of docs/reference/ that are not generated. */
export const WRITTEN_PAGES = [
  {
    file: 'history-format.md',
    title: 'History format',
    topic: 'a history field, a file format, or `--fields`',
  },
  {
    file: 'models.md',
    title: 'Models',
    topic: 'a data type such as a queue or a lock, or a weaker guarantee such as `bank`',
  },
  {
    file: 'containers.md',
    title: 'Stores in containers',
    topic: 'settings, mounts, secrets, power cuts, clock skew, or what a run can reach',
  },
  {
    file: 'roles.md',
    title: 'Roles, shards, drivers and timeouts',
    topic: 'standbys, proxies, shards, or a driver that finds the members itself',
  },
  {
    file: 'kubernetes.md',
    title: 'Stores on Kubernetes',
    topic: 'what a fault does to a pod, and when a fault is refused',
  },
  {
    file: 'clients.md',
    title: 'Clients',
    topic: 'a client function, or the protocol for other languages',
  },
  {
    file: 'watches.md',
    title: 'Watches',
    topic: 'what a watch must deliver, and how to record its events',
  },
  {
    file: 'transactions.md',
    title: 'Transactions in detail',
    topic: 'the anomalies that each consistency model forbids',
  },
  {
    file: 'programs.md',
    title: 'Programs as nodes',
    topic: "a program's messages, its data folder, or the limits of WebAssembly",
  },
  {
    file: 'exercises.md',
    title: "Maelstrom's exercises",
    topic: 'what must hold in an exercise, such as `broadcast`',
  },
  {
    file: 'raft-rules.md',
    title: 'Rules of Raft',
    topic: 'a Raft rule, and how splitbrain observes your nodes',
  },
  {
    file: 'faults.md',
    title: 'Faults in detail',
    topic: 'how faults are timed, and when one counts',
  },
  {
    file: 'disks.md',
    title: 'Crash points and disks',
    topic: 'crash points, torn power cuts, or slow and failing disks',
  },
  {
    file: 'situations.md',
    title: 'Situations',
    topic: 'a cluster state that a run has or has not reached',
  },
  {
    file: 'reports.md',
    title: 'Verdicts and reports',
    topic: 'a verdict, or a part of a report',
  },
  {
    file: 'blame.md',
    title: 'When the store is to blame',
    topic: 'what can explain a crash or an outage',
  },
  {
    file: 'nights.md',
    title: 'Nights and bugs',
    topic: 'which failures are the same bug, and when it is fixed',
  },
  {
    file: 'scheduling.md',
    title: 'Scheduling',
    topic: 'the GitHub Actions workflow, or a night on several machines',
  },
  {
    file: 'bug-reports.md',
    title: 'What a bug report holds',
    topic: 'which secrets `share` hides, and which files and packages it includes',
  },
];

/** The generated pages of docs/reference/, by their file names. */
export async function renderReference(source: Source): Promise<Record<string, string>> {
  const commands = await listCommands();
  const api = new Api(source, listStoredTypes(source));
  const index = renderTable(
    ['to look up', 'see'],
    [
      ['a command, an option or an exit code', '[Commands](commands.md)'],
      ['why a run is not valid, and what to do', '[Reasons for a verdict](findings.md)'],
      ['an environment variable', '[Environment variables](environment.md)'],
      ['a configuration key for a store or a claim', '[`splitbrain.yaml`](splitbrain-yaml.md)'],
      ['a key in a scenario file', '[Scenario files](scenario-files.md)'],
      [
        'a file that a run or a night writes, or a field in `--json` output',
        '[Files and JSON output](files.md)',
      ],
      ...WRITTEN_PAGES.map(({ file, title, topic }) => [topic, `[${title}](${file})`]),
      ['a function, a class or a type', api.listEntryPoints().join(', ')],
      ['a type that is not exported', '[Other types](types.md)'],
    ],
  );
  return {
    'README.md': renderPage('Reference', [index]),
    'commands.md': renderCommands(commands),
    'findings.md': renderFindings(),
    'environment.md': renderEnvironment(),
    'splitbrain-yaml.md': renderStoreFile(source),
    'scenario-files.md': renderScenarioFiles(),
    'files.md': renderFiles(source, commands, (type) => api.link(type)),
    ...api.renderPages(),
  };
}
