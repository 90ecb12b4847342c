/**
 * What went wrong in a run or a history. `src/report/diagnosis/` builds it, and every output only
 * renders it.
 */

/**
 * The file in a run's folder that holds its diagnosis. It is written with the report and, like the
 * report, can be regenerated.
 */
export const DIAGNOSIS_FILE = 'diagnosis.json';

/** Calls longer than this many characters are ignored when the answers are aligned. */
const MAX_ALIGNED = 32;

/** The description of a failure that all outputs share. All its text is safe to print. @internal */
export interface Diagnosis {
  /** Such as `stale read`. */
  readonly kind: string;
  /** The promise that a wrong answer breaks, such as `not linearizable`. */
  readonly broken?: string;
  /** What went wrong, and after which fault. It names no node, key, value or process. */
  readonly title: string;
  /** The numbered steps contradict each other. The last one is numbered. */
  readonly steps: readonly DiagnosisStep[];
  /**
   * Missing unless recorded events point to a cause. The label is `Expected` if a setting of the
   * run allows the failure.
   */
  readonly cause?: { readonly label: 'Probable cause' | 'Expected'; readonly text: string };
  /** The best evidence comes first. */
  readonly evidence: readonly DiagnosisEvidence[];
  /** The faults that the failure needs, as far as shrinking has shown. Missing for a history. */
  readonly needs?: string;
  readonly next?: NextCommand;
}

/**
 * An operation or an event of the failure. A step without a number is a fault, an exit or a new
 * leader between the numbered steps.
 * @internal
 */
export interface DiagnosisStep {
  readonly number?: number;
  readonly time: string;
  readonly what: string;
  /**
   * Only for an operation. A wrong answer is shown with the answer that the earlier steps allow.
   */
  readonly answer?: string;
  /** Such as its node, and why it comes after another step. */
  readonly note?: string;
  /** Why it is wrong, if `answer` does not say that. */
  readonly why?: string;
  readonly isWrong?: true;
  /** The group of a fault, for its colour. */
  readonly group?: string;
  /** The corresponding event in the run's report. */
  readonly event?: string;
}

/** Lines of source, of a stack or of a log, or else facts in sentences. @internal */
export interface DiagnosisEvidence {
  readonly title: string;
  readonly isQuoted: boolean;
  readonly lines: readonly EvidenceLine[];
}

/** @internal */
export interface EvidenceLine {
  /** Its number in a file, or its time. */
  readonly label?: string;
  readonly text: string;
  readonly isMarked?: true;
  /** The corresponding event in the run's report. */
  readonly event?: string;
}

/** @internal */
export interface NextCommand {
  readonly purpose: 'repeat' | 'shrink' | 'check';
  readonly label: string;
  readonly command: string;
}

/** Formats the steps as the lines of a table. The wrong step is marked with a cross. */
export function formatSteps({ steps }: Pick<Diagnosis, 'steps'>): readonly string[] {
  const operations = steps.filter(({ answer }) => answer !== undefined);
  const timeWidth = Math.max(...steps.map(({ time }) => time.length));
  const whatWidth = Math.max(
    0,
    ...operations.map(({ what }) => what.length).filter((length) => length <= MAX_ALIGNED),
  );
  return steps.flatMap(({ number = '', time, what, answer, note, why, isWrong }) => {
    const start = `${isWrong ? '✗' : ' '} ${String(number).padEnd(2)} ${time.padStart(timeWidth)}  `;
    const text = answer === undefined ? what : `${what.padEnd(whatWidth)} → ${answer}`;
    const reason = why ? [`${' '.repeat(start.length)}${why}`] : [];
    return [`${start}${text}${note ? ` (${note})` : ''}`, ...reason];
  });
}

/** The lines of some evidence, without its title. */
export function formatEvidence({ lines }: DiagnosisEvidence): readonly string[] {
  const width = Math.max(...lines.map(({ label = '' }) => label.length));
  return lines.map(({ label = '', text, isMarked }) =>
    `${isMarked ? '>' : ' '} ${width > 0 ? `${label.padStart(width)}  ` : ''}${text}`.trimEnd(),
  );
}

/** What follows the word of the verdict: `not linearizable: a read … [stale read]`. */
export function formatHeadline({ kind, broken = kind, title }: Diagnosis): string {
  const phrase = title.charAt(0).toLowerCase() + title.slice(1);
  return `${broken}: ${phrase}${broken === kind ? '' : ` [${kind}]`}`;
}

/**
 * The lines below the headline, without `needs` and `next`, for outputs that continue with a search
 * or with commands of their own.
 */
export function formatAccount(diagnosis: Diagnosis): readonly string[] {
  const { cause, evidence } = diagnosis;
  return [
    ...formatSteps(diagnosis).map((step) => `  ${step}`),
    ...(cause ? [line(cause.label === 'Expected' ? 'expected' : 'cause', cause.text)] : []),
    ...evidence.flatMap((item) =>
      item.isQuoted
        ? [line('evidence', `${item.title}:`), ...formatEvidence(item).map((text) => `  |${text}`)]
        : item.lines.map(({ text }) => line('evidence', text)),
    ),
  ];
}

/** All lines below the headline. */
export function formatDiagnosis(diagnosis: Diagnosis): readonly string[] {
  const { needs, next } = diagnosis;
  return [
    ...formatAccount(diagnosis),
    ...(needs ? [line('needs', needs)] : []),
    ...(next ? [line(next.purpose, next.command)] : []),
  ];
}

function line(label: string, text: string): string {
  return `${label.padEnd(12)}${text}`;
}
