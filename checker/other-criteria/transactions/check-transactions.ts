import {
  type CheckOptions,
  DEFAULT_MEMORY_LIMIT_BYTES,
  DEFAULT_TIME_LIMIT_MS,
  NOTHING_ANSWERED,
} from '../../check.ts';
import type { Json } from '../../core/history/event.ts';
import { type History, paired } from '../../core/history/operations.ts';
import { FAIL, MISMATCH, OK } from '../../core/history/table/outcomes.ts';
import type { Counterexample } from '../../result.ts';
import { withStatement } from '../../verdict/counterexample/statement.ts';
import { CONSISTENCIES, type Consistency, DEFAULT_CONSISTENCY, RULES } from './consistency.ts';
import { decide } from './decide.ts';
import type { TransactionCheck, TransactionDecision } from './decision.ts';
import { type AnomalyExplanation, Explainer } from './explain.ts';
import { decideLevel, Levels } from './levels.ts';
import type { TransactionResult } from './result.ts';
import { Transactions } from './transactions.ts';
import { findWitnesses } from './versions/reads.ts';

/**
 * The options of `checkTransactions`. The time limit applies to the search for an order of the
 * writes, and to `causal`. The rest of the check takes linear time. The memory limit applies to the
 * dependency graph, and to each search.
 */
export interface TransactionOptions
  extends Pick<CheckOptions, 'timeLimitMs' | 'memoryLimitBytes' | 'nowMs'> {
  /**
   * The level to check. Default: `strict-serializable`. `all` checks every level, and gives an
   * example of each kind of anomaly that it finds.
   */
  readonly consistency?: Consistency | 'all';
  /** What every register holds at the start. Default: null. Lists start empty. */
  readonly initialValue?: Json;
}

const ENGINE = 'dependencies';

/**
 * Checks a history of transactions on lists or registers, in Elle's format. The value of each
 * operation is a list of steps, such as `[["append","x",1],["r","y",[2,3]]]`, or `["w","x",1]` for
 * a register. If the values written to a key repeat, a search decides `strict-serializable`. Weaker
 * levels are then usually `inconclusive`, unless that one holds.
 *
 * It also checks a history of single `read`, `write` and `cas` operations, for example whether it
 * is `sequential` or `causal`.
 *
 * @throws HistoryError if the history contradicts itself, or an operation is not a transaction
 * @throws RangeError if there is no such consistency
 * @throws TypeError if `options` is a string
 */
export function checkTransactions(
  history: History,
  options: TransactionOptions = {},
): TransactionResult {
  return analyzeTransactions(history, options).result;
}

/** Like `checkTransactions`, but also returns the explanation of an anomaly as separate lines. */
export function analyzeTransactions(
  history: History,
  options: TransactionOptions,
): { result: TransactionResult; anomalyLines: readonly string[]; remarks: readonly string[] } {
  expectOptions(options);
  const { consistency: wanted = DEFAULT_CONSISTENCY, timeLimitMs = DEFAULT_TIME_LIMIT_MS } =
    options;
  const { initialValue = null, nowMs = () => globalThis.performance.now() } = options;
  if (wanted !== 'all' && !CONSISTENCIES.includes(wanted)) {
    throw new RangeError(
      `there is no consistency model '${wanted}'; choose from ${CONSISTENCIES.join(', ')}, all`,
    );
  }
  const startMs = nowMs();
  const transactions = new Transactions(paired(history), initialValue);
  const witnesses = findWitnesses(transactions);
  const task = {
    history: transactions,
    witnesses,
    nowMs,
    untilMs: startMs + timeLimitMs,
    memoryLimitBytes: options.memoryLimitBytes ?? DEFAULT_MEMORY_LIMIT_BYTES,
  };
  const isSilent = countOutcome(transactions, OK) === 0 || transactions.keys.length === 0;
  const levels = wanted === 'all' ? new Levels(task, isSilent ? decideSilent : decide) : null;
  const consistency = levels?.decisive ?? (wanted as Consistency);
  const [checked, decision] = levels?.get(consistency) ?? [
    consistency,
    isSilent ? decideSilent() : decideLevel(task, consistency),
  ];
  const [finding] = decision.verdict === 'violation' ? decision.findings : [];
  const found = finding ? new Explainer(transactions, witnesses, checked).explain(finding) : null;
  const valid = levels?.strongestValid ?? (decision.verdict === 'valid' ? [consistency] : []);
  const uncheckedCas = valid.some((level) => RULES[level].order !== 'real time')
    ? countOutcome(transactions, MISMATCH)
    : 0;
  const result = {
    ...buildResult(transactions, decision, found),
    consistency,
    ...(uncheckedCas > 0 && { uncheckedCas }),
    ...(levels && describeLevels(task, levels)),
    durationMs: nowMs() - startMs,
  };
  const remarks = levels && !transactions.isSingle ? explainUndecided(levels, decision) : [];
  return { result, anomalyLines: found?.lines ?? [], remarks };
}

