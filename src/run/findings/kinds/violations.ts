import { keyText, valueText } from '../../../../checker/core/history/text.ts';
import { aside, type Phrase, phrase } from '../../../../checker/core/models/phrase.ts';
import { plural } from '../../../../checker/plural.ts';
import { listShownLines } from '../../../base/failed-restart.ts';
import { nodeName } from '../../../base/network.ts';
import { formatSeconds, NS_PER_MS } from '../../../base/time.ts';
import {
  type DeadNode,
  FAILED_RESTART,
  type Finding,
  isInvariant,
  type ViolationFinding,
  type WrongAnswerFinding,
} from '../finding.ts';
import { type FindingKind, type FindingKinds, join, label } from './kind.ts';

/** The ways in which a store breaks a promise. */
export const VIOLATIONS: FindingKinds<ViolationFinding> = {
  counterexample: {
    key: ({ name }) => name,
    word: ({ name, detail }) => label(name, detail),
    toFailure: ({ name, statement }, plain) => ({
      kind: 'answer',
      name,
      statement: statement ?? plain,
    }),
    names: 'not linearizable, or another anomaly',
    advice:
      "The report shows the operations that contradict each other. Rule out a mistake of your client with 'doctor' first.",
    guide: '../read-a-report.md',
  },
  'trace finding': {
    key: ({ invariant, isAtStart }) => {
      if (isAtStart) return FAILED_RESTART;
      return isInvariant(invariant) ? `broken invariant '${invariant}'` : invariant;
    },
    word: ({ invariant, isAtStart, atNs, detail }) => {
      const name = isInvariant(invariant) ? `broken invariant '${invariant}'` : invariant;
      const when = atNs === null ? '' : ` (${describeMoment(atNs)})`;
      return label(
        isAtStart ? `${FAILED_RESTART}: ${name}` : name,
        phrase`${detail}${aside(when)}`,
      );
    },
    toFailure: (finding, statement) => {
      const { invariant, isAtStart } = finding;
      const name = isInvariant(invariant) ? `broken rule: ${invariant}` : invariant;
      const told = finding.statement ?? statement;
      return { kind: 'other', name: isAtStart ? FAILED_RESTART : name, statement: told };
    },
    says: 'broken invariant',
    advice: 'The report shows the events that break the rule.',
    guide: '../check-raft-rules.md',
  },
  divergence: {
    key: ({ nodeNames }) =>
      `nodes ${nodeNames.join(' and ')} both applied … entries but have different states`,
    word: ({ detail }) => detail,
    toFailure: (_, statement) => ({ kind: 'other', name: 'diverged state', statement }),
    says: 'but have different states',
    advice:
      'Two nodes applied the same entries differently. Look for a state machine that depends on time, chance or order.',
  },
  disagreement: {
    key: 'the nodes disagree at the end',
    word: (finding) => describeDisagreement(finding),
    toFailure: ({ key, answers }, statement) => ({
      kind: 'other',
      name: 'diverged state',
      statement,
      dispute: { key, answers },
    }),
    says: 'the nodes still disagree about',
    advice: 'Read the log of the node with the wrong value, from its last start on.',
  },
  'wrong event': {
    key: ({ wrong }) => wrong.kind,
    word: ({ wrong }) => label(wrong.kind, join(wrong.claim, ': ', wrong.proof)),
    toFailure: ({ wrong }, statement) => {
      const { kind: name, event } = wrong;
      return { kind: 'event', name, statement, node: event.node, atNs: event.time };
    },
    names: 'a missing, repeated or other wrong event',
    advice: 'The report shows the event beside the writes of its key.',
    guide: '../watches.md',
  },
  'silent watch': {
    key: 'silent watch',
    word: (finding) => label(finding.kind, describeSilentWatch(finding)),
    says: 'silent watch',
    advice: 'Check that your client reports the end of a watch. Then read the log of its node.',
    guide: '../watches.md',
  },
  'failed watch': {
    key: 'failed watch',
    word: (finding) => {
      const { nodes, nodeNames, waitedNs, error } = finding;
      const claim = `no watch opened on ${nodes.map((node) => nodeName(node, nodeNames)).join(' or ')} for ${formatSeconds(waitedNs, 0)} after all faults had healed`;
      return label(
        finding.kind,
        join(claim, '; ', `reads succeeded, but the last watch failed with '${error}'`),
      );
    },
    says: 'failed watch',
    advice: 'Read the error of the watch, and the log of its node.',
    guide: '../watches.md',
  },
  'no service': {
    key: 'no service',
    word: ({ kind, detail }) => label(kind, detail),
    toFailure: ({ of }, statement) => ({ kind: 'outage', name: 'outage', of, statement }),
    says: 'no service',
    advice: "Read the nodes' logs from the last fault on. They may say what the nodes waited for.",
    guide: 'blame.md',
  },
  'log finding': {
    key: 'log finding',
    word: (finding) => {
      const { name, text, atNs, pattern, count } = finding;
      const proof = `it matches '${pattern}' of logFindings, and the logs have ${plural(count, 'such line')}`;
      const claim = phrase`${name} logged '${text}'${aside(` (${describeMoment(atNs)})`)}`;
      return label(finding.kind, join(claim, '; ', proof));
    },
    toFailure: ({ kind: name, node, atNs, text }, statement) => ({
      kind: 'log',
      name,
      statement,
      node,
      atNs,
      text,
    }),
    says: 'log finding',
    advice:
      "Read the log around that line. If the line is harmless, narrow its pattern in 'logFindings'.",
    guide: 'blame.md#logfindings',
  },
  'wrong answer': defineWrongAnswer(
    'wrong answer',
    'A correct store never gives this answer. Read the log of the node that gave it.',
  ),
  'outdated state': defineWrongAnswer(
    'outdated state',
    'A node answered from an older position of the log than an earlier answer had. Look at how it serves reads.',
  ),
  'answers out of order': defineWrongAnswer(
    'answers out of order',
    'The positions of answers in the log contradict real time. Look at when the store acknowledges.',
  ),
  'unexpected exit': defineDeadNode(
    'unexpected exit',
    "Read the end of the node's log. If your store exits there on purpose, list that exit in 'allowedExits'.",
  ),
  'uncaught exception': defineDeadNode(
    'uncaught exception',
    'The report has the stack trace, and the faults before it.',
  ),
  'failed restart': defineDeadNode(
    'failed restart',
    "Read the end of the node's log, and look at how its last fault has left its files.",
  ),
};

