/**
 * The import tree of the tables of folders in ARCHITECTURE.md, type-only imports included.
 * `npm run boundaries` fails on an arrow that is not in it.
 */
const contract = 'src/contract';
const plural = 'checker/plural.ts';
const folders = {
  'src/base': [],
  checker: [],
  workloads: ['src/base', 'checker'],
  [contract]: ['src/base', 'checker', 'workloads'],
  bench: ['checker', 'workloads', 'src'],
  'src/store/raft': [],
  'src/store/kv': [],
  'src/store/server': ['src/base', 'src/store/raft', 'src/store/kv'],
  'src/runtimes/simulator': ['src/base', contract],
  'src/runtimes/remote': ['src/base', contract],
  'src/runtimes/containers': ['src/base', 'workloads', 'checker', contract, 'src/runtimes/remote'],
  'src/invariants': ['src/base', plural, 'checker/core/models/phrase.ts', contract],
  'src/nemesis': ['src/base', plural, contract],
  'src/systems': [
    'src/base',
    contract,
    'src/store/raft',
    'src/store/kv',
    'src/store/server',
    'src/runtimes/simulator',
    'src/runtimes/containers',
    'src/invariants',
    'workloads',
    'checker',
  ],
  'src/run': [
    'src/base',
    contract,
    'src/runtimes/containers',
    'src/invariants',
    'src/nemesis',
    'workloads',
    'checker',
  ],
  'src/report': ['src/base', contract, 'checker', 'workloads', 'src/invariants', 'src/run'],
  'src/nightly': [
    'src/base',
    'checker',
    'src/runtimes/containers',
    'src/nemesis',
    'src/run',
    'src/report',
    contract,
  ],
  'src/user-stores': [
    'src/base',
    'checker',
    'workloads',
    contract,
    'src/runtimes',
    'src/invariants',
    'src/systems',
  ],
  'src/share': [
    'src/base',
    'checker',
    'workloads',
    contract,
    'src/runtimes/containers',
    'src/systems',
    'src/user-stores',
    'src/nemesis',
    'src/run',
    'src/report',
    'src/nightly',
  ],
  'src/cli/serve': ['src/base', 'src/run', 'src/report', 'src/nightly'],
};

const allowed = Object.entries(folders).map(([folder, mayImport]) => ({
  name: `${folder.replace('/', '-')}-imports`,
  comment: `${folder}/ may import ${mayImport.join(', ') || 'nothing outside itself'}.`,
  severity: 'error',
  from: { path: `^${folder}/`, pathNot: '/testing/' },
  to: {
    path: '^(src|checker|workloads)/',
    pathNot: `^(${[folder, ...mayImport].join('|')})(/|$)`,
  },
}));

/** The pure parts run in a browser and in the simulator alike: no packages, no Node API. */
const pure = {
  name: 'pure-core',
  comment:
    'checker/ (but for formats/, vitest/ and workers/), src/store/raft and src/store/kv import nothing from outside.',
  severity: 'error',
  from: {
    path: '^(checker|src/store/raft|src/store/kv)/',
    pathNot: [
      '^checker/(formats|in-your-tests/vitest|faster/workers)/',
      '\\.test\\.ts$',
      '/testing/',
    ],
  },
  to: { dependencyTypes: ['core', 'npm', 'npm-dev', 'npm-optional', 'npm-peer'] },
};

module.exports = {
  forbidden: [
    ...allowed,
    pure,
    {
      name: 'no-cycles',
      comment:
        'Types count too. A type that two files need is in a third one, or the two are one file.',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'suite-knows-no-store',
      comment: 'What tests any store imports none of them, only the contract.',
      severity: 'error',
      from: {
        path: '^src/(nemesis|run|report|nightly|cli/serve)/',
        pathNot: ['\\.test\\.ts$', '/testing/'],
      },
      to: { path: '^src/(systems|store)/' },
    },
    {
      name: 'core-knows-no-extension',
      comment: "Only commands and entry points load a user's store, or make a report to share.",
      severity: 'error',
      from: { path: '^src/(?!(user-stores|share|cli)/)[^/]+/', pathNot: '/testing/' },
      to: { path: '^src/(user-stores|share)/' },
    },
    {
      name: 'each-kind-of-store-alone',
      comment: 'What two kinds of store need is in src/user-stores/common.',
      severity: 'error',
      from: { path: '^src/user-stores/([^/]+)/', pathNot: '/testing/' },
      to: { path: '^src/user-stores/', pathNot: '^src/user-stores/($1|common)/' },
    },
    {
      name: 'search-stands-alone',
      comment:
        'Histories, models and the search can be read without the methods that build on them.',
      severity: 'error',
      from: { path: '^checker/core/', pathNot: '/testing\\.ts$' },
      to: { path: '^checker/(verdict|faster|formats|in-your-tests)/' },
    },
    {
      name: 'library-knows-no-command',
      comment: 'The library and its threads work without the command line.',
      severity: 'error',
      from: { path: '^src/[^/]+$' },
      to: { path: '^src/cli/' },
    },
    {
      name: 'report-types-only',
      comment:
        'A page is made from the results folder: of src/run, it needs types, findings/ and migration/.',
      severity: 'error',
      from: { path: '^src/report/', pathNot: '\\.test\\.ts$' },
      to: {
        path: '^src/run/',
        pathNot: '^src/run/(findings|migration)/',
        dependencyTypesNot: ['type-only'],
      },
    },
    {
      name: 'nights-decide-without-pages',
      comment:
        'In src/nightly, only pages/ words a night. Besides it, only the files that write the report of a run use src/report.',
      severity: 'error',
      from: {
        path: '^src/nightly/',
        pathNot:
          '^src/nightly/(pages/|testing/|shards/merge|runs/(tasks|run-in-folder|shrink-played))',
      },
      to: { path: '^src/report/' },
    },
    {
      name: 'nights-end-with-pages',
      comment: 'Only the code that ends a night writes its page.',
      severity: 'error',
      from: {
        path: '^src/nightly/',
        pathNot: '^src/nightly/(pages/|testing/|shards/merge|whole-night)',
      },
      to: { path: '^src/nightly/pages/' },
    },
    {
      name: 'sockets-below-the-host',
      comment: 'src/store/server above host/ has no sockets, files or clock of its own.',
      severity: 'error',
      from: { path: '^src/store/server/', pathNot: ['^src/store/server/host/', '\\.test\\.ts$'] },
      to: { path: '^(node:)?(net|http|fs|os|child_process|timers|perf_hooks)(/|$)' },
    },
  ],
  options: {
    tsPreCompilationDeps: true,
    tsConfig: { fileName: 'tsconfig.json' },
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '\\.test\\.ts$' },
  },
};
