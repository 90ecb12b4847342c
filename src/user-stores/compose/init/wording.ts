import type {
  ClusterGuess,
  GuessedRole,
  LeftOut,
  NotNodeReason,
  ServiceQuestion,
} from './guess.ts';

const REASONS: Readonly<Record<NotNodeReason, string>> = {
  job: 'a job that runs once',
  monitoring: 'monitoring',
  interface: 'a user interface',
  client: 'a client or a tool',
  'web-server': 'a web server; clients connect to the nodes directly',
  user: 'uses the store, probably an application',
  needed: 'needed by the nodes, but not replicated, and uses a different image',
  unrelated: 'nothing in the compose file links it to the store',
  replicas: 'a node must be exactly one container',
  network: 'a node needs a network of its own',
  profile: 'its profile is not active',
};

/** The lines that `init` prints below the nodes: their roles, and the services that it left out. */
export function describeGuess({ roles, leftOut }: ClusterGuess): readonly string[] {
  return [
    ...Object.entries(roles).map(([name, role]) => `  ${name}: ${describeRole(role)}`),
    ...leftOut.map((group) => `  left out: ${describeLeftOut(group)}`),
  ];
}

/** All open questions as a numbered list with a heading. Empty if there are none. */
export function listQuestions({ questions }: ClusterGuess): readonly string[] {
  if (questions.length === 0) return [];
  const lines = questions.map((question, i) => `  ${i + 1}. ${wordQuestion(question)}`);
  return ['Open questions, to answer in splitbrain.yaml:', ...lines];
}

/** `grafana, prometheus (monitoring)`. */
export function describeLeftOut({ services, reason }: LeftOut): string {
  return `${services.join(', ')} (${REASONS[reason]})`;
}

/** `bouncer, on port 6432, no disk`. */
function describeRole({ nodes, port, clients, replica, disk }: GuessedRole): string {
  return [
    ...nodes,
    ...(port === undefined ? [] : [port === 'none' ? 'no port' : `on port ${port}`]),
    ...(clients === false ? ['no clients'] : []),
    ...(replica === false ? ['no copy of the data'] : []),
    ...(disk === false ? ['no disk'] : []),
  ].join(', ');
}

function wordQuestion(question: ServiceQuestion): string {
  const names = question.services.join(', ');
  switch (question.about) {
    case 'no-port':
      return `On which port do clients reach ${names}? Fill in 'port'.${wordRejected(question.rejected)}`;
    case 'no-server-port':
      return `Which port is open on ${names}? With 'port: none', your client cannot ask for the leader.${wordRejected(question.rejected)}`;
    case 'port': {
      const others = question.others.join(' or ');
      return `Is ${question.port} the port for clients on ${names}?${others && ` It could also be ${others}.`} If not, change 'port'.`;
    }
    case 'clients':
      return `Do clients connect to ${names}? They could also use ${question.others.join(', ')}. If so, move 'clients: false'.`;
    case 'missing':
      return `Does the store include ${names}? If so, extend 'nodes' and add a role.`;
    case 'unlinked':
      return `Does the store need ${names}? The compose file does not say so. If not, shorten 'nodes' and remove the role.`;
    case 'coordinator':
      return `Is the store's data also on ${names}? This tier seems only to coordinate. If it has data, remove 'replica: false' and 'disk: false'.`;
    case 'diskless':
      return `Is there data on ${names}? Only the other servers mount a volume. If so, add volumes and remove 'disk: false'.`;
    case 'replicas':
      return `Can you give each container of ${names} its own service? Only then can it be one of the 'nodes'.`;
    case 'network':
      return `Can you remove 'network_mode' from ${names}? Each of the 'nodes' needs a network of its own.`;
    case 'profile':
      return `Which profile starts ${names}? Set COMPOSE_PROFILES in the .env beside the compose file.`;
  }
}

function wordRejected(ports: readonly number[]): string {
  if (ports.length === 0) return '';
  return ` Probably not ${ports.join(' or ')} (for peers, management or metrics).`;
}
