/**
 * Words what keeps a node from serving, and what to do about it. Runtimes and clients supply the
 * facts. Each piece of advice needs a fact that supports it; without one there is no advice.
 */

/** What was observed of a node. A fact that nobody knows is missing. @internal */
export interface NodeFacts {
  readonly name: string;
  /** Where it should serve clients. */
  readonly port?: number | null | undefined;
  /** The ports on which it listens: those that clients can reach, and those only on 127.0.0.1. */
  readonly ports?:
    | { readonly open: readonly number[]; readonly local: readonly number[] }
    | undefined;
  readonly lacks?: 'pod' | 'agent' | undefined;
  /** Why Kubernetes does not run it now, such as `Pending` or `CrashLoopBackOff`. */
  readonly waitingReason?: string | undefined;
  /** Set if its process has ended, and has not started again. */
  readonly exitCode?: number | undefined;
  /** Whether that is why its last process ended. */
  readonly isOutOfMemory?: boolean | undefined;
  /** Set if its container has ended during the run, without a fault that stopped it. */
  readonly restarts?: ContainerRestarts | undefined;
  /** The probe for which Kubernetes has killed its container, such as `liveness`. */
  readonly failedProbe?: string | undefined;
  /** Whether `kubectl port-forward` was refused inside the pod, and has carried no answer since. */
  readonly isForwardRefused?: boolean | undefined;
  /** The last error of the user's client on this node. */
  readonly error?: string | null | undefined;
}

/** What Kubernetes reports about a container that keeps ending. */
export interface ContainerRestarts {
  /** How often the container has ended. */
  readonly count: number;
  /** The last reason for which Kubernetes delayed its start. */
  readonly waitingReason?: string | undefined;
}

/** The keys of `timeouts` that limit the wait for a node, and one call of the client. */
const TIMEOUTS = {
  start: { wait: 'start', call: 'connect' },
  restart: { wait: 'restart', call: 'connect' },
  setup: { wait: 'start', call: 'setup' },
  write: { wait: 'start', call: 'operation' },
  read: { wait: 'restart', call: 'operation' },
} as const;

/** What a node did not do in time. `start` includes the first answer to `leads`. */
export type NodeGoal = keyof typeof TIMEOUTS;

/** How drivers say that the other side ended the connection, or speaks another protocol. */
const HANG_UP =
  /\b(ECONNRESET|EPIPE|EOF)\b|UND_ERR_|HPE_|broken pipe|(socket|connection).*(clos|reset|hang|lost|terminat|end)/i;
/** How they say that they did not reach the store. */
const NO_CONNECTION =
  /\bE(CONN[A-Z]+|[A-Z]+UNREACH|TIMEDOUT)\b|fetch failed|no connection|connection refused/i;

/** The state of a node that does not serve, as a sentence without a full stop. */
export function describeNode(facts: NodeFacts): string {
  const { name, port, error } = facts;
  const silence = typeof port === 'number' ? `does not answer on port ${port}` : 'has not started';
  return `${name} ${findProblem(facts) ?? `${silence}${error ? ` (${error})` : ''}`}${describeProbe([facts])}`;
}

/**
 * Lists the errors of a client, and adds what the runtime saw of the first node with a problem.
 *
 * @param errors the last one of each node, by its name
 */
export function explainErrors(
  errors: ReadonlyMap<string, string>,
  known: readonly NodeFacts[],
  goal: NodeGoal,
): string {
  const nodes = [...errors].map(([name, error]) => ({
    ...known.find((facts) => facts.name === name),
    name,
    error,
  }));
  const list = nodes.map(({ name, error }) => `${name}: ${error}`).join('; ');
  const broken = nodes.find((facts) => findProblem(facts) !== null);
  if (broken !== undefined) return `${list}. ${describeNode(broken)}.${advise(broken, goal)}`;
  return `${list}.${nodes.map((facts) => advise(facts, goal)).find(Boolean) ?? ''}`;
}

/**
 * Says what to try for a node that does not serve, from the facts that were observed.
 *
 * @returns sentences, each after a space. Empty if no fact supports any advice
 */
export function advise(facts: NodeFacts, goal: NodeGoal): string {
  const advice =
    findProblem(facts) === null ? adviseOnError(facts, goal) : adviseOnProblem(facts, goal);
  return advice === null ? '' : ` ${advice}`;
}

/** Whether Kubernetes has restarted the node by itself, or keeps it down. */
export function isDisturbed({ restarts, waitingReason, lacks }: NodeFacts): boolean {
  return restarts !== undefined || waitingReason !== undefined || lacks === 'pod';
}

/** What happened to the nodes for which `isDisturbed` holds, as a sentence without a full stop. */
export function describeRestarts(nodes: readonly NodeFacts[]): string {
  const states = nodes.map((facts) => `${facts.name} ${findProblem(facts)}`);
  return `${states.join('; ')}${describeProbe(nodes)}`;
}

