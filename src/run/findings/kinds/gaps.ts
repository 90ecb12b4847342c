import { aside, type Phrase, phrase } from '../../../../checker/core/models/phrase.ts';
import { plural } from '../../../../checker/plural.ts';
import { advise, describeRestarts } from '../../../base/diagnosis.ts';
import { formatSeconds, NS_PER_S } from '../../../base/time.ts';
import { describeActivity } from '../activity-wording.ts';
import { type Finding, type GapFinding, SEEMED_BROKEN } from '../finding.ts';
import { describePromise } from '../promise.ts';
import { adviseOnDoubt, describeDoubt } from '../rule-wording.ts';
import { type FindingKinds, join } from './kind.ts';

/** The ways in which a run is too weak to prove anything. */
export const GAPS: FindingKinds<GapFinding> = {
  'ended early': {
    key: ({ how, plannedNs }) => `the run was ${how} after ….… s of ${plannedNs / NS_PER_S} s`,
    word: (finding) => describeEarlyEnd(finding),
    says: 'the run was … after',
    advice: 'Let the run finish.',
  },
  'no operations': {
    key: 'no operation was recorded',
    word: () => 'no operation was recorded',
    says: 'no operation was recorded',
    advice: 'Raise --rate, or remove the step of the scenario that stops the clients.',
  },
  'no traces': {
    key: 'the nodes left no traces to check',
    word: () => 'the nodes left no traces to check',
    says: 'the nodes left no traces to check',
    advice: "Read the nodes' logs: they may say why no trace was written.",
  },
  'incomplete traces': {
    key: 'incomplete traces',
    word: ({ kind, detail }) => join(kind, ': ', detail),
    says: 'incomplete traces',
    advice: 'Check that the disk has space, and run again.',
  },
  'no events': {
    key: 'no events',
    word: () => join('no watch delivered an event', '; ', 'their errors are in watches.jsonl'),
    says: 'no watch delivered an event',
    advice: "Read the errors in watches.jsonl, and try the client's watch with 'doctor'.",
    guide: '../watches.md',
  },
  'check inconclusive': {
    key: 'the check was inconclusive',
    word: ({ exhausted }) => join('the check was inconclusive', ': ', exhausted),
    says: 'the check was inconclusive',
    advice: 'Give the check more time and memory.',
  },
  'weak phase': {
    key: ({ phase }) => `only … reads and … writes succeeded in phase '${phase}'`,
    word: ({ phase, okReads, okWrites, needed, waitedNs, error }) => {
      const counts = `${plural(okReads, 'read')} and ${plural(okWrites, 'write')}`;
      const wait =
        waitedNs === undefined ? '' : `, and the run waited ${formatSeconds(waitedNs, 0)} for them`;
      const why = error === undefined ? '' : `; the most frequent error was '${error}'`;
      return join(
        `only ${counts} succeeded in phase '${phase}'`,
        '; ',
        `a verdict needs ${needed} of each${wait}${why}`,
      );
    },
    says: 'a verdict needs',
    advice:
      'Too few operations succeeded. Fix their most frequent error, or use a longer --duration or a higher --rate.',
  },
  'mostly timed out': {
    key: 'most operations timed out',
    word: ({ timeout, timedOut, operations, phase }) => {
      const which = phase === undefined ? '' : ` of the ${phase}`;
      const when = timeout === 'connect' ? ' while connecting' : '';
      return join(
        `most operations${which} timed out${when} (${timedOut} of ${operations})`,
        '; ',
        `if the store or its client needs longer, raise 'timeouts.${timeout}' in splitbrain.yaml`,
      );
    },
    says: 'most operations … timed out',
    advice: 'Raise the timeout named in the message.',
    guide: 'roles.md#timeouts',
  },
  'disturbed nodes': {
    key: 'Kubernetes restarted nodes, or kept them down',
    word: ({ nodes }) => {
      const advice = nodes.map((facts) => advise(facts, 'restart')).find(Boolean);
      const restarts = describeRestarts(nodes);
      return advice ? join(restarts, '. ', advice.trimStart()) : restarts;
    },
    names: 'which nodes Kubernetes has restarted',
    advice:
      'Find out why Kubernetes has restarted the pods. A liveness probe may fail during faults.',
    guide: 'kubernetes.md',
  },
  'links bypassed': {
    key: 'the operations did not pass through the links to the nodes',
    word: ({ operations, requests, otherAddresses }) => {
      const others =
        otherAddresses.length === 0 ? '' : `, and the client tried ${otherAddresses.join(', ')}`;
      return join(
        "the operations did not pass through splitbrain's links to the nodes",
        ': ',
        `${operations} succeeded, but the links carried ${plural(requests, 'request')}${others}; let the client use only the addresses that it gets (see docs/drivers.md)`,
      );
    },
    says: "did not pass through splitbrain's links",
    advice:
      'Your client takes a route that faults cannot reach. Let it use only the addresses that splitbrain gives it.',
    guide: 'roles.md#clients-that-connect-elsewhere',
  },
  'fault disproved': {
    key: 'operations succeeded across a cut',
    word: ({ id, what, operations }) =>
      join(
        `${plural(operations, 'operation')} succeeded across a cut`,
        ', ',
        `so fault ${id} (${what}) did not hold; let each client use only its own connections, to the addresses that it gets (see docs/drivers.md)`,
      ),
    says: 'succeeded across a cut',
    advice:
      'Find out how the client reaches the store without its own links. Look for a pool of connections that it shares, or for a fixed address.',
    guide: 'roles.md#clients-that-connect-elsewhere',
  },
  'untested activity': {
    key: 'the run lacked faults that the nodes need',
    word: ({ activity, kinds }) =>
      join(describeActivity(activity), ', ', `but the run had no ${kinds.join(' and no ')}`),
    says: 'after their trial, but the run had no',
    advice: 'Request that fault with --faults, or use a longer --duration.',
    guide: 'programs.md#the-data-folder',
  },
  'ignored delete': {
    key: 'a delete left its value',
    word: () =>
      join("the client's delete succeeded before any fault", ', ', 'but the value stayed'),
    says: 'but the value stayed',
    advice:
      "Your store or your client ignores deletes. If the method 'delete' has another purpose, rename it.",
    guide: 'clients.md#deletes-and-large-values',
  },
  'scenario missed': {
    key: 'the scenario did not happen in … rounds',
    word: ({ rounds, detail }) =>
      join(`the scenario did not happen in ${plural(rounds, 'round')}`, ': ', detail),
    says: 'the scenario did not happen',
    advice: 'Change the step named in the message, or give the scenario a longer --duration.',
    guide: '../write-a-scenario.md#did-it-happen',
  },
  'endless catch-up': {
    key: 'a node was still catching up',
    word: ({ name, lastedNs }) =>
      join(
        `${name} was still catching up after ${formatSeconds(lastedNs, 0)}`,
        ', ',
        'so it is unknown whether the store recovers',
      ),
    says: 'was still catching up',
    advice:
      "The store is slow, but not stuck. Lower --rate or --duration, so that the node misses less. For your own store, you can also raise 'timeouts.operation' in splitbrain.yaml.",
    guide: 'faults.md#recovery',
  },
  'gave up': {
    key: 'the faults ended early',
    word: ({ waitedNs }) =>
      join(
        'the faults ended early',
        ', because ',
        `the store answered no write for ${formatSeconds(waitedNs, 0)} between two chains`,
      ),
    says: 'the faults ended early',
    advice:
      "Read the nodes' logs. If the store only needs longer to recover, raise 'timeouts.operation' in splitbrain.yaml.",
    guide: 'faults.md#recovery',
  },
  'unread keys': {
    key: '… keys could not be read after the faults',
    word: ({ keys }) => `${plural(keys, 'key')} could not be read after the faults`,
    says: 'could not be read after the faults',
    advice: "Look up the errors of the last reads in the history. Read the nodes' logs too.",
  },
  'late reads': {
    key: 'time ran out during the final reads',
    word: ({ read, keys }) =>
      join(
        `time ran out after ${read} of ${plural(keys, 'key')} were read back`,
        '; ',
        'lower --rate, or raise --concurrency',
      ),
    says: 'were read back',
    advice: 'Lower --rate, or raise --concurrency.',
  },
  'silent nodes': {
    key: 'not every node answered',
    word: ({ detail }) => join('not every node answered', ': ', detail),
    says: 'not every node answered',
    advice: 'Read the log of the silent node, and look for a deadlock.',
    guide: 'programs.md#silent-and-slow-nodes',
  },
  'unread nodes': {
    key: 'not all keys were read through every node',
    word: ({ detail }) => join('not all keys were read through every node', ': ', detail),
    says: 'not all keys were read through every node',
    advice:
      'The store served again, but a node did not answer reads. Read its log, and look for a deadlock.',
    guide: 'programs.md#silent-and-slow-nodes',
  },
  'no convergence': {
    key: 'the nodes did not reach the same state',
    word: ({ detail }) => join('the nodes did not reach the same state', ': ', detail),
    says: 'the nodes did not reach the same state',
    advice:
      "Read the log of the node that lags. If it only needs longer, raise 'timeouts.operation' in splitbrain.yaml.",
  },
  'rule in doubt': {
    key: ({ invariant }) => `'${invariant}' ${SEEMED_BROKEN}`,
    word: (finding) =>
      phrase`${join(describeDoubt(finding), ': ', finding.message)}${aside(`. ${adviseOnDoubt(finding)}`)}`,
    says: 'seemed broken',
    advice:
      "splitbrain has guessed which messages are Raft's votes and appends, and the guess may be wrong. One line in splitbrain.yaml settles that.",
    guide: 'raft-rules.md#from-messages',
  },
  standstill: {
    key: 'the store stood still without its leader',
    word: ({ id, what, lastedNs, canSetElectionTimeout }) => {
      const fix = canSetElectionTimeout
        ? "; if it needs longer, raise 'electionTimeout' in splitbrain.yaml"
        : '';
      return join(
        `the store took no write and showed no new leader for ${formatSeconds(lastedNs, 1)} after fault ${id} ${what}`,
        ', although ',
        `a majority was healthy${fix}; the logs of the other nodes may say what they waited for`,
      );
    },
    says: 'took no write and showed no new leader',
    advice:
      "Read the logs of the other nodes, in the run's nodes folder. If they were only slow to take over, raise electionTimeout in splitbrain.yaml.",
  },
  'unfinished fault': {
    key: ({ fault }) => `the fault '${fault}' may not have ended`,
    word: ({ fault, name, detail }) =>
      join(
        `the fault '${fault}' may not have ended on ${name}`,
        ', ',
        `so it is unknown whether the store recovers: ${detail}; fix it in the client, or raise 'timeouts.fault' in splitbrain.yaml`,
      ),
    says: 'may not have ended',
    advice: "Fix that fault in your client, or raise 'timeouts.fault' in splitbrain.yaml.",
    guide: 'faults.md#faults-of-your-own',
  },
  'unfinished replacement': {
    key: 'a replacement did not finish',
    word: ({ name, detail }) =>
      join(
        `the replacement of ${name} did not finish`,
        ', ',
        `so it is unknown whether the store recovers: ${detail}; the nodes' logs may show whether the client or the store is to blame`,
      ),
    says: 'the replacement of … did not finish',
    advice: "Read the nodes' logs: they may show whether your client or the store is to blame.",
    guide: '../test-an-upgrade.md#replace-a-node',
  },
  'incomplete upgrade': {
    key: 'the upgrade did not finish',
    word: ({ moves, needed, detail }) =>
      join(`the upgrade ended after ${moves} of ${needed} moves`, ': ', detail),
    says: 'the upgrade ended after',
    advice: 'Read the log of the node that was upgraded last.',
    guide: '../test-an-upgrade.md',
  },
  'fault not injected': {
    key: ({ fault }) => `no '${fault}' fault was injected`,
    word: ({ fault }) => `no '${fault}' fault was injected`,
    says: 'fault was injected',
    advice: 'Use a longer --duration or another --seed. The report says why faults were skipped.',
  },
  'fault without effect': {
    key: ({ fault }) => `no '${fault}' fault had a measurable effect`,
    word: ({ fault, injected, detail }) =>
      join(`no '${fault}' fault had a measurable effect (${injected} injected)`, ': ', detail),
    says: 'fault had a measurable effect',
    advice: 'Use a longer --duration, or leave that kind out of --faults.',
    guide: 'faults.md#when-a-fault-counts',
  },
};

/** Says where the run ended, and the result for the part that was recorded. */
function describeEarlyEnd(finding: Extract<Finding, { kind: 'ended early' }>): Phrase {
  const { how, atNs, plannedNs, check } = finding;
  const cut = `the run was ${how} after ${formatSeconds(atNs, 1)} of ${plannedNs / NS_PER_S} s`;
  if (check === null || check.operations === 0) return join(cut, '; ', 'no operation was recorded');
  const { isOrder, describeKept } = describePromise(check);
  if (!isOrder) return join(cut, '; ', 'until then, no answer was wrong');
  if (check.verdict !== 'valid')
    return join(cut, '; ', `the check ended early: ${check.exhausted}`);
  const recorded = `the ${plural(check.operations, 'recorded operation')}`;
  return join(cut, '; ', describeKept(check.operations, recorded));
}
