import { visibleLines } from '../../../checker/core/history/visible.ts';
import type { VerdictFile } from '../records/results.ts';
import { type Diagnosis, formatDiagnosis, formatHeadline } from './diagnosis.ts';
import { findRecoveryProblem } from './finding.ts';
import { describePromise } from './promise.ts';

/** The outcome of a case that did not pass. */
interface JunitProblem {
  /** `failure`: the store is broken. `error`: the test did not work. */
  readonly kind: 'failure' | 'error' | 'skipped';
  readonly message: string;
  readonly type?: string;
  readonly details?: string;
}

/** One test case of a JUnit file. */
export interface JunitCase {
  readonly className: string;
  readonly name: string;
  readonly seconds?: number;
  /** Missing if the case passed. */
  readonly outcome?: JunitProblem | 'skipped';
}

/** A run as JUnit XML, for CI systems: one case for the verdict and one for each kind of fault. */
export function formatRunJunit(file: VerdictFile, diagnosis?: Diagnosis): string {
  const { runId, effects } = file;
  const faults = Object.entries(effects).map(([kind, { injected, effective }]): JunitCase => {
    const testCase = { className: 'splitbrain.faults', name: `${kind} had an effect` };
    const message = `none of ${injected} faults of kind '${kind}' had an effect`;
    return effective === 0 ? { ...testCase, outcome: { kind: 'error', message } } : testCase;
  });
  return junitXml(`splitbrain ${runId}`, [verdictCase(file, diagnosis), ...faults]);
}

function verdictCase(
  { verdict, sentence, reasons, findings, check, wallDurationMs }: VerdictFile,
  diagnosis: Diagnosis | undefined,
): JunitCase {
  const seconds = (wallDurationMs ?? 0) / 1000;
  const promise = describePromise(check).name;
  const name = findRecoveryProblem(findings?.[0]?.key) === null ? promise : 'recovers from faults';
  const testCase = { className: 'splitbrain', name, seconds };
  if (verdict === 'valid') return testCase;
  const problem = diagnosis
    ? {
        message: `${verdict}: ${formatHeadline(diagnosis)}`,
        details: [...formatDiagnosis(diagnosis), '', ...reasons].join('\n'),
      }
    : { message: sentence, details: reasons.join('\n') };
  return {
    ...testCase,
    outcome:
      verdict === 'violation'
        ? { kind: 'failure', ...problem }
        : { kind: 'error', type: verdict, ...problem },
  };
}

/**
 * Writes JUnit XML with one suite. The format has no standard; this is the part of it that CI
 * systems share.
 */
export function junitXml(suite: string, cases: readonly JunitCase[]): string {
  const outcomes = cases.map(({ outcome }) =>
    typeof outcome === 'object' ? outcome.kind : outcome,
  );
  const count = (kind: string) => outcomes.filter((outcome) => outcome === kind).length;
  const counts = {
    tests: cases.length,
    failures: count('failure'),
    errors: count('error'),
    skipped: count('skipped'),
  };
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes(counts)}>`,
    `  <testsuite${attributes({ name: suite, ...counts })}>`,
    ...cases.map(caseXml),
    '  </testsuite>',
    '</testsuites>',
  ].join('\n');
}

function caseXml({ className, name, seconds, outcome }: JunitCase): string {
  const start = `    <testcase${attributes({ classname: className, name, time: seconds })}`;
  if (outcome === undefined) return `${start}/>`;
  const inside = outcome === 'skipped' ? '<skipped/>' : problemXml(outcome);
  return `${start}>\n      ${inside}\n    </testcase>`;
}

function problemXml({ kind, message, type, details = '' }: JunitProblem): string {
  const start = `<${kind}${attributes({ message, type })}`;
  return details === '' ? `${start}/>` : `${start}>${cdata(details)}</${kind}>`;
}

function attributes(values: Readonly<Record<string, string | number | undefined>>): string {
  return Object.entries(values)
    .map(([name, value]) => (value === undefined ? '' : ` ${name}="${attribute(String(value))}"`))
    .join('');
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '"': '&quot;',
  '\n': '&#xA;',
  '\t': '&#x9;',
};

function attribute(text: string): string {
  // XML forbids most control characters, even as entities.
  return visibleLines(text).replace(/[&<"\n\t]/g, (character) => ENTITIES[character] ?? character);
}

function cdata(text: string): string {
  return `<![CDATA[${visibleLines(text).replaceAll(']]>', ']]]]><![CDATA[>')}]]>`;
}
