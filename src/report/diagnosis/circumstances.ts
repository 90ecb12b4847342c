import type { RoleSpan, Scene } from '../explorer/scene.ts';
import { findTurningPoints } from '../explorer/turning-points.ts';
import { joinWords } from '../format.ts';

/** What a node did between two times. */
interface Deed {
  readonly node: number;
  readonly fromNs: number;
  readonly toNs: number;
}

/** What the records show of the cluster at the wrong step, in sentences. */
export function describeCircumstances(scene: Scene): readonly string[] {
  const { focus } = scene.data;
  const step = focus?.steps.findLast(({ isWrong }) => isWrong);
  if (step === undefined || focus?.hasLoop || focus?.outageNs || focus?.isCycle) return [];
  const [fromNs, toNs] = scene.getStepTimes(step);
  const node = scene.findStepNode(step);
  const deed = node === null ? null : { node, fromNs, toNs };
  const faults = deed === null ? [] : describeFaults(scene, deed);
  if ('note' in step) return faults;
  const earlier = (focus?.steps ?? [])
    .flatMap((row) => ('operation' in row ? row.operation : []))
    .filter((at) => scene.getOutcome(at) === 'ok' && scene.getAnswerNs(at) < fromNs);
  return [
    ...describeTwin(scene, step.operation),
    ...(deed === null ? describeNewLeader(scene, earlier, toNs) : describeRole(scene, deed)),
    ...faults,
    ...describeCutOff(scene, earlier, node),
    ...describeEntries(scene, earlier, step.operation),
  ];
}

/**
 * The last start after which a node had a shorter log. A commit index may fall, because Raft does
 * not store it.
 */
export function describeFall(scene: Scene): readonly string[] {
  const [, untilNs = -Infinity] = findTurningPoints(scene)?.lastStepNs ?? [];
  const falls = scene.nodes.flatMap((node) => {
    const own = (scene.data.records.statuses ?? []).filter((status) => status.node === node);
    return own.flatMap(({ incarnation, lastIndex: to = Infinity, atNs }, at) => {
      const { lastIndex: from = 0, atNs: seenNs = 0, ...before } = own[at - 1] ?? { incarnation };
      const hasFallen = before.incarnation !== incarnation && to < from && seenNs <= untilNs;
      return hasFallen ? { node, from, to, atNs } : [];
    });
  });
  return falls
    .sort((a, b) => a.atNs - b.atNs)
    .slice(-1)
    .map(
      ({ node, from, to, atNs }) =>
        `The last index of ${scene.nameNode(node)} fell from ${from} to ${to} when it started again, as it reported at ${scene.formatTime(atNs)}.`,
    );
}

/**
 * Another step that did the same as the wrong one, such as a second increment to the same number.
 */
function describeTwin(scene: Scene, wrong: number): readonly string[] {
  const twin = (scene.data.focus?.steps ?? [])
    .flatMap((step) => ('operation' in step ? step.operation : []))
    .find(
      (at) =>
        at !== wrong &&
        scene.getStyle(at) === 'ok-write' &&
        scene.describeOperation(at) === scene.describeOperation(wrong),
    );
  if (twin === undefined) return [];
  const [first, second] = [twin, wrong].map((at) => scene.findStepNumber(at));
  return [`Both steps ${first} and ${second} succeeded, with the same result.`];
}

/** Only a role that lasted from the call until the answer is stated. */
function describeRole(scene: Scene, { node, fromNs, toNs }: Deed): readonly string[] {
  const findLasting = (id: number) =>
    scene.listRoles(id).find((span) => span.fromNs <= fromNs && toNs <= span.toNs);
  const name = scene.nameNode(node);
  const own = findLasting(node);
  const [rival] = scene.nodes
    .flatMap((other) => {
      const span = other === node ? undefined : findLasting(other);
      return span?.role === 'leader' ? { ...span, name: scene.nameNode(other) } : [];
    })
    .sort((a, b) => (b.term ?? 0) - (a.term ?? 0));
  const inTerm = ({ term }: RoleSpan) => (term === null ? '' : ` of term ${term}`);
  if (own === undefined || scene.data.records.roles.length === 0) {
    if (own && rival)
      return [
        `${name} gave the answer, and both it and ${rival.name} had last reported being the leader.`,
      ];
    const isElected = scene
      .listRoles(node)
      .some((span) => span.role === 'leader' && span.fromNs <= toNs && span.toNs >= fromNs);
    const leader = own
      ? 'it'
      : isElected || scene.data.records.roles.length > 0
        ? undefined
        : rival?.name;
    return leader ? [`${name} gave the answer, and ${leader} was the last leader seen.`] : [];
  }
  if (own.role !== 'leader') return [`${name} gave the answer as a ${own.role}.`];
  const isReplaced = rival !== undefined && (rival.term ?? 0) > (own.term ?? 0);
  const other = isReplaced ? `, while ${rival.name} was already the leader${inTerm(rival)}` : '';
  return [`${name} gave the answer as the leader${inTerm(own)}${other}.`];
}

/** For clients that do not say which node answered. */
function describeNewLeader(
  scene: Scene,
  earlier: readonly number[],
  toNs: number,
): readonly string[] {
  const last = earlier.at(-1);
  if (last === undefined) return [];
  const [before, after] = [scene.getAnswerNs(last), toNs].map(
    (untilNs) =>
      scene.data.leaders.findLast(({ atNs, node }) => node !== null && atNs <= untilNs)?.node,
  );
  if (!before || !after || before === after) return [];
  const [from, to] = [before, after].map((node) => scene.nameNode(node));
  return [`After step ${scene.findStepNumber(last)}, the leader changed from ${from} to ${to}.`];
}

/** Another node that answered one of the earlier steps without a majority. */
function describeCutOff(
  scene: Scene,
  earlier: readonly number[],
  wrongNode: number | null,
): readonly string[] {
  const alone = earlier.flatMap((operation) => {
    const node = scene.findStepNode({ operation });
    if (node === null || node === wrongNode) return [];
    const faults = scene.listFaults(node, ...scene.getStepTimes({ operation }));
    return faults.some(({ withoutMajority }) => withoutMajority.includes(node))
      ? { node, operation }
      : [];
  });
  const node = alone[0]?.node;
  if (node === undefined) return [];
  const numbers = alone
    .filter((entry) => entry.node === node)
    .map((entry) => `step ${scene.findStepNumber(entry.operation)}`);
  return [
    `${scene.nameNode(node)} answered ${joinWords(numbers, 'and')} while it was cut off from a majority.`,
  ];
}

/** Names the step that the answer does not include, if log indices are recorded. */
function describeEntries(
  scene: Scene,
  earlier: readonly number[],
  wrong: number,
): readonly string[] {
  const { logIndex } = scene.data.operations;
  const reached = logIndex[wrong] ?? Infinity;
  const missed = earlier.findLast((at) => (logIndex[at] ?? 0) > reached);
  if (missed === undefined) return [];
  const number = scene.findStepNumber(missed);
  return [
    `The answer is as of log entry ${reached}, but step ${number} had reached entry ${logIndex[missed]}.`,
  ];
}

/** The steps name its other faults. */
function describeFaults(scene: Scene, { node, fromNs, toNs }: Deed): readonly string[] {
  const faults = scene.listFaults(node, fromNs, toNs);
  const isCutOff = faults.some(({ withoutMajority }) => withoutMajority.includes(node));
  return isCutOff ? [`${scene.nameNode(node)} was cut off from a majority.`] : [];
}
