/** What a night tests. */
export interface NightStore {
  /** The folder of an example. */
  readonly system: string;
  /** The value of its setting `version`, if it has one. For claims about an upgrade: `a..b`. */
  readonly version?: string | undefined;
}

/** How to look for a bug without a scenario. */
export interface DefaultNight extends NightStore {
  /** Matches the symptom of a violation that this bug causes, or the key of one of its findings. */
  readonly signs: RegExp;
  /**
   * A kind of fault, or a part of a crash point, that must have come before, if other bugs have the
   * same signs.
   */
  readonly after?: string;
  /** The `after` of another bug of this release. What follows it does not count for this bug. */
  readonly notAfter?: string;
}

/** A bug of a released store. */
export interface ReleasedBug {
  /** The name that its project uses. */
  readonly id: string;
  /** Its report, or a page of ours that says what is known. */
  readonly url: string;
  readonly what: string;
  readonly brokenRelease: string;
  /** The id of another row, if this one looks for the same bug in another way. */
  readonly sameAs?: string;
  /** The part of splitbrain that we developed with this bug in view. */
  readonly guided?: string;
  /** Or the reason why no default night can find it. */
  readonly night: DefaultNight | string;
}

/** Such a bug, with the scenario that finds it. */
export interface KnownBug extends ReleasedBug {
  /** For `run`; or a script (`.js`) that prints a history, which must be serializable. */
  readonly scenario: string;
  /** For `fixedRelease`, if that is the same release with other faults. */
  readonly controlScenario?: string;
  /** The options that choose a release. */
  optionsOf(release: string): readonly string[];
  /** What has to be built first: a folder with a program in Go, as WebAssembly. */
  readonly program?: string;
  readonly fixedRelease: string;
}

const ETCD = 'examples/etcd';
const HASHICORP_RAFT = 'examples/hashicorp-raft';
const NATS = 'examples/nats';
const POSTGRES = 'examples/postgres';
const ZOOKEEPER = 'examples/zookeeper';
const IN_ORDER = 'v1.7.3 with heartbeats in order';
const WITHOUT_PRE_VOTE = 'v1.7.3 without pre-votes';
const HASHICORP_NODE = `${HASHICORP_RAFT}/hashicorp-raft.wasm`;
const NO_DAMAGE = 'random runs damage no files';
const MISSING_WRITE = /^(lost write|missed write|stale read)/;
const IN_DEFRAGMENTATION = 'db.tmp';
const NOT_SERIALIZABLE = /^not serializable/;

const releaseOf = (system: string) => (release: string) => [
  '--system',
  system,
  '--set',
  `version=${release}`,
];

export function hasScenario(bug: ReleasedBug): bug is KnownBug {
  return 'scenario' in bug;
}