function findProblem(facts: NodeFacts): string | null {
  const { restarts } = facts;
  const state = describeState(facts);
  if (restarts === undefined) return state;
  const { count, waitingReason: earlier } = restarts;
  const stops = `stopped ${count === 1 ? 'once' : `${count} times`}`;
  const then = state ?? (earlier && `was in ${earlier}`);
  return `${stops}${then ? ` and ${then}` : ''}`;
}

function describeProbe(nodes: readonly NodeFacts[]): string {
  const probe = nodes.map(({ failedProbe }) => failedProbe).find(Boolean);
  return probe === undefined ? '' : `; Kubernetes reports a failed ${probe} probe`;
}

function describeState(facts: NodeFacts): string | null {
  const { port, ports, lacks, waitingReason, exitCode } = facts;
  if (lacks !== undefined) return lacks === 'pod' ? 'has no pod' : 'has no running agent';
  const exit = exitCode === undefined ? null : `exited with code ${exitCode}`;
  if (waitingReason !== undefined)
    return `is in ${waitingReason}${exit === null ? '' : ` after it ${exit}`}`;
  if (exit !== null) return exit;
  if (typeof port !== 'number') return null;
  if (ports === undefined || ports.open.includes(port)) {
    return facts.isForwardRefused ? `refuses connections to 127.0.0.1:${port} in its pod` : null;
  }
  if (ports.local.includes(port)) return `listens on port ${port} only at 127.0.0.1`;
  const others = listOtherPorts(facts);
  return `does not listen on port ${port}${others === '' ? '' : `, but on ${others}`}`;
}

function adviseOnProblem(facts: NodeFacts, goal: NodeGoal): string | null {
  const { port, ports, lacks, waitingReason, exitCode, restarts } = facts;
  if (facts.isOutOfMemory) return 'It ran out of memory. Raise its memory limit.';
  if (facts.failedProbe !== undefined) {
    return 'If that probe needs other nodes, every partition restarts the store: let it check only its own node.';
  }
  if (exitCode === 0 && goal === 'start' && waitingReason === undefined) {
    return "If it is a one-shot job, remove it from 'nodes' in splitbrain.yaml.";
  }
  if (exitCode !== undefined || restarts !== undefined || lacks === 'pod') return null;
  if (waitingReason !== undefined || lacks === 'agent') return "The pod's events say why.";
  if (ports === undefined || ports.open.includes(port ?? 0)) {
    const fix = `add 'connect: direct' under 'kubernetes' in splitbrain.yaml${ports ? '' : "; if on another port, correct 'port'"}`;
    return `kubectl port-forward reaches only that address. If the store listens on the pod's own address, ${fix}.`;
  }
  if (ports.local.includes(port ?? 0)) return 'Configure it to listen on 0.0.0.0.';
  // Some stores open the ports for their peers long before the one for clients.
  const wait = `If it is still starting, ${raise(TIMEOUTS[goal].wait)}`;
  return goal === 'restart' ? wait : [wait, ...suggestPort(facts)].join(' ');
}

function adviseOnError(facts: NodeFacts, goal: NodeGoal): string | null {
  const { error } = facts;
  if (typeof error !== 'string') return null;
  if (error === 'no connection: timeout') {
    return `The client did not finish connecting. Unless it waits for a leader or for a node that it cannot reach, ${raise('connect')}`;
  }
  if (error === 'timeout')
    return `If the store needs longer to answer, ${raise(TIMEOUTS[goal].call)}`;
  if (goal !== 'read') return HANG_UP.test(error) ? (suggestPort(facts)[0] ?? null) : null;
  const isAnswer = !HANG_UP.test(error) && !NO_CONNECTION.test(error);
  return isAnswer ? 'If it refuses reads on purpose, throw that error with definite: true.' : null;
}

function raise(timeout: string): string {
  return `raise 'timeouts.${timeout}' in splitbrain.yaml.`;
}

function suggestPort(facts: NodeFacts): readonly string[] {
  const others = listOtherPorts(facts);
  if (others === '') return [];
  return [
    `If ${facts.name} serves clients on ${others}, correct 'port' in splitbrain.yaml, or give it a role with its own port.`,
  ];
}

function listOtherPorts({ port, ports }: NodeFacts): string {
  const others = (ports?.open ?? []).filter((other) => other !== port);
  return others.sort((a, b) => a - b).join(' or ');
}

/**
 * Why an operation of the user's client succeeded although it should have lost its connection.
 *
 * @param wasDisturbed whether it did lose a request or an answer
 */
export function explainSuccess(wasDisturbed: boolean): string {
  return wasDisturbed
    ? 'Let the error propagate instead of catching it.'
    : 'The client sent nothing to the address that it was given.';
}
