import { findCertainSpan } from '../../base/fault-times.ts';
import { nodeName } from '../../base/network.ts';
import { describeKind } from '../../run/findings/kind-traits.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { RunFile, VerdictFile } from '../../run/records/results.ts';
import { trimFault } from '../data/fault-ends.ts';
import type { Scene } from '../explorer/scene.ts';
import { count, duration, moment, phaseName } from '../format.ts';
import { type Html, h } from '../html.ts';
import { invariantsPhrase } from './findings.ts';
import { details, type Fact, facts, NOT_MEASURED, table, yesNo } from './parts.ts';
import { pointsTable } from './reached.ts';
import { renderRounds } from './rounds.ts';

type Fault = VerdictFile['faults'][number];

const COLUMNS = [
  { title: 'Fault' },
  { title: 'What happened' },
  { title: 'In force from', isNumber: true },
  { title: 'Duration', isNumber: true },
  { title: 'Effect' },
  { title: 'Evidence' },
];

function faultRow(fault: Fault, scene: Scene, hasLeaders: boolean) {
  const { id, kind, startNs, endNs } = fault;
  const { fromNs = null, toNs = Infinity } = findCertainSpan(fault) ?? {};
  const remark = (word: string, atNs: number | null, certainNs: number | null) =>
    atNs !== null &&
    (certainNs === null || moment(atNs) !== moment(certainNs)) &&
    h('div', { class: 'note' }, `${word} at ${moment(atNs)}`);
  return {
    class: fault.hadEffect ? undefined : 'no-effect',
    cells: [
      h('span', { class: `kind ${describeKind(kind).group}` }, `${id} ${kind}`),
      fault.state === 'skipped' ? 'skipped' : fault.what,
      [fromNs === null ? '–' : moment(fromNs), remark('requested', startNs, fromNs)],
      [
        fromNs === null || toNs === Infinity || describeKind(kind).isMomentary
          ? '–'
          : duration(toNs - fromNs),
        remark('healed', endNs, fromNs === null ? null : toNs),
      ],
      yesNo(fault.hadEffect),
      fault.evidence,
      ...(hasLeaders ? [listNewLeaders(fault, scene)] : []),
    ],
  };
}

/** As the picture draws them. Nodes that are only polled may have had others. */
function listNewLeaders({ startNs, endNs }: Fault, scene: Scene): string {
  const isDuring = (atNs: number) =>
    startNs !== null && startNs < atNs && atNs <= (endNs ?? Infinity);
  const names = scene.nodes
    .filter((node) =>
      scene.listRoles(node).some(({ role, fromNs }) => role === 'leader' && isDuring(fromNs)),
    )
    .map((node) => scene.nameNode(node));
  return names.join(', ') || '–';
}

function faultTable({ faults, leaderChanges }: VerdictFile, scene: Scene): Html {
  const hasLeaders = leaderChanges !== null;
  const columns = hasLeaders ? [...COLUMNS, { title: 'New leaders seen meanwhile' }] : COLUMNS;
  const startOf = ({ startNs }: Fault) => startNs ?? Number.MAX_VALUE;
  const inOrder = faults.toSorted((a, b) => startOf(a) - startOf(b));
  const rows = inOrder.map((fault) =>
    faultRow(trimFault(fault, scene.data.records), scene, hasLeaders),
  );
  return table('Injected faults', columns, rows);
}

function restartTable({ config }: RunFile, restarts: NonNullable<VerdictFile['restarts']>): Html {
  const times = ['Last seen', 'Back after'].map((title) => ({ title, isNumber: true }));
  const rows = restarts.map(({ node, startNs, endNs }, i) => ({
    cells: [
      `r${i + 1}`,
      nodeName(node, config.system.nodeNames),
      moment(startNs),
      duration(endNs - startNs),
    ],
  }));
  return [
    h('p', null, 'Something else restarted these nodes, such as an upgrade or a failed probe.'),
    table(
      'Restarts that splitbrain did not cause',
      [{ title: 'Restart' }, { title: 'Node' }, ...times],
      rows,
    ),
  ];
}

function phases(verdict: VerdictFile): Html {
  const columns = ['Start', 'Duration', 'Reads ok', 'Writes ok', 'Fail', 'Info'];
  return table(
    'Operations in each phase of the run',
    [{ title: 'Phase' }, ...columns.map((title) => ({ title, isNumber: true }))],
    verdict.phases.map((phase) => ({
      cells: [
        phaseName(phase.name),
        moment(phase.startNs),
        duration(phase.endNs - phase.startNs),
        count(phase.okReads),
        count(phase.okWrites),
        count(phase.fail),
        count(phase.info),
      ],
    })),
  );
}

function effects(verdict: VerdictFile): Html[] {
  return Object.entries(verdict.effects).map(([kind, { injected, effective }]) =>
    h('li', null, [
      yesNo(
        effective > 0,
        `${kind}: ${effective} of ${injected} had an effect`,
        injected === 0 ? `${kind}: none injected` : `${kind}: none of ${injected} had an effect`,
      ),
    ]),
  );
}

function convergencePhrase({ convergence: { reached, detail } }: VerdictFile): Html {
  return reached === null ? `${NOT_MEASURED}: ${detail}` : [yesNo(reached), `: ${detail}`];
}

function leaderChangesFact({ leaderChanges }: VerdictFile): Fact[] {
  if (leaderChanges === null) return [];
  const { total, duringFaults } = leaderChanges;
  return [['Leader changes seen', `${count(total)} (${count(duringFaults)} during faults)`]];
}

function describeAgreement(
  { evidence, hasOnlyDriver }: RunFile['config']['system'],
  verdict: VerdictFile,
): Fact {
  const phrase = convergencePhrase(verdict);
  if (!describePromise(verdict.check).isOrder) return ['All nodes queried after the run', phrase];
  if (evidence.includes('state')) return ['Same state on all nodes after the run', phrase];
  const title = 'All keys read through all nodes after the run';
  return [title, hasOnlyDriver ? `${NOT_MEASURED}: ${verdict.convergence.detail}` : phrase];
}

/** What the nodes showed, as far as the system can report it. */
function nodeFacts({ config }: RunFile, verdict: VerdictFile): Fact[] {
  const { evidence } = config.system;
  return [
    ...leaderChangesFact(verdict),
    describeAgreement(config.system, verdict),
    ...(evidence.includes('traces')
      ? [
          [
            'The store’s own rules, such as one leader per term, checked in the nodes’ traces',
            invariantsPhrase(verdict),
          ] as const,
        ]
      : []),
  ];
}

/** The faults with their effects, and how the store coped with them. */
export function renderFaults(run: RunFile, verdict: VerdictFile, scene: Scene): Html {
  return [
    verdict.faults.length === 0
      ? h('p', null, 'No fault was injected.')
      : [h('ul', { class: 'effects' }, effects(verdict)), faultTable(verdict, scene)],
    renderRounds(verdict),
    verdict.crashPoints && pointsTable('Crash points', verdict.crashPoints),
    verdict.restarts && restartTable(run, verdict.restarts),
    facts(nodeFacts(run, verdict)),
    verdict.phases.length > 0 && details('Operations by phase', phases(verdict)),
  ];
}
