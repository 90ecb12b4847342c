/** Tells what a run did, for a reader who does not know splitbrain. */

import { workloads } from '../../../workloads/list.ts';
import { NOT_SUPPORTED } from '../../../workloads/workload.ts';
import { nodeName } from '../../base/network.ts';
import { parseUpgrade } from '../../contract/upgrade.ts';
import { FAULT_TYPES, getFaultType } from '../../nemesis/faults/list.ts';
import { describeClients } from '../../nemesis/scenario/describe-step.ts';
import {
  faultActions,
  listInner,
  type Scenario,
  type Step,
} from '../../nemesis/scenario/scenario.ts';
import {
  countNoun,
  duration,
  durationOfMs,
  endSentence,
  joinWords,
  moment,
} from '../../report/format.ts';
import { describeUsage } from '../../run/findings/usage-wording.ts';
import type { InjectedFault, SharedFailure } from './incident.ts';
import { bullets, prose } from './markdown.ts';

const MAX_STEPS = 12;

/** The blocks of Markdown with the steps: those of a short scenario, or else the last faults. */
export function describeSteps(incident: SharedFailure, scenario: Scenario): readonly string[] {
  const isShort =
    scenario.steps.length <= MAX_STEPS &&
    !scenario.followsCluster &&
    !scenario.majorities &&
    scenario.steps.every((step) => listInner(step).length === 0);
  const start = describeStart(incident);
  const steps = [
    ...start,
    ...(isShort
      ? describeScenario(incident, scenario, start.length + 1)
      : [...describePlayed(incident), ...listClientSteps(incident, scenario)]),
    `found the failure ${moment(incident.atNs)} after the clients had started`,
  ];
  const terms = explainTerms(incident.faults.slice(-MAX_STEPS));
  return [
    ...(scenario.about ? [prose(endSentence(scenario.about))] : []),
    'The test did this:',
    steps.map((step, i) => `${i + 1}. ${prose(endSentence(step))}`).join('\n'),
    ...(terms.length === 0 ? [] : ['What these faults mean:', bullets(terms.map(prose))]),
  ];
}

function describeStart({ run: { config }, verdict, events }: SharedFailure): readonly string[] {
  const { nodes, system, concurrency, rate, keys, workload, cluster, speed, upgrade } = config;
  const names = nodes.map((node) => nodeName(node, system.nodeNames));
  const work = workloads.find(({ name }) => name === workload)?.describe ?? workload;
  return [
    `${cluster === 'kubernetes' ? 'connected to' : 'started'} ${countNoun(nodes.length, 'node')}: ${joinWords(names, 'and')}`,
    ...(speed
      ? [
          `ran all clocks and timers of the store ${speed} times as fast, from its start. The times here are real time, unlike those that the store prints`,
        ]
      : []),
    ...(upgrade
      ? [
          `planned a rolling upgrade from ${parseUpgrade(upgrade).releases.join(' to ')}, beside the steps below`,
        ]
      : []),
    `started ${countNoun(concurrency, 'client')}, with up to ${countNoun(rate, 'operation')} per second in total, on ${countNoun(keys, 'key')} at a time. Their workload: ${work}`,
    ...describeUsage(verdict).map(([name, phrase]) => `let the clients use ${name} (${phrase})`),
    ...listUnsupported(events).map((f) => `left out ${f}, which was not supported`),
  ];
}

function listUnsupported(events: SharedFailure['events']): readonly string[] {
  const refused = new Set(events.filter(({ error }) => error === NOT_SUPPORTED).map(({ f }) => f));
  // A refused delete is recorded as a write.
  return [...refused].filter((name) => !events.some(({ f, type }) => f === name && type === 'ok'));
}

function describeScenario(
  incident: SharedFailure,
  scenario: Scenario,
  firstStep: number,
): readonly string[] {
  const { everyMs, steps } = scenario;
  const told = steps.flatMap((step) => {
    const action = describeAction(incident, scenario, step);
    if (step.action !== undefined && action === null) return [];
    const parts = [
      step.waitUntil && `waited until ${step.waitUntil}`,
      step.waitMs && `waited ${durationOfMs(step.waitMs)}`,
      action,
    ].filter(Boolean);
    const when = step.atMs
      ? `${durationOfMs(step.atMs)} into the ${everyMs ? 'round' : 'faults'}, `
      : '';
    return parts.length === 0 ? [] : when + parts.join(', then ');
  });
  if (everyMs === undefined || told.length === 0) return told;
  const varied = scenario.variesTiming
    ? '. Every second round was up to twice as fast or slow'
    : '';
  return [
    ...told,
    `repeated this from step ${firstStep}, in rounds of ${durationOfMs(everyMs)}${varied}`,
  ];
}