function defineWrongAnswer(
  kind: WrongAnswerFinding['kind'],
  advice: string,
): FindingKind<WrongAnswerFinding> {
  return {
    key: kind,
    word: ({ detail }) => label(kind, detail),
    toFailure: ({ answers }, statement) => {
      const cited = answers.map(({ index }) => index);
      return { kind: 'other', name: kind, statement, cited };
    },
    says: kind,
    advice,
  };
}

function defineDeadNode(name: DeadNode['kind'], advice: string): FindingKind<DeadNode> {
  return {
    key: name,
    word: ({ kind, after, detail }) => label(kind, `${after ? `${after}, ` : ''}${detail}`),
    toFailure: ({ node, atNs, end, after }) => {
      const proofs = [after && `that was ${after}.`, end.advice].filter(Boolean).join(' ');
      return {
        kind: 'exit',
        name,
        statement: { claim: end.what, ...(proofs !== '' && { proof: proofs }) },
        isAtStart: name === FAILED_RESTART,
        node,
        atNs,
        output: listShownLines(end),
      };
    },
    says: name,
    advice,
    guide: '../exits-and-logs.md',
  };
}

function describeSilentWatch(finding: Extract<Finding, { kind: 'silent watch' }>): Phrase {
  const { watch, node, nodeNames, key, value, waitedNs } = finding;
  const where = node === undefined ? '' : ` on ${nodeName(node, nodeNames)}`;
  return join(
    `watch ${watch}${where} reported no error, but never got ${keyText(key)} = ${value}`,
    ': ',
    `that was written after all faults had healed, and the run waited ${formatSeconds(waitedNs, 0)} for it`,
  );
}

function describeDisagreement(finding: Extract<Finding, { kind: 'disagreement' }>): Phrase {
  const { keys, key, lastedMs, nodeNames } = finding;
  const answers = finding.answers.map(
    ({ node, isLeader, value }) =>
      `${nodeName(node, nodeNames)} returned ${valueText(value)}${isLeader ? ' as the leader' : ''}`,
  );
  return join(
    `the nodes still disagree about ${plural(keys, 'key')} at the end`,
    ': ',
    `after ${formatSeconds(lastedMs * NS_PER_MS, 0)} to catch up, ${answers.join(' and ')} for ${keyText(key)}`,
  );
}

/** A run begins when its cluster is ready, and the first election comes before that. */
function describeMoment(atNs: number): string {
  return atNs < 0 ? 'while the cluster started' : `${formatSeconds(atNs)} into the run`;
}
