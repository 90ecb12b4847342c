import type { TimedOperation } from '../../../history/timed-operation.ts';
import type { EtcdAnswer, EtcdPair, EtcdRequest, EtcdStep } from './etcd-model.ts';

/**
 * A request in a `client-N/operations.json` file of etcd's robustness tests. Fields that belong to
 * other request types are null.
 */
interface EtcdRecord {
  readonly ClientId: number;
  readonly Call: number;
  readonly Return: number;
  readonly Input: {
    readonly Type: string;
    readonly Range?: (Range & { readonly Revision?: number }) | null;
    readonly Txn?: {
      readonly Conditions?: readonly Condition[] | null;
      readonly OperationsOnSuccess?: Steps;
      readonly OperationsOnFailure?: Steps;
    };
    readonly LeaseRevoke?: { readonly LeaseID: number | string } | null;
  };
  /**
   * The response. `Error` means that the outcome is unknown. `ClientError` means that the request
   * was not executed.
   */
  readonly Output: {
    readonly Error?: string;
    readonly ClientError?: string;
    readonly Revision?: number;
    readonly Range?: Result | null;
    readonly Txn?: { Failure?: boolean; Results?: readonly Result[] | null } | null;
  };
}

/** A range of keys. If `End` is empty, the range is just the key `Start`. */
type Range = {
  readonly Start: string;
  readonly End?: string;
  readonly Limit?: number;
  readonly KeysOnly?: boolean;
};
type Condition = { Key: string; ExpectedRevision?: number; ExpectedVersion?: number };
type Pair = { Key: string; Value?: Value; ModRevision?: number; Version?: number };
type Result = { readonly KVs?: readonly Pair[] | null; Count?: number; Deleted?: number };
/** The value of a key. If the value is long, the file has only its hash. */
type Value = { readonly Value?: string; readonly Hash?: number };
type Steps = readonly Step[] | null;

/** One step of a transaction. */
interface Step {
  readonly Type: string;
  readonly Range?: Range;
  readonly Put?: { readonly Key: string; readonly Value: Value; readonly LeaseID?: number };
  readonly Delete?: { readonly Key: string };
}

/** A read or write of one key, without its client and times. */
type Access = Pick<TimedOperation, 'f' | 'key' | 'input' | 'output'>;

/** The request types to skip, because they have no key. */
const WITHOUT_KEYS = ['leaseGrant', 'leaseRevoke', 'compact', 'defragment'];

export function isEtcdRecord(object: object): object is EtcdRecord {
  const { Input, Output, Call } = object as Partial<EtcdRecord>;
  return Call !== undefined && typeof Input?.Type === 'string' && typeof Output === 'object';
}

/**
 * Splits a request into reads and writes of single keys, all with the request's times. A delete
 * becomes a write of null. If the answer was lost, only the writes remain.
 *
 * @param isWhole true to get the request as one operation of the model `etcd` instead
 * @returns the operations, or an error message if the request type is unknown
 */
export function convertEtcdRecord(record: EtcdRecord, isWhole = false): TimedOperation[] | string {
  const { ClientId, Call, Return, Input, Output } = record;
  const isLost = (Output.Error ?? '') !== '';
  if ((Output.ClientError ?? '') !== '') return [];
  if (isWhole && Input.LeaseRevoke) return convertWhole(record, isLost);
  if (WITHOUT_KEYS.includes(Input.Type)) return [];
  if (Input.Type !== 'range' && Input.Type !== 'txn') {
    return `expected a range, txn, ${WITHOUT_KEYS.join(', ')}, got a request of the type ${Input.Type}`;
  }
  if (isWhole) return convertWhole(record, isLost);
  const steps = listExecutedSteps(record, isLost);
  const accesses = steps.flatMap(([step, result]) => listAccesses(step, result));
  const known = accesses.filter(({ f }) => f === 'write' || !isLost);
  const times = isLost ? { callAt: Call } : { callAt: Call, returnAt: Return };
  const operations: TimedOperation[] = known.map((access, at) => {
    // One request can yield several concurrent operations, and each needs its own process.
    return { ...access, ...times, process: at === 0 ? ClientId : `${ClientId}.${at}` };
  });
  const leased = steps.flatMap(([{ Put }]) => ((Put?.LeaseID ?? 0) === 0 || !Put ? [] : [Put.Key]));
  // A lease can expire at any time and delete its key, so add a crashed write of null.
  const expiry = {
    f: 'write',
    input: null,
    callAt: Call,
    process: `lease of ${ClientId} at ${Call}`,
  };
  return [...operations, ...leased.map((key) => ({ ...expiry, key }))];
}

