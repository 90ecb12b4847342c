import type { Json } from '../../../core/history/event.ts';
import { sameJson } from '../../../core/history/json.ts';
import type { Operation } from '../../../core/history/operation.ts';
import { defineModel } from '../../../core/models/define-model.ts';
import { type Model, REFUSED } from '../../../core/models/model.ts';

/** The name with which `--model` asks for whole requests. */
export const ETCD = 'etcd';

/** One step of a request. A lease is named by its id as text; '' is none. */
export type EtcdStep =
  | readonly ['range', start: string, end: string, limit: number]
  | readonly ['put', key: string, value: string, lease: string]
  | readonly ['delete', key: string]
  | readonly ['grant' | 'revoke', lease: string]
  | readonly ['compact', revision: number];

/** The input of an operation. All but transactions have one step, and no conditions. */
export type EtcdRequest = {
  readonly conditions: readonly (readonly [key: string, 'revision' | 'version', number])[];
  readonly success: readonly EtcdStep[];
  readonly failure: readonly EtcdStep[];
  /** The revision that a range asks for. Default: the current one. */
  readonly at?: number;
};

/** A key that a range found. Null stands for what the answer does not show. */
export type EtcdPair = readonly [
  key: string,
  value: string | null,
  revision: number,
  version: number | null,
];

/** The output of an operation. */
export type EtcdAnswer = {
  readonly revision: number | null;
  readonly succeeded: boolean;
  /** Why etcd refused the revision of a range or a compaction. */
  readonly error?: 'compacted' | 'future';
  /** For each step that ran: how many keys it found or deleted, and the keys that it returned. */
  readonly results: readonly (readonly [count: number, pairs: readonly EtcdPair[]])[];
};

type Entry = readonly [
  key: string,
  value: string,
  revision: number,
  version: number,
  lease: string,
];
/** The entries and the leases are sorted. */
type State = {
  readonly revision: number;
  readonly compacted: number;
  readonly entries: readonly Entry[];
  readonly leases: readonly string[];
};

/**
 * A whole etcd cluster, for the files of etcd's robustness tests: all keys share one revision, and
 * transactions and ranges are atomic. As in these tests, it starts empty and no lease expires.
 */
export const etcdModel: Model = defineModel<State>({
  name: ETCD,
  perKey: false,
  init: () => ({ revision: 1, compacted: -1, entries: [], leases: [] }),
  isPure: ({ f }) => f === 'range',
  objection: ({ input }) =>
    Array.isArray((input as Partial<EtcdRequest> | null | undefined)?.success)
      ? null
      : "expected a request from an operations.json of etcd's robustness tests",
  step: stepEtcd,
  monotonic: {
    name: 'revision',
    inState: ({ revision }) => revision,
    inAnswer: ({ output }) => (output as EtcdAnswer).revision ?? undefined,
    inLaterAnswers: findRevisionsOfLostPuts,
  },
  describeOperation: ({ input, output }) => {
    const { conditions, success, failure, at } = input as EtcdRequest;
    const answer = output as EtcdAnswer | undefined;
    const tests = conditions.map(([key, what, number]) => `${what} of ${key} = ${number}`);
    const branch = answer?.succeeded === false ? ' fails:' : ':';
    const steps = (answer?.succeeded === false ? failure : success).map(describeStep);
    const request = `${tests.length === 0 ? '' : `if ${tests.join(' and ')}${branch} `}${steps.join(', ')}${at ? ` at revision ${at}` : ''}`;
    if (answer?.error) return `${request} → ${answer.error} revision`;
    return answer?.revision ? `${request} → revision ${answer.revision}` : request;
  },
  describeState: ({ revision, entries }) => `revision ${revision}, keys: ${entries.length}`,
});

