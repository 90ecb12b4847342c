import { getTraits } from '../../contract/runtime.ts';
import type { RunFile } from '../../run/records/results.ts';
import type { PageData } from '../data/page-data.ts';
import { type Html, h } from '../html.ts';
import { section } from './parts.ts';

function button(action: string, label: string, title: string): Html {
  return h('button', { type: 'button', 'data-action': action, 'aria-label': title, title }, label);
}

function swatch(name: string, label: string): Html {
  return h('li', null, [h('span', { class: `swatch ${name}`, 'aria-hidden': 'true' }), label]);
}

function legend({ violation, violationName, keys, bands }: PageData): Html {
  const kinds = [...new Set(bands.map(({ kind }) => kind))];
  return h('ul', { class: 'legend' }, [
    swatch('ok-read', 'read ok'),
    swatch('ok-write', 'write ok'),
    swatch('fail', 'fail: did not take effect'),
    swatch('info', 'info: unknown, may have taken effect'),
    violation !== null && swatch('violation', violationName),
    (violation?.conflicting ?? []).length > 0 &&
      swatch('conflicting', 'the other operations in the contradiction'),
    (violation?.writers ?? []).length > 0 &&
      h('li', null, [
        h('span', { class: 'arrow', 'aria-hidden': 'true' }, '→'),
        'from a write to a read that returned its value',
      ]),
    violation !== null && keys.length > 1 && swatch('other-key', 'on another key'),
    kinds.map((kind) => h('li', null, h('span', { class: `kind ${kind}` }, `fault: ${kind}`))),
  ]);
}

/** The timeline of a run. */
export function timelineSection({ config }: RunFile, data: PageData): Html {
  const losses = getTraits(config).hasVirtualTime
    ? ' Even without faults, some operations can time out, because the simulator loses a few packets.'
    : '';
  return timeline(
    data,
    'Each row is a client. After an unknown outcome, it gets a new process number; the row keeps the first one. ' +
      'Half of the clients read from one fixed node each, and their reads can fail while that node is down, cut off or refuses them.' +
      losses,
  );
}

/** The timeline of a history that somebody recorded. */
export function historyTimeline(data: PageData): Html {
  const isShared = new Set(data.operations.process).size > data.laneCount;
  const others = isShared ? ', or several that were active one after another' : '';
  return timeline(data, `Each row is a client${others}.`);
}

/** The elements of the timeline. The page's script draws into them. */
function timeline(data: PageData, about: string): Html {
  return section(
    'timeline',
    'Timeline',
    h('div', { class: 'toolbar' }, [
      h('label', { hidden: data.isKeyless }, ['Key ', h('select', { id: 'timeline-key' })]),
      h('span', { class: 'buttons' }, [
        button('left', '◀', 'Earlier'),
        button('right', '▶', 'Later'),
        button('out', '−', 'Zoom out'),
        button('in', '+', 'Zoom in'),
        button('all', 'Whole run', 'Show the whole run'),
        data.window !== null &&
          (data.isUnproven
            ? button('violation', 'Unexplained', 'Show the unexplained answer')
            : button('violation', 'Violation', 'Show the violation')),
      ]),
      h('output', { id: 'timeline-window' }),
    ]),
    h('div', { id: 'timeline-frame' }, [
      h('canvas', { id: 'timeline-overview', 'aria-hidden': 'true' }),
      h('canvas', {
        id: 'timeline-canvas',
        tabIndex: 0,
        role: 'img',
        'aria-label':
          'Operations of each client over time, with faults in the background. Arrow keys pan, plus and minus zoom, 0 shows the whole run.',
      }),
      h('div', { id: 'timeline-tip', hidden: true, role: 'status' }),
    ]),
    legend(data),
    h(
      'p',
      { class: 'note' },
      `${about} Drag to pan, Ctrl + wheel to zoom, click an operation for its details, such as its place in an order that explains the answers.`,
    ),
    h(
      'noscript',
      null,
      h('p', null, 'The timeline and the charts need JavaScript. The tables do not.'),
    ),
  );
}