function convertWhole(record: EtcdRecord, isLost: boolean): TimedOperation[] {
  const { ClientId: process, Call: callAt, Return: returnAt, Input, Output } = record;
  const { Range, Txn, LeaseRevoke } = Input;
  if (Range && isLost) return [];
  if (Range?.Revision) {
    const pairs = (Output.Range?.KVs ?? []).map((pair) =>
      convertPair(pair, Range.KeysOnly === true),
    );
    const input: EtcdRequest = {
      conditions: [],
      success: [['old range', Range.Start]],
      failure: [],
    };
    const output: EtcdAnswer = { revision: null, succeeded: true, results: [[0, pairs]] };
    return [{ f: 'range', input, output, callAt, returnAt, process }];
  }
  const f = Range ? 'range' : LeaseRevoke ? 'revoke' : 'request';
  const success: readonly Step[] = Range
    ? [{ Type: 'range-operation', Range }]
    : (Txn?.OperationsOnSuccess ?? []);
  const input: EtcdRequest = {
    conditions: (Txn?.Conditions ?? []).map(({ Key, ExpectedRevision = 0, ExpectedVersion = 0 }) =>
      ExpectedVersion > 0 ? [Key, 'version', ExpectedVersion] : [Key, 'revision', ExpectedRevision],
    ),
    success: LeaseRevoke ? [['revoke', String(LeaseRevoke.LeaseID)]] : success.map(convertStep),
    failure: (Txn?.OperationsOnFailure ?? []).map(convertStep),
  };
  if (isLost) return [{ f, input, callAt, process, outcome: 'info' }];
  const output: EtcdAnswer = {
    // The answer to a revoke does not come from the same step as the change.
    revision: LeaseRevoke || !Output.Revision ? null : Output.Revision,
    succeeded: Output.Txn?.Failure !== true,
    results: listExecutedSteps(record, false).map(([step, result]) => [
      (step.Type === 'delete-operation' ? result?.Deleted : result?.Count) ?? 0,
      (result?.KVs ?? []).map((pair) => convertPair(pair, step.Range?.KeysOnly === true)),
    ]),
  };
  return [{ f, input, output, callAt, returnAt, process }];
}

/** @throws SyntaxError if the type of the step is unknown */
function convertStep({ Type, Range, Put, Delete }: Step): EtcdStep {
  if (Type === 'put-operation' && Put) {
    return ['put', Put.Key, formatValue(Put.Value), String(Put.LeaseID || '')];
  }
  if (Type === 'delete-operation' && Delete) return ['delete', Delete.Key];
  if (Type === 'range-operation' && Range) {
    return ['range', Range.Start, Range.End ?? '', Range.Limit ?? 0];
  }
  throw new SyntaxError(`a transaction with a step of the type ${Type}`);
}

function convertPair(
  { Key, Value = {}, ModRevision = 0, Version }: Pair,
  isKeysOnly: boolean,
): EtcdPair {
  return [Key, isKeysOnly ? null : formatValue(Value), ModRevision, Version || null];
}

/**
 * Returns the steps that etcd may have executed for a request, each with its result. For a
 * transaction without an answer, these are the steps of both branches.
 */
function listExecutedSteps(
  { Input, Output }: EtcdRecord,
  isLost: boolean,
): [Step, Result | undefined][] {
  const { Range, Txn } = Input;
  if (Range) {
    const isOld = (Range.Revision ?? 0) !== 0;
    return isOld ? [] : [[{ Type: 'range-operation', Range }, Output.Range ?? undefined]];
  }
  const [success, failure] = [Txn?.OperationsOnSuccess ?? [], Txn?.OperationsOnFailure ?? []];
  if (isLost) return [...success, ...failure].map((step) => [step, undefined]);
  const done = Output.Txn?.Failure === true ? failure : success;
  return done.map((step, at) => [step, Output.Txn?.Results?.[at]]);
}

function listAccesses({ Type, Range, Put, Delete }: Step, result: Result | undefined): Access[] {
  if (Type === 'put-operation' && Put) {
    return [{ f: 'write', key: Put.Key, input: formatValue(Put.Value) }];
  }
  if (Type === 'delete-operation' && Delete) return [{ f: 'write', key: Delete.Key, input: null }];
  const found = (result?.KVs ?? []).map(({ Key, Value = {} }) => {
    return { f: 'read', key: Key, output: formatValue(Value) };
  });
  if (found.length === 0 && Range && (Range.End ?? '') === '') {
    return [{ f: 'read', key: Range.Start, output: null }];
  }
  // Ignore reads that saw an empty string: a keys-only request returns that for every key.
  return found.filter(({ output }) => output !== '');
}

function formatValue({ Value = '', Hash = 0 }: Value): string {
  return Hash === 0 ? Value : `hash ${Hash}`;
}
