import { keyText, valueText } from '../../../checker/history/text.ts';
import {
  aside,
  asProof,
  type Phrase,
  phrase,
  printPhrase,
  toPhrase,
  type Words,
} from '../../../checker/models/phrase.ts';
import { inflect, plural } from '../../../checker/plural.ts';
import { advise, describeRestarts, type NodeFacts } from '../../base/diagnosis.ts';
import { nameLogFile, nodeName } from '../../base/network.ts';
import { formatSeconds, NS_PER_MS, NS_PER_S } from '../../base/time.ts';
import { describeCause } from './doubt-wording.ts';
import {
  FAILED_RESTART,
  FAILED_WATCH,
  type Finding,
  isInvariant,
  LOG_FINDING,
  OUTAGE,
  UNCAUGHT,
  UNEXPECTED_EXIT,
} from './finding.ts';
import { describePromise } from './promise.ts';
import { adviseOnDoubt, describeDoubt } from './rule-wording.ts';

const BUG = 'this is a bug in splitbrain';

/** The whole sentence of a finding. No code reads it. */
export function describeFinding(finding: Finding): string {
  return printPhrase(wordFinding(finding));
}

/** Words a finding for readers. */
export function wordFinding(finding: Finding): Phrase {
  return toPhrase(chooseWords(finding));
}

/** A claim, and what a page shows below it. */
function join(claim: Words, joint: string, proof: Words): Phrase {
  return phrase`${claim}${asProof(joint, proof)}`;
}

function label(name: string, words: Words): Phrase {
  return phrase`${aside(`${name}: `)}${words}`;
}

