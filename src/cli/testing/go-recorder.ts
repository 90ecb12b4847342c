import type { TimedOperation } from '../../../checker/index.ts';
import type { Chance } from '../../../checker/testing/histories/chance.ts';

type Value = string | number | null;
type Struct = Record<string, unknown>;

/** An operation as it really happened. */
interface Done {
  readonly client: number;
  readonly f: 'get' | 'put' | 'cas' | 'delete' | 'add';
  readonly key: string;
  readonly value: Value;
  readonly expected: Value;
  /** What a get saw, or the sum after an add. */
  seen: Value;
  /** Whether a get or a delete found a value, or a cas the expected one. */
  isYes: boolean;
  readonly isLost: boolean;
  readonly callAt: number;
  readonly returnAt: number;
}

/** A history in the shape of some Go program, and the same in the shape of the checker. */
export interface Recording {
  readonly text: string;
  readonly operations: readonly TimedOperation[];
  readonly model: 'kv' | 'counter';
}

/** The choices that the author of a recorder has made. */
function drawShape(chance: Chance) {
  const isCounter = chance.percent(12);
  const layout = chance.pick(['flat', 'flat', 'nested', 'events', 'nested events'] as const);
  const hasDeletes = !isCounter && chance.percent(50);
  const hasCas = !isCounter && chance.percent(60);
  const lost = chance.pick(['', 'err', 'unknown', 'gave_up', 'outcome', 'ok', 'return'] as const);
  const isOmitting = chance.percent(50);
  const swapped = chance.pick(['swapped', 'cas_applied', 'applied', lost === 'ok' ? 'hit' : 'ok']);
  const found = isCounter ? '' : chance.pick(['', 'found', 'found', 'present']);
  return {
    isCounter,
    layout,
    hasDeletes,
    hasCas,
    lost,
    isOmitting,
    swapped,
    found,
    areNumbers: isCounter || chance.percent(35),
    spelling: chance.pick(['snake', 'camel', 'pascal'] as const),
    words: chance.pick(['lower', 'lower', 'upper', 'title', 'codes'] as const),
    container: chance.pick(['lines', 'lines', 'list', 'wrapper'] as const),
    client: chance.pick(['client', 'client_id', 'worker']),
    f: chance.pick(['op', 'kind', 'type', 'op_type']),
    value: chance.pick(isCounter ? ['delta', 'value'] : ['value', 'val', 'input_val', 'payload']),
    seen: chance.pick(['value', 'output', 'got_value', 'observed', 'result']),
    expected: chance.pick(['expected', 'old', 'from', 'want']),
    existed: hasDeletes ? chance.pick(['', 'existed', found]) : '',
    times: chance.pick([
      ['call', 'return'],
      ['start_ns', 'end_ns'],
      ['invoke_ns', 'complete_ns'],
      ['t0', 't1'],
    ]),
    hasSums: isCounter && chance.percent(70),
    hasNamedReturns: chance.percent(50),
    noise: ['id', 'node', 'retried'].filter(() => chance.percent(35)),
  };
}

type Shape = ReturnType<typeof drawShape>;

/** Runs clients against a correct store, and perhaps makes one answer wrong. */
function runClients(shape: Shape, chance: Chance): Done[] {
  const names = shape.isCounter ? (['get', 'add'] as const) : (['get', 'get', 'put'] as const);
  const kinds = [
    ...names,
    ...(shape.hasCas ? ['cas'] : []),
    ...(shape.hasDeletes ? ['delete'] : []),
  ];
  const store = new Map<string, Value>();
  const freeAt = [0, 0, 0, 0];
  const all: Done[] = [];
  for (let n = 0, length = 60 + chance.int(90); n < length; n++) {
    const now = 1_000 * (n + 1);
    const client = n % freeAt.length;
    const f = chance.pick(kinds) as Done['f'];
    const key = chance.pick(['a', 'b']);
    const held = store.get(key) ?? (shape.isCounter ? 0 : null);
    const draw = () => (shape.areNumbers ? 1 + chance.int(5) : `v${chance.int(1_000)}`);
    const value = f === 'get' || f === 'delete' ? null : draw();
    const expected = f !== 'cas' ? null : chance.percent(50) && held !== null ? held : draw();
    const isLost = shape.lost !== '' && chance.percent(8);
    const isYes = f === 'cas' ? held === expected : held !== null;
    const next = f === 'add' ? Number(held) + Number(value) : value;
    if (f !== 'get' && (f !== 'cas' || isYes) && (!isLost || chance.percent(50)))
      store.set(key, next);
    const callAt = Math.max(freeAt[client] ?? 0, now - chance.int(1_900));
    const returnAt = now + 1 + chance.int(1_900);
    freeAt[client] = returnAt + 1;
    all.push({
      client,
      f,
      key,
      value,
      expected,
      seen: f === 'add' ? next : held,
      isYes,
      isLost,
      callAt,
      returnAt,
    });
  }
  // A flag that is left out wherever it is false shows only if some cas has swapped.
  const hasSwapped = all.some(({ f, isYes, isLost }) => f === 'cas' && isYes && !isLost);
  if (shape.hasCas && !hasSwapped && shape.isOmitting) return runClients(shape, chance);
  const wrong = chance.pick(all.slice(20));
  const other = chance.pick(all.filter(({ f }) => f === 'get'));
  if (chance.percent(40)) return all;
  wrong.seen = other.seen;
  wrong.isYes = wrong.f === 'get' ? other.isYes : !wrong.isYes;
  return all;
}

