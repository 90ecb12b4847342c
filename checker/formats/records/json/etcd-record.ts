import type { TimedOperation } from '../../../core/history/timed-operation.ts';
import type { Write } from '../../../other-criteria/watches/accesses.ts';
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
    readonly Compact?: { readonly Revision: number } | null;
    readonly LeaseGrant?: { readonly LeaseID: number | string } | null;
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

/** The request types that only the model `etcd` checks, apart from `defragment`. */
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
  if (!['range', 'txn', ...WITHOUT_KEYS].includes(Input.Type)) {
    return `expected a range, txn, ${WITHOUT_KEYS.join(', ')}, got a request of the type ${Input.Type}`;
  }
  if (isWhole) return convertWhole(record, isLost);
  if (Output.ClientError || Input.Range?.Revision) return [];
  const steps = listExecutedSteps(record, isLost);
  const accesses = steps.flatMap(([step, result]) => listAccesses(step, result));
  const known = accesses.filter(({ f }) => f === 'write' || !isLost);
  const times = isLost ? { callAt: Call } : { callAt: Call, returnAt: Return };
  const operations: TimedOperation[] = known.map((access, at) => {
    // One request can yield several concurrent operations, and each needs its own process.
    return { ...access, ...times, process: at === 0 ? ClientId : `${ClientId}.${at}` };
  });
  const leased = steps.flatMap(([{ Put }]) => ((Put?.LeaseID ?? 0) === 0 || !Put ? [] : [Put.Key]));
  // A lease can expire at any time and delete its key, so add an info write of null.
  const expiry = {
    f: 'write',
    input: null,
    callAt: Call,
    process: `lease of ${ClientId} at ${Call}`,
  };
  return [...operations, ...leased.map((key) => ({ ...expiry, key }))];
}

/** The changes that a request may have made, with their revision if it was answered. */
export function listEtcdWrites(record: EtcdRecord): Omit<Write, 'id'>[] {
  const { ClientId: process, Call: callAt, Return, Output } = record;
  if (Output.ClientError) return [];
  const isLost = (Output.Error ?? '') !== '';
  const unanswered = { process, callAt, returnAt: Infinity };
  const position = Math.max(0, Output.Revision ?? 0) || undefined;
  const answer = isLost ? unanswered : { process, callAt, returnAt: Return, position };
  return listExecutedSteps(record, isLost).flatMap(
    ([{ Type, Put, Delete }, result]): Omit<Write, 'id'>[] => {
      if (Type === 'delete-operation' && Delete && (isLost || result?.Deleted))
        return [{ ...answer, key: Delete.Key, value: null }];
      if (Type !== 'put-operation' || !Put) return [];
      const endOfLease = Put.LeaseID ? [{ ...unanswered, key: Put.Key, value: null }] : [];
      return [{ ...answer, key: Put.Key, value: formatValue(Put.Value) }, ...endOfLease];
    },
  );
}

function convertWhole(record: EtcdRecord, isLost: boolean): TimedOperation[] {
  const { ClientId: process, Call: callAt, Return: returnAt, Input, Output } = record;
  const { Range, Txn } = Input;
  const plain = convertPlainRequest(Input);
  const error = (['compacted', 'future'] as const).find((reason) =>
    Output.ClientError?.includes(reason),
  );
  const isRefused = Output.ClientError && !(error && (Range || Input.Compact));
  if (isRefused || (Range && isLost) || !(plain || Txn)) return [];
  const f = plain?.[0] ?? 'request';
  const input: EtcdRequest = {
    conditions: (Txn?.Conditions ?? []).map(({ Key, ExpectedRevision = 0, ExpectedVersion = 0 }) =>
      ExpectedVersion > 0 ? [Key, 'version', ExpectedVersion] : [Key, 'revision', ExpectedRevision],
    ),
    success: plain ? [plain] : (Txn?.OperationsOnSuccess ?? []).map(convertStep),
    failure: (Txn?.OperationsOnFailure ?? []).map(convertStep),
    ...(Range?.Revision && { at: Range.Revision }),
  };
  if (isLost) return [{ f, input, callAt, process, outcome: 'info' }];
  const executed = listExecutedSteps(record, false);
  const steps = executed.map(([step]) => step);
  const extra = Output.Txn?.Results?.slice(steps.length) ?? [];
  const results = [...executed.map(([, result]) => result), ...extra];
  const output: EtcdAnswer = {
    // The answer to a compaction has the revision -1.
    revision: Math.max(0, Output.Revision ?? 0) || null,
    ...(error && { error }),
    succeeded: Output.Txn?.Failure !== true,
    results: results.map((result, at) => [
      (steps[at]?.Type === 'delete-operation' ? result?.Deleted : result?.Count) ?? 0,
      (result?.KVs ?? []).map((pair) => convertPair(pair, steps[at]?.Range?.KeysOnly === true)),
    ]),
  };
  return [{ f, input, output, callAt, returnAt, process }];
}

/** Returns the step of a request that is no transaction. A lost grant does not know its lease. */
function convertPlainRequest(input: EtcdRecord['Input']): EtcdStep | undefined {
  const { Range, LeaseGrant, LeaseRevoke, Compact } = input;
  if (Range) return convertStep({ Type: 'range-operation', Range });
  if (LeaseGrant?.LeaseID) return ['grant', String(LeaseGrant.LeaseID)];
  if (LeaseRevoke) return ['revoke', String(LeaseRevoke.LeaseID)];
  return Compact ? ['compact', Compact.Revision] : undefined;
}

/** Says what a verdict leaves out of a request, if anything. */
export function describeUnchecked({ Input, Output }: EtcdRecord, isWhole: boolean): string[] {
  if (!isWhole)
    return [
      'not checked: revisions, conditions, leases, compactions, keys that a range left out, and whether requests are atomic; for these, pass --model etcd',
    ];
  const isOld = Output.Range && (Input.Range?.Revision || Infinity) < (Output.Revision ?? 0);
  return isOld ? ['not checked: the keys that ranges of older revisions returned'] : [];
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
  if (Range) return [[{ Type: 'range-operation', Range }, Output.Range ?? undefined]];
  const success = Txn?.OperationsOnSuccess ?? [];
  const failure = Txn?.OperationsOnFailure ?? [];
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

export function formatValue({ Value = '', Hash = 0 }: Value): string {
  return Hash === 0 ? Value : `hash ${Hash}`;
}
