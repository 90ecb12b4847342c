import type { TimedOperation } from '../../../history/timed-operation.ts';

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
    readonly Txn?: { readonly OperationsOnSuccess?: Steps; readonly OperationsOnFailure?: Steps };
  };
  /**
   * The response. `Error` means that the outcome is unknown. `ClientError` means that the request
   * was not executed.
   */
  readonly Output: {
    readonly Error?: string;
    readonly ClientError?: string;
    readonly Range?: Result | null;
    readonly Txn?: { Failure?: boolean; Results?: readonly Result[] | null } | null;
  };
}

/** A range of keys. If `End` is empty, the range is just the key `Start`. */
type Range = { readonly Start: string; readonly End?: string };
type Result = { readonly KVs?: readonly { Key: string; Value?: Value }[] | null };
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
 * @returns the operations, or an error message if the request type is unknown
 */
export function convertEtcdRecord(record: EtcdRecord): TimedOperation[] | string {
  const { ClientId, Call, Return, Input, Output } = record;
  const isLost = (Output.Error ?? '') !== '';
  if ((Output.ClientError ?? '') !== '' || WITHOUT_KEYS.includes(Input.Type)) return [];
  if (Input.Type !== 'range' && Input.Type !== 'txn') {
    return `expected a range, txn, ${WITHOUT_KEYS.join(', ')}, got a request of the type ${Input.Type}`;
  }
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
