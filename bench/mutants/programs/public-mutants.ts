// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code

// This list was chosen without regard to what runs find. To keep its score meaningful, do not
// change a mistake, and drop one only if it provably does no harm.

import { LEASE_READS, type ProgramMutant } from './program.ts';

/** A mistake from a fix or an issue of a public store, adapted to its host. */
export interface PublicMutant extends ProgramMutant {
  readonly area: string;
  /** On GitHub: `owner/repo#issue` or `owner/repo@commit`. */
  readonly source: string;
}

type Entry = Omit<PublicMutant, 'area'>;

const READS: readonly Entry[] = [
  {
    id: 'R1',
    mistake: 'A new leader uses its commit index for reads before it has committed an entry.',
    source: 'etcd-io/etcd#7331',
    example: 'full-raft',
    changes: [
      [
        'leader.ts',
        'Math.max(this.#server.replica.commitIndex, this.#firstIndex)',
        'this.#server.replica.commitIndex',
      ],
    ],
  },
  {
    id: 'R2',
    mistake: 'Late replies to earlier heartbeats confirm a read.',
    source: 'etcd-io/etcd#20418',
    example: 'full-raft',
    changes: [['leader.ts', 'Math.max(follower.round, reply.round)', 'this.#round']],
  },
  {
    id: 'R3',
    mistake: 'A restarted node votes while the lease that it granted still lasts.',
    source: 'tikv/tikv#15035',
    example: 'full-raft',
    changes: [
      LEASE_READS,
      ['server.ts', '  #leaderContactMs = readClockMs();', '  #leaderContactMs = -Infinity;'],
    ],
  },
  {
    id: 'R4',
    mistake: 'It measures leases with the wall clock.',
    source: 'sofastack/sofa-jraft#26',
    example: 'full-raft',
    changes: [LEASE_READS, ['settings.ts', 'performance.now()', 'Date.now()']],
  },
  {
    id: 'R5',
    mistake: 'A leader trusts its lease until a periodic check makes it step down.',
    source: 'sofastack/sofa-jraft#34',
    example: 'full-raft',
    changes: [LEASE_READS, ['leader.ts', ' && readClockMs() < this.#leaseEndMs', '']],
  },
];

const STORAGE: readonly Entry[] = [
  {
    id: 'D1',
    mistake: 'It appends after a torn tail, so the next recovery drops the new records.',
    source: 'pmcfadin/cqlite#1379',
    example: 'raft-ts',
    changes: [
      ['disk.ts', "`${path}.new`, 'w'", "path, 'a'"],
      ['disk.ts', '    fs.renameSync(`${path}.new`, path);\n', ''],
    ],
  },
  {
    id: 'D2',
    mistake: 'It syncs again after a failed sync, and trusts the success.',
    source: 'cockroachdb/cockroach#37216',
    example: 'raft-ts',
    changes: [
      [
        'disk.ts',
        '    fs.fsyncSync(this.#file);',
        '    try { fs.fsyncSync(this.#file); } catch { fs.fsyncSync(this.#file); }',
      ],
    ],
  },
  {
    id: 'D3',
    mistake: 'It does not sync the folder after a rename.',
    source: 'pmcfadin/cqlite#399',
    example: 'full-raft',
    changes: [['files.ts', '  fs.fsyncSync(folder);\n', '']],
  },
  {
    id: 'D4',
    mistake: 'It overwrites its snapshot in place.',
    source: 'uwplse/verdi-raft#51',
    example: 'full-raft',
    changes: [
      [
        'disk.ts',
        'fs.closeSync(replaceFile(this.#snapshotPath, snapshot));',
        'fs.writeFileSync(this.#snapshotPath, encodeRecord(snapshot), { flush: true });',
      ],
    ],
  },
  {
    id: 'D5',
    mistake: 'It takes a torn tail for corruption, and refuses to start.',
    source: 'JDRaftKeeper/RaftKeeper#392',
    example: 'raft-ts',
    changes: [
      ['disk.ts', '.slice(0, -1)', '.filter(Boolean)'],
      ['disk.ts', ' break;', " throw new Error('the log is corrupted');"],
    ],
  },
];

