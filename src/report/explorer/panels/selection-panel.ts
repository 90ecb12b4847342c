import { describeFrame } from '../../../contract/source-line.ts';
import { getAt } from '../../data/get-at.ts';
import type { Band } from '../../data/page-data.ts';
import {
  circle,
  count,
  countNoun,
  duration,
  findMessageType,
  joinLine,
  joinWords,
  shorten,
} from '../../format.ts';
import { type Html, h } from '../../html.ts';
import type { OutputLine } from '../../records/node-records.ts';
import { formatEventId } from '../events.ts';
import { findPartner } from '../partner.ts';
import { countEarly, type Scene } from '../scene.ts';
import type { View, ViewState } from '../view.ts';

const MAX_KEY_LENGTH = 200;

const code = (text: string) => h('code', null, text);
const line = (...parts: Html[]) => h('p', null, parts);

/** All that is known about the selected event. */
export function renderSelection({ scene, events }: View, state: ViewState): Html {
  const { selected, atNs } = state;
  const wrap = (title: string, body: Html) =>
    h('div', { class: 'panel selection', 'aria-live': 'polite' }, [h('h2', null, title), body]);
  if (selected === null) return wrap(`At ${scene.formatTime(atNs)}`, renderState(scene, state));
  const { kind, at } = selected;
  const { who, text } = events.describe(selected);
  const { records, bands, notes } = scene.data;
  switch (kind) {
    case 'call':
    case 'answer':
      return wrap(`Operation of ${who}`, renderOperation(scene, at));
    case 'message':
      return wrap(`Message ${who}`, renderMessage(scene, at));
    case 'arrival':
      return wrap(`Arrival at ${who}`, renderMessage(scene, getAt(scene.arrivals, at).message));
    case 'fault':
    case 'heal':
      return wrap(`Fault ${bands[at]?.id}`, renderFault(scene, bands[at] as Band));
    case 'output':
      return wrap(
        `Log of ${who} at ${scene.formatTime(atNs)}`,
        renderEntry(records.output[at] as OutputLine),
      );
    default: {
      const message = kind === 'note' ? notes[at]?.message : undefined;
      if (message !== undefined)
        return wrap(`${who} at ${scene.formatTime(atNs)}`, renderMessage(scene, message));
      const details = kind === 'note' ? (notes[at]?.details ?? []) : [];
      const sent =
        kind === 'note' &&
        records.messages.find((sent) => sent.from === notes[at]?.node && sent.atNs === atNs);
      return wrap(`${who} at ${scene.formatTime(atNs)}`, [
        line(text),
        details.map((detail) => line(code(detail))),
        sent && renderSource(scene, sent.source),
      ]);
    }
  }
}

function renderEntry(entry: OutputLine): Html {
  const { stack, alike, isUnusual } = entry;
  return [
    line(code(joinLine(entry))),
    stack && h('pre', null, stack.join('\n')),
    alike !== undefined &&
      line(
        isUnusual && 'No node had logged this before. ',
        alike > 1 && `The logs have ${countNoun(alike - 1, 'similar entry', 'similar entries')}.`,
      ),
  ];
}

/** The state of the chosen key at the cursor. */
function renderState(scene: Scene, { key, atNs }: ViewState): Html {
  const { pointsNs = [], states = [], endNs = 0 } = (key !== null && scene.findOrder(key)) || {};
  const place = countEarly(pointsNs.length, (at) => (pointsNs[at] as number) <= atNs);
  const state = atNs > endNs ? undefined : states[place];
  return state !== undefined && line('State here, in the order that was found: ', code(state));
}

/** The short form, for an operation under the pointer. */
export function renderHover(scene: Scene, operation: number): Html {
  const { focus, operations } = scene.data;
  const order = scene.findOrder(getAt(operations.key, operation));
  const place = order?.operations.indexOf(operation) ?? -1;
  const [before, after] = place < 0 ? [] : (order?.states.slice(place, place + 2) ?? []);
  const isWrong = scene.getStyle(operation) === 'violation';
  const tried =
    isWrong && focus?.steps[scene.findStepNumber(operation) - 1]?.isWrong
      ? (focus.possibilities?.candidates ?? [])
      : [];
  const met =
    tried.length > 0
      ? [...new Set(tried.map(({ state }) => state))]
      : ((isWrong ? order?.states.slice(-1) : undefined) ?? []);
  const noState =
    scene.getOutcome(operation) === 'fail' ? 'It had no effect.' : 'Its states are not known.';
  return [
    describeOperation(scene, operation),
    before !== undefined
      ? renderChange(before, after)
      : met.length > 0
        ? line('State before: ', code(joinWords(met, 'or')), '. No state can follow this answer.')
        : line(noState),
  ];
}

function renderOperation(scene: Scene, operation: number): Html {
  return [
    describeOperation(scene, operation),
    renderPlace(scene, operation),
    renderCandidates(scene, operation),
    renderSource(scene, scene.findSentAnswer(operation)?.source),
  ];
}