/** Null for a fault that did not happen before the failure. */
function describeAction(
  { run, faults, verdict }: SharedFailure,
  scenario: Scenario,
  { action }: Step,
): string | null {
  switch (action?.type) {
    case 'clients':
      return describeClients(action, run.config.system.nodeNames);
    case 'heal': {
      const kind =
        faultActions(scenario).find(({ id }) => id === action.what)?.fault.kind ?? action.what;
      return `ended ${kind === 'all' ? 'all faults' : `the ${kind}`}${action.links ? ' on some links' : ''}`;
    }
    case 'fault': {
      // The id of a record ends with the number of its round.
      const fault = faults.findLast(({ id }) => [id, id.replace(/\.\d+$/, '')].includes(action.id));
      if (fault === undefined) return null;
      return describeFault(
        fault,
        verdict,
        action.forMs ? `${action.until ? 'at most ' : ''}${durationOfMs(action.forMs)}` : null,
      );
    }
    default:
      return null;
  }
}

/** No record says when clients were directed, so these steps come after the faults, without times. */
function listClientSteps({ run }: SharedFailure, { steps }: Scenario): readonly string[] {
  const flatten = (step: Step): readonly Step[] => [step, ...listInner(step).flatMap(flatten)];
  const told = steps
    .flatMap(flatten)
    .flatMap(({ action }) =>
      action?.type === 'clients' ? describeClients(action, run.config.system.nodeNames) : [],
    );
  return [...new Set(told)].slice(-MAX_STEPS).map((text) => `between these faults, ${text}`);
}

function describePlayed({ faults, verdict }: SharedFailure): readonly string[] {
  const earlier = faults.length - MAX_STEPS;
  return [
    ...(earlier > 0
      ? [`injected ${countNoun(earlier, 'earlier fault')}, which the attached page lists`]
      : []),
    ...faults.slice(-MAX_STEPS).map((fault) => {
      const { endNs } = fault;
      return `at ${moment(fault.strikes?.[0]?.startNs ?? fault.startNs)}, ${describeFault(fault, verdict, endNs === null ? null : duration(endNs - fault.startNs))}`;
    }),
  ];
}

function describeFault(
  fault: InjectedFault,
  { leaders }: SharedFailure['verdict'],
  length: string | null,
): string {
  const { what, strikes = [], hadEffect, startNs, endNs } = fault;
  if (strikes.length > 0) return strikes.map((strike) => strike.what).join(', then ');
  const { leavesNodes, isMomentary } = getFaultType(fault);
  const end = leavesNodes === 'down' ? 'The restart came' : 'That ended';
  // An effect is measured only until the first link has healed, and a later election is one too.
  const hasElection = leaders.some(
    ({ atNs, node }) => node !== null && startNs < atNs && atNs <= (endNs ?? Infinity),
  );
  const parts = [
    what,
    length && !isMomentary && `${end} after ${length}`,
    hadEffect === false && !hasElection && 'No effect was seen',
  ];
  return parts.filter(Boolean).join('. ');
}

function explainTerms(faults: readonly InjectedFault[]): readonly string[] {
  const strikes = faults.flatMap(({ strikes = [] }) => strikes);
  const kinds = [
    ...faults.filter((fault) => !fault.strikes).map(({ kind }) => kind),
    ...strikes.map(({ how }) => how),
  ];
  const terms = [...new Set(kinds)].map((kind) => {
    const type = getFaultType({ kind });
    return `${kind}: ${type === FAULT_TYPES.own ? 'The code for this action is in the attached client.' : type.describe}`;
  });
  const points = strikes
    .slice(-1)
    .map(
      ({ point }) =>
        `A point such as ${point} names a call and its file. The node was killed at that call.`,
    );
  return [...terms, ...points];
}