const COUNTING: readonly Entry[] = [
  {
    id: 'Q1',
    mistake: 'Half of an even number of nodes can commit an entry.',
    source: 'hashicorp/raft@163a55f',
    example: 'raft-ts',
    changes: [['server.ts', 'indices.length / 2', '(indices.length - 1) / 2']],
  },
  {
    id: 'Q2',
    mistake: 'A candidate counts a duplicated vote twice.',
    source: 'xnnyygn/xraft#27',
    example: 'raft-ts',
    changes: [['server.ts', 'this.votes.add(from)', 'this.votes.add(from + this.votes.size)']],
  },
  {
    id: 'Q3',
    mistake: 'A candidate counts a late pre-vote as a vote.',
    source: 'canonical/raft@0ed4553',
    example: 'full-raft',
    changes: [['server.ts', ' || type !== `${this.#campaign.type}Reply`', '']],
  },
  {
    id: 'Q4',
    mistake: 'One node less than a majority can confirm a read.',
    source: 'async-raft/async-raft#143',
    example: 'full-raft',
    changes: [['leader.ts', 'majority - 1]', "majority - (field === 'round' ? 2 : 1)]"]],
  },
  {
    id: 'Q5',
    mistake: 'A leader keeps the match indexes of its last term in office.',
    source: 'atomix/copycat#29',
    example: 'raft-ts',
    changes: [['server.ts', 'this.matchIndex[other] = 0', 'this.matchIndex[other] ??= 0']],
  },
];

const SNAPSHOTS: readonly Entry[] = [
  {
    id: 'S1',
    mistake: 'A follower installs a snapshot that is older than its state.',
    source: 'etcd-io/raft@f3e61d4',
    example: 'full-raft',
    changes: [
      ['replica.ts', '    if (snapshot.lastIncludedIndex <= this.commitIndex) return;\n', ''],
    ],
  },
  {
    id: 'S2',
    mistake: 'A follower drops the entries after a snapshot that matches its log.',
    source: 'etcd-io/raft@80615be',
    example: 'full-raft',
    changes: [
      [
        'replica.ts',
        '    this.#restore(snapshot);',
        '    this.#disk.setLog(snapshot.lastIncludedIndex + 1, []); this.#restore(snapshot);',
      ],
    ],
  },
  {
    id: 'S3',
    mistake: 'A voter whose whole log is in its snapshot takes its last term for 0.',
    source: 'eBay/NuRaft#668',
    example: 'full-raft',
    changes: [
      [
        'server.ts',
        'const { lastIndex, lastTerm } = this.disk;',
        'const { lastIndex } = this.disk; const lastTerm = this.disk.entryAt(lastIndex)?.term ?? 0;',
      ],
    ],
  },
  {
    id: 'S4',
    mistake: 'It refuses to start if its log ends before its snapshot.',
    source: 'canonical/raft#199',
    example: 'full-raft',
    changes: [
      [
        'disk.ts',
        '    this.#file = this.#rewrite(saved);',
        "    if (this.lastIndex < saved.lastIncludedIndex) throw new Error('the log is too short'); this.#file = this.#rewrite(saved);",
      ],
    ],
  },
  {
    id: 'S5',
    mistake: 'A follower ends if it gets a chunk of a snapshot without the earlier ones.',
    source: 'logcabin/logcabin#174',
    example: 'full-raft',
    changes: [
      [
        'replica.ts',
        'if (offset !== this.#download.data.length)',
        "if (offset > this.#download.data.length) throw new Error('a chunk is missing');\n    if (offset < this.#download.data.length)",
      ],
    ],
  },
];