export const BUGS: readonly (KnownBug | ReleasedBug)[] = [
  {
    id: 'etcd#14370',
    url: 'https://github.com/etcd-io/etcd/issues/14370',
    what: 'a single member acknowledges a write before it has synced its log',
    guided: 'crash points',
    optionsOf: releaseOf(`${ETCD}/one-node`),
    scenario: `${ETCD}/track-record/14370-lost-write.yaml`,
    brokenRelease: 'v3.5.4',
    fixedRelease: 'v3.6.16',
    night: { system: `${ETCD}/one-node`, version: 'v3.5.4', signs: MISSING_WRITE },
  },
  {
    id: 'etcd#14685',
    url: 'https://github.com/etcd-io/etcd/issues/14685',
    what: 'a member that crashes while it defragments applies writes twice',
    guided: 'crash points',
    optionsOf: releaseOf(ETCD),
    scenario: `${ETCD}/track-record/14685-applied-twice.yaml`,
    brokenRelease: 'v3.5.4',
    fixedRelease: 'v3.6.16',
    night: {
      system: ETCD,
      version: 'v3.5.4',
      signs: /^not linearizable|different states$/,
      after: IN_DEFRAGMENTATION,
    },
  },
  {
    id: 'etcd after a snapshot',
    url: `../../${ETCD}/track-record/README.md#3616-a-power-cut-after-a-snapshot`,
    what: 'a member that loses power just after it has installed a snapshot goes back to its old data',
    guided: 'chains',
    optionsOf: () => releaseOf(ETCD)('v3.6.16'),
    scenario: `${ETCD}/track-record/snapshot-power-cut.yaml`,
    controlScenario: `${ETCD}/track-record/snapshot-crash.yaml`,
    brokenRelease: 'v3.6.16',
    fixedRelease: 'v3.6.16 with a crash instead',
    night: {
      system: ETCD,
      version: 'v3.6.16',
      signs: /^(lost write|missed write|stale read)|member unknown/,
    },
  },
  {
    id: 'etcd#15271',
    url: 'https://github.com/etcd-io/etcd/issues/15271',
    what: 'after a member has installed a snapshot, its watches repeat old events',
    guided: 'chains, the classic `long-absence`',
    optionsOf: releaseOf(ETCD),
    scenario: `${ETCD}/track-record/15271-repeated-events.yaml`,
    brokenRelease: 'v3.5.7',
    fixedRelease: 'v3.6.16',
    night: { system: ETCD, version: 'v3.5.7', signs: /^repeated event/ },
  },
  {
    id: 'etcd#17529',
    url: 'https://github.com/etcd-io/etcd/issues/17529',
    what: 'after a compaction, a slow watch skips events without an error',
    optionsOf: releaseOf(ETCD),
    scenario: `${ETCD}/track-record/17529-starved-watch.yaml`,
    brokenRelease: 'v3.5.12',
    fixedRelease: 'v3.6.16',
    night: { system: ETCD, version: 'v3.5.12', signs: /^missing event/ },
  },
  {
    id: 'etcd#19179',
    url: 'https://github.com/etcd-io/etcd/issues/19179',
    what: 'after a crash in a compaction at a delete, a watch from that revision misses the delete',
    optionsOf: releaseOf(ETCD),
    scenario: `${ETCD}/track-record/19179-lost-delete.yaml`,
    brokenRelease: 'v3.5.16',
    fixedRelease: 'v3.6.16',
    night: { system: ETCD, version: 'v3.5.16', signs: /^missing event/ },
  },
  {
    id: 'etcd#19557',
    url: 'https://github.com/etcd-io/etcd/issues/19557',
    what: 'after an upgrade, members that were promoted count as learners again',
    guided: 'replacements before an upgrade',
    optionsOf: (releases) => ['--system', `${ETCD}/upgrade`, '--upgrade', `version=${releases}`],
    scenario: `${ETCD}/track-record/19557-learners-again.yaml`,
    brokenRelease: 'v3.5.4..v3.6.16',
    fixedRelease: 'v3.5.37..v3.6.16',
    night: { system: `${ETCD}/upgrade`, version: 'v3.5.4..v3.6.16', signs: /learner/ },
  },
  {
    id: 'etcd#20418',
    url: 'https://github.com/etcd-io/etcd/issues/20418',
    what: 'after a leader was frozen, it answers linearizable reads with old data',
    guided: 'the classic `old-answers`',
    optionsOf: releaseOf(ETCD),
    scenario: `${ETCD}/track-record/20418-stale-reads.yaml`,
    brokenRelease: 'v3.6.8',
    fixedRelease: 'v3.6.12',
    night: { system: ETCD, version: 'v3.6.8', signs: /^(stale read|missed write)/ },
  },
  {
    id: 'etcd#13766',
    url: 'https://github.com/etcd-io/etcd/issues/13766',
    what: 'a member that crashes under load loses a write that the others have',
    optionsOf: releaseOf(`${ETCD}/under-load`),
    scenario: `${ETCD}/track-record/13766-lost-writes.yaml`,
    brokenRelease: 'v3.5.0',
    fixedRelease: 'v3.6.12',
    night: {
      system: `${ETCD}/under-load`,
      version: 'v3.5.0',
      signs: MISSING_WRITE,
      notAfter: IN_DEFRAGMENTATION,
    },
  },
  {
    id: 'etcd#13766 on the plain example',
    sameAs: 'etcd#13766',
    url: 'https://github.com/etcd-io/etcd/issues/13766',
    what: 'the same bug, without the load generator of `under-load`',
    brokenRelease: 'v3.5.0',
    night: {
      system: ETCD,
      version: 'v3.5.0',
      signs: MISSING_WRITE,
      notAfter: IN_DEFRAGMENTATION,
    },
  },
  {
    id: 'etcd after a flipped bit',
    url: `../../${ETCD}/track-record/README.md`,
    what: 'a member whose database is damaged serves the wrong value, and does not notice',
    optionsOf: () => releaseOf(ETCD)('v3.6.16'),
    scenario: `${ETCD}/track-record/flipped-database.yaml`,
    controlScenario: `${ETCD}/track-record/flipped-log.yaml`,
    brokenRelease: 'v3.6.16',
    fixedRelease: 'v3.6.16 with the bit in its log',
    night: NO_DAMAGE,
  },
  {
    id: 'ZOOKEEPER-4925',
    url: 'https://issues.apache.org/jira/browse/ZOOKEEPER-4925',
    what: 'a server that has caught up and then leads does not pass on what it had missed',
    guided: 'chains, the classic `pass-it-on`',
    optionsOf: releaseOf(ZOOKEEPER),
    scenario: `${ZOOKEEPER}/4925-lost-writes.yaml`,
    brokenRelease: '3.9.3',
    fixedRelease: '3.9.6',
    night: {
      system: ZOOKEEPER,
      version: '3.9.3',
      signs: /^not linearizable/,
      notAfter: 'disk-error',
    },
  },
  {
    id: 'ZOOKEEPER-2354',
    url: 'https://github.com/apache/zookeeper/pull/1109',
    what: 'a server that goes down while it catches up with a new epoch cannot start again',
    optionsOf: () => releaseOf(ZOOKEEPER)('3.9.6'),
    scenario: `${ZOOKEEPER}/2354-failed-restart.yaml`,
    controlScenario: `${ZOOKEEPER}/2354-earlier-cut.yaml`,
    brokenRelease: '3.9.6',
    fixedRelease: '3.9.6 with an earlier cut',
    night: { system: ZOOKEEPER, version: '3.9.6', signs: /The current epoch/ },
  },
  {
    id: 'ZOOKEEPER-4837',
    url: 'https://github.com/apache/zookeeper/pull/2172',
    what: 'a server that won an election and crashed keeps writes that the others have dropped',
    guided: 'the classic `dead-writes`',
    optionsOf: () => releaseOf(ZOOKEEPER)('3.9.6'),
    scenario: `${ZOOKEEPER}/4837-dead-writes.yaml`,
    controlScenario: `${ZOOKEEPER}/4837-no-election.yaml`,
    brokenRelease: '3.9.6',
    fixedRelease: '3.9.6 with an earlier crash',
    night: {
      system: ZOOKEEPER,
      version: '3.9.6',
      signs: /^not linearizable/,
      notAfter: 'disk-error',
    },
  },
  {
    id: 'ZOOKEEPER-4882',
    url: 'https://github.com/apache/zookeeper/pull/2268',
    what: 'a leader whose sync has failed joins again with a hole in its log, and then cannot start',
    guided: 'the classic `failed-sync`',
    optionsOf: () => releaseOf(ZOOKEEPER)('3.9.6'),
    scenario: `${ZOOKEEPER}/4882-hole-in-log.yaml`,
    controlScenario: `${ZOOKEEPER}/4882-crash.yaml`,
    brokenRelease: '3.9.6',
    fixedRelease: '3.9.6 with a crash instead',
    night: {
      system: ZOOKEEPER,
      version: '3.9.6',
      signs: /IllegalStateException|^not linearizable/,
      after: 'disk-error',
    },
  },
  {
    id: 'nats#6459',
    url: 'https://github.com/nats-io/nats-server/pull/6459',
    what: 'a replica that is shut down while it catches up differs from the others',
    guided: 'the classic `stop-in-catch-up`',
    brokenRelease: '2.10.24',
    night: { system: NATS, version: '2.10.24', signs: /lost/ },
  },
  {
    id: 'nats#6888',
    url: 'https://github.com/nats-io/nats-server/issues/6888',
    what: 'after some crashes, the cluster has forgotten its stream',
    brokenRelease: '2.10.22',
    night: { system: NATS, version: '2.10.22', signs: /^outage/ },
  },
  {
    id: 'NATS after a flipped bit',
    url: `../../${NATS}/README.md`,
    what: 'a replica drops a damaged message, and leads without it',
    optionsOf: () => releaseOf(NATS)('2.12.1'),
    scenario: `${NATS}/flipped-bit.yaml`,
    controlScenario: `${NATS}/crash.yaml`,
    brokenRelease: '2.12.1',
    fixedRelease: '2.12.1 without the damage',
    night: NO_DAMAGE,
  },
  {
    id: 'hashicorp/raft#695',
    url: 'https://github.com/hashicorp/raft/issues/695',
    what: 'an old leader writes an entry in the term of its successor, and their logs differ for ever',
    guided: 'the classic `mute-leader`',
    program: HASHICORP_RAFT,
    optionsOf: (release) => [
      '--node',
      release === IN_ORDER ? `'${HASHICORP_NODE} -heartbeats-in-order'` : HASHICORP_NODE,
    ],
    scenario: `${HASHICORP_RAFT}/issue-695.yaml`,
    brokenRelease: 'v1.7.3',
    // The library has no release without the bug.
    fixedRelease: IN_ORDER,
    night: { system: HASHICORP_RAFT, signs: /^not linearizable|log matching/ },
  },
  {
    id: 'hashicorp/raft with a stale leader',
    url: `../../${HASHICORP_RAFT}/README.md#a-candidate-with-a-stale-leader`,
    what: 'a candidate that got a snapshot refuses pre-votes after its sender has failed, so a majority elects no leader',
    guided: 'the classic `laggard-and-dead-leader`, prolonged standstills',
    program: HASHICORP_RAFT,
    optionsOf: (release) => [
      '--node',
      release === WITHOUT_PRE_VOTE ? `'${HASHICORP_NODE} -no-pre-vote'` : HASHICORP_NODE,
    ],
    scenario: `${HASHICORP_RAFT}/stale-leader.yaml`,
    brokenRelease: 'v1.7.3',
    // v1.8.0 has the bug, too.
    fixedRelease: WITHOUT_PRE_VOTE,
    night: { system: HASHICORP_RAFT, signs: /^outage without a leader/ },
  },
  {
    id: 'PostgreSQL 12.3',
    url: 'https://jepsen.io/analyses/postgresql-12.3',
    what: 'SERIALIZABLE misses a conflict on a row that was just inserted and updated',
    guided: 'the classic `contention`',
    optionsOf: releaseOf(POSTGRES),
    scenario: `${POSTGRES}/track-record/contention.yaml`,
    brokenRelease: '12.3',
    fixedRelease: '15',
    night: { system: POSTGRES, version: '12.3', signs: NOT_SERIALIZABLE },
  },
  {
    id: 'PostgreSQL 18.6 in fixed steps',
    url: `../../${POSTGRES}/track-record/README.md`,
    what: 'SERIALIZABLE commits a write skew if 1,500 other transactions commit meanwhile',
    optionsOf: (release) => ['18.6', release === '18.6' ? '1500' : '1000'],
    scenario: `${POSTGRES}/track-record/write-skew.js`,
    brokenRelease: '18.6',
    // No release without the bug is known.
    fixedRelease: '18.6 with only 1,000 others',
    night: { system: POSTGRES, version: '18.6', signs: NOT_SERIALIZABLE },
  },
  {
    id: 'PostgreSQL 18.6 under load',
    sameAs: 'PostgreSQL 18.6 in fixed steps',
    url: `../../${POSTGRES}/track-record/README.md`,
    what: 'the same bug, with random transactions beside up to 5,000 unrelated ones a second',
    guided: 'the classic `contention`',
    optionsOf: (release) => [
      ...releaseOf(`${POSTGRES}/under-load`)('18.6'),
      ...(release === '18.6' ? [] : ['--set', 'others=read-committed']),
    ],
    scenario: `${POSTGRES}/track-record/contention.yaml`,
    brokenRelease: '18.6',
    fixedRelease: '18.6 with the others READ COMMITTED',
    night: { system: `${POSTGRES}/under-load`, version: '18.6', signs: NOT_SERIALIZABLE },
  },
];
