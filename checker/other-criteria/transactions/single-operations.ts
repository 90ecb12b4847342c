import type { Json } from '../../core/history/event.ts';
import { type JsonKey, jsonKey } from '../../core/history/json.ts';
import type { Operation } from '../../core/history/operation.ts';
import { areSteps, isTransaction, type TransactionStep } from '../../core/history/steps.ts';
import type { OperationTable } from '../../core/history/table/table.ts';
import { casRegister } from '../../core/models/register/registers.ts';

/** How many operations to examine. One is not enough, because a test may begin with a setup. */
const MAX_SEARCHED_OPERATIONS = 100;

/** True if the history consists of plain reads, writes and cas, and not of transactions. */
export function hasSingleOperations(table: OperationTable): boolean {
  const length = Math.min(MAX_SEARCHED_OPERATIONS, table.length);
  const first = Array.from({ length }, (_, row) => table.at(row));
  return (
    first.some(({ f }) => casRegister.operations?.has(f)) &&
    !first.some(({ f, input, output }) => isTransaction(f) || areSteps(output ?? input))
  );
}

/**
 * Treats each read, write and cas of a register as a transaction. A cas reads its old value and
 * writes its new one. A cas that found another value is an aborted transaction, so it has no steps.
 */
export class SingleOperations {
  /** The operations as the model `cas-register` understands them: "not found" is a read of null. */
  readonly table: OperationTable;
  /** Maps the row of each info cas whose new value was seen to the row that saw it. */
  readonly casWitnesses: Map<number, number> = new Map();

  constructor(table: OperationTable) {
    this.table = casRegister.interpret ? table.interpret(casRegister.interpret, true) : table;
    this.#findCasWitnesses();
  }

  /** Returns why the operation is no read, write or cas, or null. */
  findProblem(operation: Operation): string | null {
    return operation.outcome === 'fail' ? null : (casRegister.objection?.(operation) ?? null);
  }

  /** Returns the steps of an operation, without reads whose result is unknown. */
  getSteps(row: number): readonly TransactionStep[] {
    const { f, key, input = null, output = null, outcome } = this.table.at(row);
    if (f === 'read') return outcome === 'ok' ? [['r', key, output]] : [];
    if (f === 'write') return [['w', key, input]];
    if (f === 'get-and-put') {
      const write: TransactionStep = ['w', key, input];
      return outcome === 'ok' ? [['r', key, output], write] : [write];
    }
    if (f !== 'cas' || outcome === 'mismatch' || !Array.isArray(input)) return [];
    const [from = null, to = null] = input as readonly Json[];
    const write: TransactionStep = ['w', key, to];
    return outcome === 'ok' || this.casWitnesses.has(row) ? [['r', key, from], write] : [write];
  }

  /** An info cas that took effect has seen its old value, which may come from another one. */
  #findCasWitnesses(): void {
    const { table } = this;
    const nameValue = ([, key, value]: TransactionStep) => jsonKey([key, value]);
    const infos = new Map<JsonKey, number>();
    for (let row = 0; row < table.length; row++) {
      const { f, outcome } = table.at(row);
      if (f !== 'cas' || outcome !== 'info') continue;
      for (const write of this.getSteps(row)) infos.set(nameValue(write), row);
    }
    for (let row = 0; row < table.length && infos.size > 0; row++) {
      for (let reader = row; ; ) {
        const [step] = this.getSteps(reader);
        const writer = step?.[0] === 'r' ? infos.get(nameValue(step)) : undefined;
        if (writer === undefined || this.casWitnesses.has(writer)) break;
        this.casWitnesses.set(writer, reader);
        reader = writer;
      }
    }
  }
}
