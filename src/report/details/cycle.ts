import { keyText } from '../../../checker/core/history/text.ts';
import type { Result } from '../../../checker/criteria.ts';
import type { Anomaly } from '../../../checker/index.ts';
import { describePromise } from '../../run/findings/promise.ts';
import type { ReportedOperation } from '../data/operations.ts';
import { operationText, stepTexts } from '../format.ts';
import { type Html, h } from '../html.ts';
import { details, section } from '../sections/parts.ts';

/** A box for each transaction of a cycle, and arrows that lead back to the first. */
export function cycleFigure(
  anomaly: Anomaly | undefined,
  operations: readonly ReportedOperation[],
): Html {
  const { cycle = [] } = anomaly ?? {};
  if (cycle.length === 0) return null;
  const ids = new Set(cycle.map(({ from }) => from));
  const byId = new Map(
    operations
      .filter(({ index }) => ids.has(index))
      .map((operation) => [operation.index, operation]),
  );
  const items = cycle.map(({ from, kind, reason, steps }, at) =>
    h('li', null, [
      box(from, byId.get(from), [...(steps?.from ?? []), ...(cycle.at(at - 1)?.steps?.to ?? [])]),
      h('p', { class: 'edge' }, [reason, ' ', h('span', { class: 'aside' }, `(${kind})`)]),
    ]),
  );
  return h('figure', { class: 'cycle' }, [
    h('ol', null, items),
    h('figcaption', { class: 'note' }, [
      'Each arrow means “must come before”. None of these transactions is wrong by itself.',
      cycle.some(({ steps }) => steps !== undefined) && ' The marked steps cause the arrows.',
    ]),
  ]);
}

/** After a check of all consistencies: an example of each further kind of anomaly. */
export function otherAnomaliesSection(
  result: Result,
  operations: readonly ReportedOperation[],
): Html {
  const { anomalies = [], anomaly, model } = result;
  const examples = anomalies
    .filter(({ name }) => name !== anomaly?.name)
    .map((other) =>
      details(
        `Not ${describePromise({ consistency: other.consistency, model }).name}: ${other.name}`,
        h('p', null, other.meaning),
        cycleFigure(other, operations),
        // The figure has one sentence for each arrow.
        other.sentences.length !== other.cycle.length && h('p', null, other.sentences.join(' ')),
      ),
    );
  return examples.length > 0 && section('anomalies', 'Other anomalies', examples);
}

/** @param marked the positions of the steps that cause the arrows to and from this transaction */
function box(
  id: number,
  operation: ReportedOperation | undefined,
  marked: readonly number[],
): Html {
  // A single operation is one step, although a cas counts as two.
  const steps = operation && stepTexts(operation);
  const isMarked = (at: number) => (steps ? marked.includes(at) : marked.length > 0);
  return h('div', { class: 'transaction' }, [
    h('strong', null, `T${id}`),
    operation && [
      h(
        'span',
        { class: 'aside' },
        `process ${operation.process}${operation.outcome === 'ok' ? '' : ', no answer'}`,
      ),
      (steps ?? [describeSingle(operation)]).map((text, at) =>
        h('code', null, isMarked(at) ? h('mark', null, text) : text),
      ),
    ],
  ]);
}

function describeSingle(operation: ReportedOperation): string {
  const { key } = operation;
  return key === null ? operationText(operation) : `${keyText(key)}: ${operationText(operation)}`;
}