function chooseWords(finding: Finding): Words {
  if ('finding' in finding)
    return phrase`${describeCause(finding)}: ${chooseWords(finding.finding)}`;
  switch (finding.kind) {
    case 'counterexample':
      return label(finding.name, finding.detail);
    case 'trace finding': {
      const { invariant, isAtStart, atNs, detail } = finding;
      const name = isInvariant(invariant) ? `broken invariant '${invariant}'` : invariant;
      const when = atNs === null ? '' : ` (${describeMoment(atNs)})`;
      return label(
        isAtStart ? `${FAILED_RESTART}: ${name}` : name,
        phrase`${detail}${aside(when)}`,
      );
    }
    case 'disagreement':
      return describeDisagreement(finding);
    case 'divergence':
      return finding.detail;
    case 'wrong event':
      return label(finding.wrong.kind, join(finding.wrong.claim, ': ', finding.wrong.proof));
    case 'silent watch':
      return label(finding.kind, describeSilentWatch(finding));
    case FAILED_WATCH: {
      const { nodes, nodeNames, waitedNs, error } = finding;
      const claim = `no watch opened on ${nodes.map((one) => nodeName(one, nodeNames)).join(' or ')} for ${formatSeconds(waitedNs, 0)} after all faults had healed`;
      return label(
        finding.kind,
        join(claim, '; ', `reads succeeded, but the last watch failed with '${error}'`),
      );
    }
    case 'no events':
      return join('no watch delivered an event', '; ', 'their errors are in watches.jsonl');
    case 'wrong answer':
    case 'outdated state':
    case 'answers out of order':
    case OUTAGE:
      return label(finding.kind, finding.detail);
    case LOG_FINDING: {
      const { name, text, atNs, pattern, count } = finding;
      const proof = `it matches '${pattern}' of logFindings, and the logs have ${plural(count, 'such line')}`;
      const claim = phrase`${name} logged '${text}'${aside(` (${describeMoment(atNs)})`)}`;
      return label(finding.kind, join(claim, '; ', proof));
    }
    case UNEXPECTED_EXIT:
    case FAILED_RESTART:
    case UNCAUGHT:
      return label(finding.kind, `${finding.after ? `${finding.after}, ` : ''}${finding.detail}`);
    case 'incomplete traces':
      return join(finding.kind, ': ', finding.detail);
    case 'harness failure':
      return finding.message;
    case 'disk failure':
      return join(
        `${finding.name ?? nodeName(finding.node)} stopped because its disk was full or failed`,
        ': ',
        finding.detail,
      );
    case 'unexplained stop': {
      const { node, name = nodeName(node), starts, stopsByFaults } = finding;
      const counts = `it started ${plural(starts, 'time')}, but faults stopped it only ${plural(stopsByFaults, 'time')}`;
      return join(
        `${name} stopped although no fault took it down`,
        ': ',
        `${counts}; see the end of nodes/${nameLogFile(node, name)}`,
      );
    }
    case 'live check failed':
      return join('the check during the run failed', ': ', `${finding.detail}; ${BUG}`);
    case 'live check missed':
      return `the check during the run missed this violation: ${BUG}`;
    case 'live check unconfirmed': {
      const { key, event, finalVerdict, exhausted } = finding;
      const where = key === null ? '' : ` of key ${key}`;
      const found = `the check during the run found a violation${where} at event ${event}`;
      return finalVerdict === 'valid'
        ? join(found, ', but ', `the recorded history is linearizable: ${BUG}`)
        : join(found, ', but ', `the check of the recorded history ended early: ${exhausted}`);
    }
    case 'ended early':
      return describeEarlyEnd(finding);
    case 'no operations':
      return 'no operation was recorded';
    case 'no traces':
      return 'the nodes left no traces to check';
    case 'check inconclusive':
      return join('the check was inconclusive', ': ', finding.exhausted);
    case 'weak phase': {
      const { phase, okReads, okWrites, needed, waitedNs, error } = finding;
      const counts = `${plural(okReads, 'read')} and ${plural(okWrites, 'write')}`;
      const wait =
        waitedNs === undefined ? '' : `, and the run waited ${formatSeconds(waitedNs, 0)} for them`;
      const why = error === undefined ? '' : `; the most frequent error was '${error}'`;
      return join(
        `only ${counts} succeeded in phase '${phase}'`,
        '; ',
        `a verdict needs ${needed} of each${wait}${why}`,
      );
    }
    case 'mostly timed out': {
      const { timeout, timedOut, operations, phase } = finding;
      const which = phase === undefined ? '' : ` of the ${phase}`;
      const when = timeout === 'connect' ? ' while connecting' : '';
      return join(
        `most operations${which} timed out${when} (${timedOut} of ${operations})`,
        '; ',
        `if the store or its client needs longer, raise 'timeouts.${timeout}' in splitbrain.yaml`,
      );
    }
    case 'disturbed nodes': {
      const advice = finding.nodes.map((facts) => advise(facts, 'restart')).find(Boolean);
      const restarts = describeRestarts(finding.nodes);
      return advice ? join(restarts, '. ', advice.trimStart()) : restarts;
    }
    case 'links bypassed': {
      const { operations, requests, otherAddresses } = finding;
      const others =
        otherAddresses.length === 0 ? '' : `, and the client tried ${otherAddresses.join(', ')}`;
      return join(
        "the operations did not pass through splitbrain's links to the nodes",
        ': ',
        `${operations} succeeded, but the links carried ${plural(requests, 'request')}${others}; let the client use only the addresses that it gets (see docs/drivers.md)`,
      );
    }
    case 'scenario missed':
      return join(
        `the scenario did not happen in ${plural(finding.rounds, 'round')}`,
        ': ',
        finding.detail,
      );
    case 'gave up':
      return join(
        'the faults ended early',
        ', because ',
        `the store answered no write for ${formatSeconds(finding.waitedNs, 0)} between two chains`,
      );
    case 'unread keys':
      return `${plural(finding.keys, 'key')} could not be read after the faults`;
    case 'late reads':
      return join(
        `time ran out after ${finding.read} of ${plural(finding.keys, 'key')} were read back`,
        '; ',
        'lower --rate, or raise --concurrency',
      );
    case 'silent nodes':
      return join('not every node answered', ': ', finding.detail);
    case 'no convergence':
      return join('the nodes did not reach the same state', ': ', finding.detail);
    case 'unread nodes':
      return join('not all keys were read through every node', ': ', finding.detail);
    case 'fault disproved': {
      const { id, what, operations } = finding;
      return join(
        `${plural(operations, 'operation')} succeeded across a cut`,
        ', ',
        `so fault ${id} (${what}) did not hold; let each client use only its own connections, to the addresses that it gets (see docs/drivers.md)`,
      );
    }
    case 'rule in doubt':
      return phrase`${join(describeDoubt(finding), ': ', finding.message)}${aside(`. ${adviseOnDoubt(finding)}`)}`;
    case 'standstill': {
      const { id, what, lastedNs, canSetElectionTimeout } = finding;
      const fix = canSetElectionTimeout
        ? "; if it needs longer, raise 'electionTimeout' in splitbrain.yaml"
        : '';
      return join(
        `the store took no write and showed no new leader for ${formatSeconds(lastedNs, 1)} after fault ${id} ${what}`,
        ', although ',
        `a majority was healthy${fix}; the logs of the other nodes may say what they waited for`,
      );
    }
    case 'unfinished fault':
      return join(
        `the fault '${finding.fault}' may not have ended on ${finding.name}`,
        ', ',
        `so nobody knows whether the store recovers: ${finding.detail}; fix it in the client, or raise 'timeouts.fault' in splitbrain.yaml`,
      );
    case 'unfinished replacement':
      return join(
        `the replacement of ${finding.name} did not finish`,
        ', ',
        `so nobody knows whether the store recovers: ${finding.detail}; the nodes' logs may show whether the client or the store is to blame`,
      );
    case 'incomplete upgrade':
      return join(
        `the upgrade ended after ${finding.moves} of ${finding.needed} moves`,
        ': ',
        finding.detail,
      );
    case 'fault not injected':
      return `no '${finding.fault}' fault was injected`;
    case 'fault without effect': {
      const { fault, injected, detail } = finding;
      return join(
        `no '${fault}' fault had a measurable effect (${injected} injected)`,
        ': ',
        detail,
      );
    }
  }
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

/** The restarts that no fault of the run has caused, as a phrase. Null if there were none. */
export function describeOtherRestarts(count: number, nodes: readonly NodeFacts[]): string | null {
  if (count === 0) return nodes.length === 0 ? null : describeRestarts(nodes);
  const why = nodes.length === 0 ? '' : ` (${describeRestarts(nodes)})`;
  return `something else caused ${plural(count, 'restart')}${why}`;
}

/** What the simulator did not give the nodes. Any verdict may be due to that. */
export function describeRefusals(refusals: readonly string[]): string {
  return `refused ${refusals.join(', ')}, so the nodes ran without ${inflect(refusals.length, 'it', 'them')}; their logs show where`;
}

/** The `sentence` that runs and nights store: the verdict, a colon and the reason. */
export function joinSentence(verdict: string, reason: string): string {
  return `${verdict}: ${reason}`;
}

/** A verdict with its reason, both as one `sentence` and on its own. */
export function wordVerdict<V extends string>(
  verdict: V,
  summary: string,
): { readonly verdict: V; readonly sentence: string; readonly summary: string } {
  return { verdict, sentence: joinSentence(verdict, summary), summary };
}

/**
 * For pages and tables that show the verdict separately. Runs and nights of older versions have no
 * `summary`, so for them this is the inverse of `joinSentence`.
 */
export function omitVerdict(stored: {
  readonly verdict: string;
  readonly sentence: string;
  readonly summary?: string | undefined;
}): string {
  const { verdict, sentence, summary } = stored;
  if (summary !== undefined) return summary;
  const prefix = joinSentence(verdict, '');
  return sentence.startsWith(prefix) ? sentence.slice(prefix.length) : sentence;
}

/** A run begins when its cluster is ready, and the first election comes before that. */
function describeMoment(atNs: number): string {
  return atNs < 0 ? 'while the cluster started' : `${formatSeconds(atNs)} into the run`;
}

/** What was left out, in one phrase for each reason: `skew, power-cut: …`. */
export function describeLeftOut(leftOut: Readonly<Record<string, string>> = {}): string[] {
  return [...new Set(Object.values(leftOut))].map((reason) => {
    const names = Object.keys(leftOut).filter((name) => leftOut[name] === reason);
    return `${names.join(', ')}: ${reason}`;
  });
}