const CLIENTS: readonly Entry[] = [
  {
    id: 'C1',
    mistake: 'A leader that steps down refuses requests that are already in its log.',
    source: 'RedisLabs/redisraft#23',
    example: 'full-raft',
    changes: [
      [
        'server.ts',
        'if (this.#leader !== null) this.#resetTimer();',
        `if (this.#leader !== null) {
      this.#resetTimer();
      for (const request of this.replica.listWaiting()) {
        this.replica.answer(request, { type: 'error', code: ERRORS.unavailable });
      }
    }`,
      ],
    ],
  },
  {
    id: 'C2',
    mistake:
      'A node refuses a request whose entry it cuts off, although another node may commit it.',
    source: 'databendlabs/openraft#2100',
    example: 'raft-ts',
    changes: [
      [
        'server.ts',
        'if (firstNew >= 0) this',
        `for (const { request } of firstNew < 0 ? [] : log.slice(prevLogIndex + 1 + firstNew)) {
      if (!request || !this.waiting.delete(request.client + ' ' + request.id)) continue;
      this.send(request.client, { type: 'error', code: ERRORS.unavailable, in_reply_to: request.id });
    }
    if (firstNew !== -1) this`,
      ],
    ],
  },
  {
    id: 'C3',
    mistake: 'A leader that sees a new term acknowledges the writes that are still in its log.',
    source: 'redpanda-data/redpanda#3003',
    example: 'raft-ts',
    changes: [
      [
        'server.ts',
        "if (this.role === 'leader') this.resetElectionTimer();",
        `if (this.role === 'leader') {
      this.resetElectionTimer();
      for (const { request } of this.disk.log.slice(this.commitIndex + 1)) {
        if (request?.command.type !== 'write') continue;
        if (!this.waiting.delete(request.client + ' ' + request.id)) continue;
        this.send(request.client, { type: 'write_ok', in_reply_to: request.id });
      }
    }`,
      ],
    ],
  },
  {
    id: 'C4',
    mistake:
      'The ids of proposals can repeat, here after a restart, so new writes are skipped as duplicates.',
    source: 'dgraph-io/dgraph#7741',
    example: 'raft-ts',
    changes: [
      ['server.ts', '  lastMessageId = 0;', '  proposals = 0; lastMessageId = 0;'],
      ['server.ts', 'id, command }', "id, command, proposal: this.id + '-' + this.proposals++ }"],
      ['store.ts', '{ client, id, command }', '{ proposal, command }'],
      [
        'store.ts',
        'has(`${client} ${id}`)) return null;',
        "has(proposal) && command.type !== 'read') return { type: command.type + '_ok' };",
      ],
      ['store.ts', 'add(`${client} ${id}`)', 'add(proposal)'],
    ],
  },
  {
    id: 'C5',
    mistake: 'It retries a write whose outcome is unknown, and executes both copies.',
    source: 'etcd-io/etcd#14890',
    example: 'full-raft',
    changes: [['store.ts', '    if (id <= (this.#sessions.get(client) ?? -1)) return null;\n', '']],
  },
];

const LIVENESS: readonly Entry[] = [
  {
    id: 'L1',
    mistake: 'A voter refuses a shorter log even if it ends in a later term.',
    source: 'hashicorp/raft@441bd09',
    example: 'raft-ts',
    changes: [
      [
        'server.ts',
        'lastLogTerm > lastTerm || (lastLogTerm === lastTerm',
        '(lastLogTerm >= lastTerm',
      ],
    ],
  },
  {
    id: 'L2',
    mistake:
      'A node that is one term behind grants pre-votes in its own term, so they are ignored.',
    source: 'canonical/raft@da1ee05',
    example: 'full-raft',
    changes: [
      ['server.ts', 'voteGranted ? request.term : currentTerm', 'currentTerm'],
      ['server.ts', 'term === this.#campaign.term', 'term >= this.disk.currentTerm'],
      ['server.ts', '&& body.voteGranted', '&& body.term === this.disk.currentTerm + 1'],
    ],
  },
  {
    id: 'L3',
    mistake: 'A leader never sends a lost snapshot again.',
    source: 'dgraph-io/dgraph#2707',
    example: 'full-raft',
    changes: [['leader.ts', ' && readClockMs() - transfer.startMs < SNAPSHOT_RETRY_MS', '']],
  },
  {
    id: 'L4',
    mistake: 'Flow control counts lost entries as in flight forever.',
    source: 'etcd-io/raft@e419ba5',
    example: 'full-raft',
    changes: [['progress.ts', '    this.#entriesInFlight = 0;\n', '']],
  },
  {
    id: 'L5',
    mistake: 'A leader needs one node more than a majority to commit.',
    source: 'ben-ng/gaggle#15',
    example: 'raft-ts',
    changes: [['server.ts', '[this.lastIndex, ...Object', '[0, ...Object']],
  },
];

export const PUBLIC_MUTANTS: readonly PublicMutant[] = Object.entries({
  'reads and leases': READS,
  'storage and recovery': STORAGE,
  counting: COUNTING,
  snapshots: SNAPSHOTS,
  clients: CLIENTS,
  liveness: LIVENESS,
}).flatMap(([area, entries]) => entries.map((entry) => ({ ...entry, area })));
