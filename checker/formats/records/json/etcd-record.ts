import type { TimedOperation } from '../../../history/timed-operation.ts';

/**
 * A request in a `client-N/operations.json` of etcd's robustness tests. Go writes the fields of other requests too,
 * as null.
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
  /** After an `Error`, nobody knows whether the request was executed. After a `ClientError`, it was not. */
  readonly Output: {
    readonly Error?: string;
    readonly ClientError?: string;
    readonly Range?: Result | null;
    readonly Txn?: { Failure?: boolean; Results?: readonly Result[] | null } | null;
  };
}

/** `End` is empty for a single key. */
type Range = { readonly Start: string; readonly End?: string };
type Result = { readonly KVs?: readonly { Key: string; Value?: Value }[] | null };
/** Of a long value, only the hash is stored. */
type Value = { readonly Value?: string; readonly Hash?: number };
type Steps = readonly Step[] | null;

/** One step of a transaction. */
interface Step {
  readonly Type: string;
  readonly Range?: Range;
  readonly Put?: { readonly Key: string; readonly Value: Value; readonly LeaseID?: number };
  readonly Delete?: { readonly Key: string };
}

/** What was read or written, without the client and the times. */
type Access = Pick<TimedOperation, 'f' | 'key' | 'input' | 'output'>;

/** Requests that change no key. What a lease does to keys is in their puts. */
const WITHOUT_KEYS = ['leaseGrant', 'leaseRevoke', 'compact', 'defragment'];

export function isEtcdRecord(object: object): object is EtcdRecord {
  const { Input, Output, Call } = object as Partial<EtcdRecord>;
  return Call !== undefined && typeof Input?.Type === 'string' && typeof Output === 'object';
}

/**
 * The reads and writes of single keys in a request, which all have its times. To delete a key is to write null. If
 * the answer was lost, only writes remain.
 *
 * @returns what is wrong, if it is a text
 */
export function operationsOfEtcd(record: EtcdRecord): TimedOperation[] | string {
  const { ClientId, Call, Return, Input, Output } = record;
  const isLost = (Output.Error ?? '') !== '';
  if ((Output.ClientError ?? '') !== '' || WITHOUT_KEYS.includes(Input.Type)) return [];
  if (Input.Type !== 'range' && Input.Type !== 'txn') {
    return `expected a range, txn, ${WITHOUT_KEYS.join(', ')}, got a request of the type ${Input.Type}`;
  }
  const steps = stepsOf(record, isLost);
  const accesses = steps.flatMap(([step, result]) => accessesOf(step, result));
  const known = accesses.filter(({ f }) => f === 'write' || !isLost);
  const times = isLost ? { callAt: Call } : { callAt: Call, returnAt: Return };
  const operations: TimedOperation[] = known.map((access, place) => {
    // A process does one operation at a time.
    return { ...access, ...times, process: place === 0 ? ClientId : `${ClientId}.${place}` };
  });
  const leased = steps.flatMap(([{ Put }]) => ((Put?.LeaseID ?? 0) === 0 || !Put ? [] : [Put.Key]));
  // The end of a lease deletes its keys, at any later time.
  const expiry = {
    f: 'write',
    input: null,
    callAt: Call,
    process: `lease of ${ClientId} at ${Call}`,
  };
  return [...operations, ...leased.map((key) => ({ ...expiry, key }))];
}

/** The steps that were executed, with their results. */
function stepsOf({ Input, Output }: EtcdRecord, isLost: boolean): [Step, Result | undefined][] {
  const { Range, Txn } = Input;
  if (Range) {
    const isOld = (Range.Revision ?? 0) !== 0;
    return isOld ? [] : [[{ Type: 'range-operation', Range }, Output.Range ?? undefined]];
  }
  const [success, failure] = [Txn?.OperationsOnSuccess ?? [], Txn?.OperationsOnFailure ?? []];
  if (isLost) return [...success, ...failure].map((step) => [step, undefined]);
  const done = Output.Txn?.Failure === true ? failure : success;
  return done.map((step, place) => [step, Output.Txn?.Results?.[place]]);
}

function accessesOf({ Type, Range, Put, Delete }: Step, result: Result | undefined): Access[] {
  if (Type === 'put-operation' && Put) {
    return [{ f: 'write', key: Put.Key, input: textOf(Put.Value) }];
  }
  if (Type === 'delete-operation' && Delete) return [{ f: 'write', key: Delete.Key, input: null }];
  const found = (result?.KVs ?? []).map(({ Key, Value = {} }) => {
    return { f: 'read', key: Key, output: textOf(Value) };
  });
  if (found.length === 0 && Range && (Range.End ?? '') === '') {
    return [{ f: 'read', key: Range.Start, output: null }];
  }
  // The value is also missing if only the keys were asked for.
  return found.filter(({ output }) => output !== '');
}

function textOf({ Value = '', Hash = 0 }: Value): string {
  return Hash === 0 ? Value : `hash ${Hash}`;
}