/** Says why some levels are undecided, unless the verdict of the whole check does. */
function explainUndecided(levels: Levels, decisive: TransactionDecision): string[] {
  if (decisive.verdict === 'inconclusive') return [];
  const decisions = levels.named.map((level) => levels.get(level)[1]);
  return decisions
    .flatMap((decision) =>
      decision.verdict === 'inconclusive' && decision.hasRepeats ? decision.reason : [],
    )
    .slice(0, 1);
}

function decideSilent(): TransactionDecision {
  return { verdict: 'inconclusive', reason: NOTHING_ANSWERED };
}

function describeLevels({ history, witnesses }: TransactionCheck, levels: Levels) {
  const examples = new Map<string, NonNullable<TransactionResult['anomalies']>[number]>();
  for (const consistency of levels.named.toReversed()) {
    const decision = levels.checked.get(consistency);
    if (decision?.verdict !== 'violation') continue;
    const explainer = new Explainer(history, witnesses, consistency);
    for (const finding of decision.findings) {
      if (examples.has(explainer.name(finding))) continue;
      const { anomaly, lines } = explainer.explain(finding);
      examples.set(anomaly.name, { ...anomaly, consistency, sentences: lines });
    }
  }
  const verdicts = CONSISTENCIES.map((level) => [level, levels.get(level)[1].verdict]);
  return {
    verdicts: Object.fromEntries(verdicts),
    strongestValid: levels.strongestValid,
    weakestViolated: levels.weakestViolated,
    anomalies: [...examples.values()],
  };
}

/**
 * Rejects the mistaken call `checkTransactions(history, 'serializable')`, which would silently
 * check the default consistency level.
 */
export function expectOptions(options: TransactionOptions): void {
  if (typeof options !== 'string') return;
  throw new TypeError(`expected options, got a name; write { consistency: '${options}' }`);
}

function buildResult(
  transactions: Transactions,
  decision: TransactionDecision,
  found: AnomalyExplanation | null,
): Omit<TransactionResult, 'consistency' | 'durationMs'> {
  const { table, model, keys } = transactions;
  const { verdict } = decision;
  const order = verdict === 'valid' ? toIds(transactions, decision.order) : null;
  const answered = countOutcome(transactions, OK);
  const operations = table.length - countOutcome(transactions, FAIL);
  const exhausted = verdict === 'inconclusive' ? decision.reason : null;
  const counterexample = found && buildCounterexample(transactions, found);
  // The fields are listed one by one, because object spread is slow enough to matter here.
  const whole = {
    verdict,
    engine: ENGINE,
    operations,
    exhausted,
    counterexample,
    key: null,
    linearization: order,
    answered,
    explained: order ? answered : 0,
  };
  return {
    verdict,
    engine: ENGINE,
    operations,
    exhausted,
    counterexample,
    model,
    partitions: keys.length,
    anomaly: found?.anomaly ?? null,
    order,
    results: [whole],
  };
}

function buildCounterexample(
  { table }: Transactions,
  { rows, lines, statement, anomaly, wrong }: AnomalyExplanation,
): Counterexample {
  const culprits = rows.map((row) => table.at(row));
  const inCycle = new Set(anomaly.cycle.map(({ from }) => from));
  const answered = culprits
    .filter(({ outcome }) => outcome === 'ok')
    .sort((a, b) => b.returnAt - a.returnAt);
  const last =
    wrong === undefined
      ? (answered.find(({ id }) => inCycle.has(id)) ?? answered[0])
      : table.at(wrong);
  const counterexample = {
    key: null,
    explanation: `${anomaly.name}: ${lines.join(' ')}`,
    linearizedPrefix: [],
    minimal: false,
    refutedBy: ENGINE,
    violatingOperation: last?.id ?? 0,
    culprits: culprits.map(({ id }) => id),
  };
  return withStatement(counterexample, statement);
}

function toIds({ table: { ids } }: Transactions, rows: Int32Array): number[] {
  const list = new Array<number>(rows.length);
  for (let at = 0; at < rows.length; at++) list[at] = ids[rows[at] as number] as number;
  return list;
}

function countOutcome({ table }: Transactions, outcome: number): number {
  const { outcomes, length } = table;
  let count = 0;
  for (let row = 0; row < length; row++) if (outcomes[row] === outcome) count += 1;
  return count;
}