function stepEtcd(state: State, { input, output }: Operation): State | typeof REFUSED {
  const { conditions, success, failure, at = state.revision } = input as EtcdRequest;
  const answer = output as EtcdAnswer | undefined;
  const error = findError(state, success[0], at);
  if (answer !== undefined && answer.error !== error) return REFUSED;
  if (error !== undefined) return state;
  const succeeds = conditions.every(([key, what, number]) => {
    const [, , revision = 0, version = 0] = state.entries.find(([other]) => other === key) ?? [];
    return number === (what === 'revision' ? revision : version);
  });
  if (answer !== undefined && answer.succeeded !== succeeds) return REFUSED;
  const steps = succeeds ? success : failure;
  if ((answer?.results.length ?? 0) > steps.length) return REFUSED;
  let next = state;
  for (const [index, step] of steps.entries()) {
    // The state does not keep the keys of older revisions.
    const result = at === state.revision ? answer?.results[index] : undefined;
    if (result !== undefined && !fitsResult(next.entries, step, result)) return REFUSED;
    next = applyStep(next, step, state.revision + 1);
  }
  return (answer?.revision ?? next.revision) === next.revision ? next : REFUSED;
}

function findError({ revision, compacted }: State, step: EtcdStep | undefined, at: number) {
  const [asked, oldest] = step?.[0] === 'compact' ? [step[1], compacted + 1] : [at, compacted];
  return asked < oldest ? 'compacted' : asked > revision ? 'future' : undefined;
}

/** If only one request puts a value, a range that found the value shows that request's revision. */
function findRevisionsOfLostPuts(operations: readonly Operation[]): ReadonlyMap<number, number> {
  const writers = new Map<string, Operation | null>();
  for (const operation of operations) {
    const { success, failure } = operation.input as EtcdRequest;
    for (const step of [...success, ...failure]) {
      const pair = JSON.stringify([step[1], step[2]]);
      if (step[0] === 'put') writers.set(pair, writers.has(pair) ? null : operation);
    }
  }
  const revisions = new Map<number, number>();
  const results = operations.flatMap(
    ({ output }) => (output as EtcdAnswer | undefined)?.results ?? [],
  );
  for (const [key, value, revision] of results.flatMap(([, pairs]) => pairs)) {
    const writer = writers.get(JSON.stringify([key, value]));
    if (writer?.outcome === 'info') revisions.set(writer.id, revision);
  }
  return revisions;
}

/** @param revision that of the request, if it changes a key */
function applyStep(state: State, step: EtcdStep, revision: number): State {
  if (step[0] === 'range') return state;
  if (step[0] === 'compact') return { ...state, compacted: step[1] };
  if (step[0] === 'grant') return { ...state, leases: [...state.leases, step[1]].sort() };
  const others = state.entries.filter((entry) => entry[step[0] === 'revoke' ? 4 : 0] !== step[1]);
  if (step[0] !== 'put') {
    const leases = state.leases.filter((lease) => step[0] === 'delete' || lease !== step[1]);
    const isSame = others.length === state.entries.length;
    return isSame ? { ...state, leases } : { ...state, leases, revision, entries: others };
  }
  const [, key, value, lease] = step;
  if (lease !== '' && !state.leases.includes(lease)) return state;
  const version = (state.entries.find(([other]) => other === key)?.[3] ?? 0) + 1;
  const entry: Entry = [key, value, revision, version, lease];
  return { ...state, revision, entries: [...others, entry].sort(([a], [b]) => (a < b ? -1 : 1)) };
}

function fitsResult(
  entries: readonly Entry[],
  step: EtcdStep,
  [count, pairs]: EtcdAnswer['results'][number],
): boolean {
  if (step[0] === 'delete') return count === Number(entries.some(([key]) => key === step[1]));
  if (step[0] !== 'range') return true;
  const [, start, end, limit] = step;
  const found = entries.filter(([key]) =>
    end === '' ? key === start : key >= start && (end === '\0' || key < end),
  );
  const expected = found
    .slice(0, limit === 0 ? undefined : limit)
    .map(([key, value, revision, version], index): Json => {
      const [, shownValue, , shownVersion] = pairs[index] ?? [];
      return [
        key,
        shownValue === null ? null : value,
        revision,
        shownVersion === null ? null : version,
      ];
    });
  return count === found.length && sameJson(expected, pairs);
}

function describeStep(step: EtcdStep): string {
  if (step[0] === 'put') return `put ${step[1]} = ${step[2]}${step[3] && ` with lease ${step[3]}`}`;
  return step[0] === 'range' && step[2] !== ''
    ? `range ${step[1]} to ${step[2]}`
    : `${step[0]} ${step[1]}`;
}
