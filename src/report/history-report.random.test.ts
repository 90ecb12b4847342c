import { expect, test } from 'vitest';
import { namedModels } from '../../checker/core/models/index.ts';
import { randomCases } from '../../checker/testing/random-cases.ts';
import { outcomeOf, type Trial, tryMany } from '../../checker/testing/trials/try-many.ts';
import { renderReport } from './history-report.ts';
import { dataOf, markupOf, readBrief, textsOf } from './testing/html.ts';

const CASES = randomCases(2000, 6_100_000);

const pageTrial: Trial = ({ history, checked }) => {
  const html = renderReport(history, checked);
  const [headline = ''] = textsOf(html, 'h1');
  expect(headline.split(' ').length).toBeLessThanOrEqual(20);
  expect(markupOf(html)).not.toMatch(/NaN|undefined|Infinity|\(0\)[,.] the state/);
  const counterexample = checked.results[0]?.counterexample;
  if (counterexample) {
    const { focus, operations } = dataOf(html);
    const list = (isChosen: (step: { isWrong?: boolean }) => unknown) =>
      focus?.steps.flatMap((step) =>
        'operation' in step && isChosen(step) ? step.operation : [],
      ) ?? [];
    const [wrong = -1, ...others] = list(({ isWrong }) => isWrong);
    expect([operations.index[wrong], ...others]).toEqual([counterexample.violatingOperation]);
    const named = [...readBrief(html).matchAll(/>by process (\d+)/g)].map(([, id]) => Number(id));
    expect(named).toEqual(list(() => true).map((at) => operations.process[at]));
  }
  return outcomeOf(checked.verdict);
};

test.each(namedModels.map(({ name }) => name))(
  `%s: steps, picture and counterexample blame the same operation (${CASES.title})`,
  (name) => {
    expect(tryMany(name, pageTrial, CASES).violation).toBeGreaterThan(0.005 * CASES.runs);
  },
);
