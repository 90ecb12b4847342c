import type { Band } from '../data/page-data.ts';
import type { RoleSpan, Scene } from '../explorer/scene.ts';
import { duration, joinWords } from '../format.ts';

/** An event that the records should explain: what a node did between two times. */
interface Deed {
  readonly node: number;
  readonly fromNs: number;
  readonly toNs: number;
}

/** More faults than this are in the picture alone. */
const MAX_FAULTS = 2;
/** The effects of a fault, such as a restart, last longer than the fault. */
const RECENT_NS = 2e9;

const STOPS: Readonly<Record<string, string>> = {
  crash: 'had restarted after a crash',
  'power-cut': 'had restarted after a power cut',
  restart: 'had restarted',
  damage: 'had restarted with damaged files',
  pause: 'had woken from a pause',
};

/** What the records show of the node behind the wrong step, in sentences. Empty without such a node. */
export function describeCircumstances(scene: Scene): readonly string[] {
  const { focus, notes, operations } = scene.data;
  const step = focus?.steps.findLast(({ isWrong }) => isWrong);
  if (step === undefined || focus?.outageNs !== undefined) return [];
  const [fromNs, toNs] = scene.getStepTimes(step);
  const node = 'note' in step ? notes[step.note]?.node : operations.node[step.operation];
  if (node === undefined || node === null) return [];
  const deed = { node, fromNs, toNs };
  if ('note' in step) return describeFaults(scene, deed);
  return [
    ...describeRole(scene, deed),
    ...describeEntries(scene, step.operation),
    ...describeFaults(scene, deed),
  ];
}

/** Only a role that lasted from the call until the answer is stated. */
function describeRole(scene: Scene, { node, fromNs, toNs }: Deed): readonly string[] {
  const findLasting = (one: number) =>
    scene.listRoles(one).find((span) => span.fromNs <= fromNs && toNs <= span.toNs);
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
    const leader = own ? 'it' : rival?.name;
    return [`${name} gave the answer${leader ? `, and ${leader} was the last leader seen` : ''}.`];
  }
  if (own.role !== 'leader') return [`${name} gave the answer as a ${own.role}.`];
  const isReplaced = rival !== undefined && (rival.term ?? 0) > (own.term ?? 0);
  const other = isReplaced ? `, while ${rival.name} was already the leader${inTerm(rival)}` : '';
  return [`${name} gave the answer as the leader${inTerm(own)}${other}.`];
}

/** Names the step that the answer does not include, if log indices are recorded. */
function describeEntries(scene: Scene, wrong: number): readonly string[] {
  const { focus, operations } = scene.data;
  const reached = operations.logIndex[wrong] ?? Infinity;
  const missed = (focus?.steps ?? [])
    .flatMap((step) => ('operation' in step ? step.operation : []))
    .filter((at) => scene.getAnswerNs(at) < scene.getCallNs(wrong))
    .findLast((at) => (operations.logIndex[at] ?? 0) > reached);
  if (missed === undefined) return [];
  const [number, entry] = [scene.findStepNumber(missed), operations.logIndex[missed]];
  return [
    `The answer is as of log entry ${reached}, but operation ${number} had reached entry ${entry}.`,
  ];
}

function describeFaults(scene: Scene, { node, fromNs, toNs }: Deed): readonly string[] {
  const begun = scene.data.bands.filter(({ startNs }) => startNs <= toNs);
  if (begun.length === 0) return ['No fault had begun.'];
  const name = scene.nameNode(node);
  const active = scene.listFaults(node, fromNs, toNs);
  if (active.some(({ withoutMajority }) => withoutMajority.includes(node))) {
    return [`${name} was cut off from a majority.`];
  }
  const ended = begun.filter(({ endNs }) => endNs <= toNs).sort((a, b) => b.endNs - a.endNs);
  const ago = ({ endNs }: Band) => `${duration(toNs - endNs)} earlier`;
  const own = ended.filter(({ nodes, endNs }) => nodes.includes(node) && toNs - endNs <= RECENT_NS);
  const stop = own.find(({ kind }) => kind in STOPS);
  if (stop !== undefined) return [`${name} ${STOPS[stop.kind]} ${ago(stop)}.`];
  const cut = own.find(({ withoutMajority }) => withoutMajority.includes(node));
  if (cut !== undefined) return [`${name} had been cut off from a majority until ${ago(cut)}.`];
  if (ended.length === begun.length && ended[0] !== undefined) {
    return [`No fault was in force: the last one had ended ${ago(ended[0])}.`];
  }
  if (active.length === 0 || active.length > MAX_FAULTS) return [];
  return [
    `Faults had ${joinWords(
      active.map(({ what }) => what),
      'and',
    )}.`,
  ];
}
