import { keyText, valueText } from '../../../../checker/core/history/text.ts';
import { aside, type Phrase, phrase } from '../../../../checker/core/models/phrase.ts';
import { plural } from '../../../../checker/plural.ts';
import { listShownLines } from '../../../base/failed-restart.ts';
import { nodeName } from '../../../base/network.ts';
import { formatSeconds, NS_PER_MS } from '../../../base/time.ts';
import { type NameWith, nameRule } from '../catalogue.ts';
import {
  type DeadNode,
  FAILED_RESTART,
  type Finding,
  isInvariant,
  type ViolationFinding,
  type WrongAnswerFinding,
} from '../finding.ts';
import { join, label, type ViolationKind } from './kind.ts';

type ViolationKinds = {
  readonly [Kind in ViolationFinding['kind']]: ViolationKind<
    ViolationFinding & { readonly kind: Kind }
  >;
};

/** The ways in which a store breaks a promise. */
export const VIOLATIONS: ViolationKinds = {
  counterexample: {
    key: ({ name }) => name,
    word: ({ name, detail }) => label(name, detail),
    toFailure: ({ name, statement }, plain) => ({
      kind: 'answer',
      name,
      statement: statement ?? plain,
    }),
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
      const name = finding.isAtStart ? FAILED_RESTART : nameRule(finding.invariant);
      return { kind: 'rule', name, statement: finding.statement ?? statement };
    },
  },
  divergence: {
    key: ({ nodeNames }) =>
      `nodes ${nodeNames.join(' and ')} both applied … entries but have different states`,
    word: ({ detail }) => detail,
    toFailure: (_, statement) => ({ kind: 'end', name: 'diverged state', statement }),
  },
  disagreement: {
    key: 'the nodes disagree at the end',
    word: (finding) => describeDisagreement(finding),
    toFailure: ({ key, answers }, statement) => ({
      kind: 'dispute',
      name: 'diverged state',
      statement,
      dispute: { key, answers },
    }),
  },
  'wrong event': {
    key: ({ wrong }) => wrong.kind,
    word: ({ wrong }) => label(wrong.kind, join(wrong.claim, ': ', wrong.proof)),
    toFailure: ({ wrong }, statement) => {
      const { kind: name, event } = wrong;
      return { kind: 'event', name, statement, node: event.node, atNs: event.time };
    },
  },
  'silent watch': {
    key: 'silent watch',
    word: (finding) => label(finding.kind, describeSilentWatch(finding)),
    toFailure: ({ kind: name }, statement) => ({ kind: 'end', name, statement }),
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
    toFailure: ({ kind: name }, statement) => ({ kind: 'end', name, statement }),
  },
  'no service': {
    key: 'no service',
    word: ({ kind, detail }) => label(kind, detail),
    toFailure: ({ of, span }, statement) => ({
      kind: 'outage',
      name: 'outage',
      of,
      ...(span && { span }),
      statement,
    }),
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
  },
  'wrong answer': defineWrongAnswer('wrong answer', 'wrong answer'),
  'outdated state': defineWrongAnswer('outdated state', 'stale read'),
  'answers out of order': defineWrongAnswer('answers out of order', 'answers out of order'),
  'unexpected exit': defineDeadNode('unexpected exit'),
  'uncaught exception': defineDeadNode('uncaught exception'),
  'failed restart': defineDeadNode('failed restart'),
};

function defineWrongAnswer(
  key: WrongAnswerFinding['kind'],
  name: NameWith<'cited'>,
): ViolationKind<WrongAnswerFinding> {
  return {
    key,
    word: ({ detail }) => label(name, detail),
    toFailure: ({ answers }, statement) => {
      const cited = answers.map(({ index }) => index);
      return { kind: 'cited', name, statement, cited };
    },
  };
}

function defineDeadNode(name: DeadNode['kind']): ViolationKind<DeadNode> {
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
        ...(end.hasExited && end.code !== undefined && { code: end.code }),
      };
    },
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
