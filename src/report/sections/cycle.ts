import type { Anomaly } from '../../../checker/index.ts';
import type { ReportedOperation } from '../data/operations.ts';
import { stepTexts } from '../format.ts';
import { type Html, h } from '../html.ts';

/**
 * What an anomaly means, and its cycle: a box for each transaction, and arrows that lead back to
 * the first.
 */
export function anomalyFigure(
  anomaly: Anomaly | undefined,
  operations: readonly ReportedOperation[],
): Html {
  if (anomaly === undefined) return null;
  const { meaning, cycle } = anomaly;
  const ids = new Set(cycle.map(({ from }) => from));
  const byId = new Map(
    operations.filter(({ index }) => ids.has(index)).map((one) => [one.index, one]),
  );
  const items = cycle.map(({ from, kind, reason }) =>
    h('li', null, [
      box(from, byId.get(from)),
      h('p', { class: 'edge' }, [reason, ' ', h('span', { class: 'aside' }, `(${kind})`)]),
    ]),
  );
  return [
    h('p', { class: 'explanation' }, meaning),
    cycle.length > 0 &&
      h('figure', { class: 'cycle' }, [
        h('ol', null, items),
        h(
          'figcaption',
          { class: 'note' },
          'Each arrow means “must come before”. They form a cycle, so no order of these transactions explains what they read.',
        ),
      ]),
  ];
}

function box(id: number, operation: ReportedOperation | undefined): Html {
  return h('div', { class: 'transaction' }, [
    h('strong', null, `T${id}`),
    operation && [
      h(
        'span',
        { class: 'aside' },
        `process ${operation.process}${operation.outcome === 'ok' ? '' : ', no answer'}`,
      ),
      stepTexts(operation)?.map((text) => h('code', null, text)),
    ],
  ]);
}
