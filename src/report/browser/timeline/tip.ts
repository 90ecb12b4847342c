import { nodeName } from '../../../base/network.ts';
import type { Band, PageData } from '../../data/page-data.ts';
import { duration, moment } from '../../format.ts';
import { cell, make } from '../data.ts';

type Fact = readonly [string, string | number | null | undefined];

/** In the order of `OUTCOMES`. Violations have another name on each page. */
const OUTCOME_TEXTS = ['ok', 'fail: did not take effect', 'info: unknown, may have taken effect'];

export function factsOfOperation(data: PageData, i: number): [string, Fact[]] {
  const { operations: ops } = data;
  const startNs = cell(ops.startNs, i);
  const lengthNs = ops.lengthNs[i] ?? null;
  const node = ops.node[i] ?? null;
  const key = data.isKeyless === true ? '' : `${data.keys[cell(ops.key, i)]}: `;
  return [
    `${key}${ops.text[i]}`,
    [
      ['outcome', OUTCOME_TEXTS[cell(ops.outcome, i)] ?? data.violationName],
      ['error', data.errors[ops.error[i] ?? -1]],
      ['process', ops.process[i]],
      ['called', moment(startNs, data.areEvents)],
      [
        'ended',
        lengthNs === null
          ? 'no answer'
          : data.areEvents === true
            ? moment(startNs + lengthNs, true)
            : `${moment(startNs + lengthNs)}, after ${duration(lengthNs)}`,
      ],
      ['node', node === null ? null : nodeName(node, data.nodeNames)],
      ['log index', ops.logIndex[i]],
      ['term', ops.term[i]],
      ['place in the order', ops.place[i]],
      ['state after it', ops.state[i]],
      ['history index', cell(ops.index, i)],
    ],
  ];
}

export function factsOfBand(band: Band): [string, Fact[]] {
  return [
    `${band.id} ${band.kind}`,
    [
      ['what', band.what],
      ['had an effect', band.hadEffect === null ? 'not measured' : band.hadEffect ? 'yes' : 'no'],
      ['from', moment(band.startNs)],
      ['to', `${moment(band.endNs)}, after ${duration(band.endNs - band.startNs)}`],
    ],
  ];
}

export function showTip(
  tip: HTMLElement,
  [title, facts]: [string, Fact[]],
  x: number,
  y: number,
): void {
  const list = document.createElement('dl');
  for (const [name, value] of facts) {
    if (value === null || value === undefined) continue;
    list.append(make('dt', name), make('dd', String(value)));
  }
  tip.replaceChildren(make('strong', title), list);
  tip.hidden = false;
  const frame = tip.parentElement;
  const room = (frame?.clientWidth ?? 0) - tip.offsetWidth;
  const isLeft = x + 14 > room;
  tip.style.left = `${Math.max(0, Math.min(room, isLeft ? x - tip.offsetWidth - 14 : x + 14))}px`;
  tip.style.top = `${y + 14}px`;
}