function toTimedOperation(done: Done, shape: Shape): TimedOperation {
  const { f, key, value, expected, seen, isYes, callAt, returnAt } = done;
  const hasSum = f === 'add' && shape.hasSums;
  const name = hasSum ? 'add-and-get' : f === 'get' && shape.isCounter ? 'read' : f;
  const call = { f: name, key, callAt, input: f === 'cas' ? [expected, value] : value };
  if (done.isLost) return call;
  if (f === 'cas') return { ...call, returnAt, outcome: isYes ? 'ok' : 'mismatch' };
  if (f === 'delete' && shape.existed !== '') return { ...call, returnAt, output: Number(isYes) };
  return { ...call, returnAt, output: f === 'get' || hasSum ? seen : null };
}

/**
 * Returns the arguments and the results as Go structs. Every field has a value, if only its zero.
 */
function toStructs(done: Done, shape: Shape): [input: Struct, output: Struct] {
  const { f, key, isLost } = done;
  const zero = shape.areNumbers ? 0 : '';
  const plain = f === 'get' && shape.isCounter ? 'read' : f;
  const title = plain.charAt(0).toUpperCase() + plain.slice(1);
  const codes = ['get', 'put', 'add', 'cas', 'delete'].indexOf(f);
  const word = { lower: plain, upper: plain.toUpperCase(), title, codes }[shape.words];
  const input = { [shape.f]: word, key, [shape.value]: done.value ?? zero };
  if (shape.hasCas) input[shape.expected] = done.expected ?? zero;
  const hasAnswer = !isLost && (f === 'get' || (f === 'add' && shape.hasSums));
  const output: Struct = { [shape.seen]: hasAnswer ? (done.seen ?? zero) : zero };
  const flags = { get: shape.found, cas: shape.hasCas ? shape.swapped : '', delete: shape.existed };
  for (const [kind, name] of Object.entries(flags))
    if (name !== '') output[name] ||= kind === f && done.isYes && !isLost;
  if (shape.lost === 'err') output.err = isLost ? 'context deadline exceeded' : '';
  else if (shape.lost === 'outcome') output.outcome = isLost ? 'ambiguous' : 'ok';
  else if (shape.lost === 'ok') output.ok = !isLost;
  else if (shape.lost === 'unknown' || shape.lost === 'gave_up') output[shape.lost] = isLost;
  return [input, output];
}

/** Writes a struct as `encoding/json` does. */
function marshal(struct: Struct, shape: Shape): Struct {
  const kept = Object.entries(struct).filter(([, value]) => value || !shape.isOmitting);
  return Object.fromEntries(
    kept.map(([name, value]) => {
      const camel = name.replaceAll(/_(.)/g, (_, letter: string) => letter.toUpperCase());
      const pascal = camel.charAt(0).toUpperCase() + camel.slice(1);
      const inner = typeof value === 'object' ? marshal(value as Struct, shape) : value;
      return [{ snake: name, camel, pascal }[shape.spelling], inner];
    }),
  );
}

function toRecords(all: readonly Done[], shape: Shape, chance: Chance): Struct[] {
  const timed = all.flatMap((done, id) => {
    const [input, output] = toStructs(done, shape);
    const noise: Struct = { id, node: 1 + chance.int(3), retried: chance.percent(10) };
    const head = {
      [shape.client]: done.client,
      ...Object.fromEntries(shape.noise.map((name) => [name, noise[name]])),
    };
    const isOpen = done.isLost && shape.lost === 'return';
    const [call = '', end = ''] = shape.times;
    const times = { [call]: done.callAt, [end]: isOpen ? -1 : done.returnAt };
    // Where one field holds both, an argument hides the zero of the answer.
    const both = { ...input, ...output, ...(shape.seen in input && done.value !== null && input) };
    if (shape.layout === 'flat')
      return [{ at: done.returnAt, record: { ...head, ...both, ...times } }];
    if (shape.layout === 'nested')
      return [{ at: done.returnAt, record: { ...head, input, output, ...times } }];
    const name = shape.hasNamedReturns ? { [shape.f]: input[shape.f], key: done.key } : {};
    const [sent, got] =
      shape.layout === 'events'
        ? [input, { ...name, ...output }]
        : [{ data: input }, { data: output }];
    const own = isOpen ? { ...head, [shape.client]: 100 + id } : head;
    return [
      { at: done.callAt, record: { ...own, event: 'call', ...sent } },
      ...(isOpen ? [] : [{ at: done.returnAt + 0.5, record: { ...own, event: 'return', ...got } }]),
    ];
  });
  return timed.sort((a, b) => a.at - b.at).map(({ record }) => marshal(record, shape));
}

/** Records a random history as one of many possible recorders in Go would. */
export function recordInGo(chance: Chance): Recording {
  const drawn = drawShape(chance);
  const isShared = drawn.layout === 'flat' && drawn.seen === drawn.value;
  const shape = { ...drawn, hasSums: drawn.hasSums && !isShared };
  const all = runClients(shape, chance);
  const records = toRecords(all, shape, chance);
  const text = {
    lines: () => records.map((record) => `${JSON.stringify(record)}\n`).join(''),
    list: () => JSON.stringify(records, null, 2),
    wrapper: () => JSON.stringify({ seed: 7, faults: [{ kind: 'kill', at: 5 }], ops: records }),
  }[shape.container]();
  const operations = all.map((done) => toTimedOperation(done, shape));
  return { text, operations, model: shape.isCounter ? 'counter' : 'kv' };
}