/** Its call, its answer and its node. */
function describeOperation(scene: Scene, operation: number): Html {
  const { operations, isKeyless, areEvents } = scene.data;
  const [callNs, answerNs] = [scene.getCallNs(operation), scene.getAnswerNs(operation)];
  const [node = null, logIndex = null, term = null] = [
    operations.node[operation],
    operations.logIndex[operation],
    operations.term[operation],
  ];
  const sent = scene.findSentAnswer(operation);
  const took = areEvents ? '' : `, after ${duration(answerNs - callNs)}`;
  const end =
    operations.lengthNs[operation] === null
      ? 'never answered'
      : `ended at ${scene.formatTime(answerNs)}${took}`;
  const origin = [
    ...(node === null ? [] : [`node ${scene.nameNode(node)}`]),
    ...(sent === undefined ? [] : [`sent at ${scene.formatTime(sent.atNs)}`]),
    ...(logIndex === null ? [] : [`log entry ${logIndex}`]),
    ...(term === null ? [] : [`term ${term}`]),
  ];
  return [
    line(
      code(scene.describeOperation(operation)),
      !isKeyless && [' on ', code(shorten(scene.getKey(operation), MAX_KEY_LENGTH))],
    ),
    line(
      scene.isWatchEvent(operation)
        ? `Arrived at ${scene.formatTime(callNs)}.`
        : `Called at ${scene.formatTime(callNs)}${areEvents ? '' : ` (event ${operations.index[operation]})`}, ${end}.`,
    ),
    origin.length > 0 && line(`Answer: ${origin.join(', ')}.`),
  ];
}

/** Where an operation is in the order that explains the answers. */
function renderPlace(scene: Scene, operation: number): Html {
  const order = scene.findOrder(getAt(scene.data.operations.key, operation));
  if (order === undefined) return null;
  const place = order.operations.indexOf(operation);
  if (place < 0) {
    // The candidates of the numbered operations say more, and may name another state.
    const { wrong, focus, operations } = scene.data;
    // The order of a key ends before its first wrong answer.
    const first = wrong.find((at) => operations.key[at] === operations.key[operation]);
    const isTold = first === operation && !focus?.possibilities?.candidates.length;
    const last = isTold ? order.states.at(-1) : undefined;
    return (
      last !== undefined &&
      line('With all earlier operations, one possible state is ', code(last), '.')
    );
  }
  const [before, after] = order.states.slice(place, place + 2);
  const point = scene.formatTime(getAt(order.pointsNs, place));
  return [
    line(`It takes effect at ${point}, as number ${count(place + 1)} in the order that was found.`),
    before !== undefined && renderChange(before, after),
  ];
}

function renderChange(before: string, after: string | undefined): Html {
  return line('State before: ', code(before), after !== undefined && [', after: ', code(after)]);
}

/** For the refused operation: each state that it could have met, and why that fails. */
function renderCandidates(scene: Scene, operation: number): Html {
  const { steps = [], possibilities } = scene.data.focus ?? {};
  const isRefused = steps[scene.findStepNumber(operation) - 1]?.isWrong === true;
  if (!isRefused || possibilities === undefined || possibilities.candidates.length === 0)
    return null;
  const quote = (at: number) => code(shorten(scene.describeOperation(at), 60));
  const items = possibilities.candidates.map(({ order, state, refused }) => {
    const numbers = order.map((at) => circle(scene.findStepNumber(at)));
    const start = order.length === 0 ? 'At first' : `After ${joinWords(numbers, 'and')}`;
    const why =
      refused === operation
        ? [', in which ', quote(operation), ' is impossible.']
        : [
            `. That fits, but then ${circle(scene.findStepNumber(refused))} (`,
            quote(refused),
            ') is impossible.',
          ];
    return h('li', null, [`${start}, the state is `, code(state), why]);
  });
  return [
    line('Wherever it is placed among the numbered operations, it does not fit:'),
    h('ul', null, items),
  ];
}

function renderMessage(scene: Scene, at: number): Html {
  const { atNs, body, arrivalsNs, source } = scene.getMessage(at);
  const delays = (arrivalsNs ?? []).map((arrivalNs) => duration(arrivalNs - atNs));
  const fate =
    arrivalsNs === null
      ? 'The records do not show whether it arrived'
      : delays.length === 0
        ? 'It was dropped'
        : `It arrived after ${joinWords(delays, 'and')}`;
  return [
    line(code(body)),
    line(`Sent at ${scene.formatTime(atNs)}. ${fate}.`),
    renderPartner(scene, at),
    renderSource(scene, source),
  ];
}

/** A button that leads from a reply to its request, or back. */
function renderPartner(scene: Scene, at: number): Html {
  const partner = findPartner(scene, at);
  if (partner === undefined) return null;
  const { atNs, body } = scene.getMessage(partner.message);
  const event = formatEventId({ kind: 'message', at: partner.message });
  const label = `${partner.relation}: ${findMessageType(body)} at ${scene.formatTime(atNs)}`;
  return line(h('button', { type: 'button', 'data-event': event }, label));
}

function renderSource(scene: Scene, source: number | undefined): Html {
  const found = source === undefined ? undefined : scene.data.records.sources[source];
  return found && line('Sent by ', h('strong', null, describeFrame(found)), ': ', code(found.text));
}

function renderFault(scene: Scene, { what, startNs, endNs, inForceNs, hadEffect }: Band): Html {
  const [start, end] = [startNs, endNs].map((ns) => scene.formatTime(ns));
  const [from = start, to = end] = inForceNs?.map((ns) => scene.formatTime(ns)) ?? [];
  const isExact = inForceNs !== null && from === start && to === end;
  const effect = hadEffect ? 'It had an effect' : 'No effect was seen';
  return [
    line(what),
    !isExact && line(`Requested at ${start}, and over by ${end}.`),
    inForceNs !== null && line(`Certainly in force from ${from} to ${to}.`),
    line(`${hadEffect === null ? 'Its effect was not measured' : effect}.`),
  ];
}
