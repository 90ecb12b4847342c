import type { Chance } from '../../../checker/testing/histories/chance.ts';

/** An operation as the tester of MIT's lab 2 records it. `Op` is 0 for a get, and 1 for a put. */
export interface MitOperation {
  readonly ClientId: number;
  readonly Input: { Op: number; Key: string; Value: string; Version: number };
  readonly Call: number;
  readonly Output: { Value: string; Version: number; Err: string };
  readonly Return: number;
}

type State = readonly [value: string, version: number];

/** Records a few overlapping operations of a correct store, and perhaps changes one of them. */
export function recordMitLab(chance: Chance): MitOperation[] {
  const store = new Map<string, State>();
  const freeAt = [0, 0, 0];
  const all = Array.from({ length: 4 + chance.int(9) }, (_, n): MitOperation => {
    const now = 1_000_000 * (n + 2);
    const client = n % freeAt.length;
    const Key = chance.percent(80) ? 'k' : 'other';
    const [held, current] = store.get(Key) ?? ['', 0];
    const Call = Math.max(freeAt[client] ?? 0, now - chance.int(1_900_000));
    const Return = now + 1 + chance.int(1_900_000);
    freeAt[client] = Return + 1;
    const head = { ClientId: client - 1, Call, Return };
    if (n > 0 && (n === 2 || chance.percent(45))) {
      const Output = { Value: held, Version: current, Err: current === 0 ? 'ErrNoKey' : 'OK' };
      return { ...head, Input: { Op: 0, Key, Value: '', Version: 0 }, Output };
    }
    const Version = chance.percent(75) ? current : chance.int(current + 1);
    if (Version === current) store.set(Key, [`v${n}`, current + 1]);
    const sure = Version === current ? 'OK' : 'ErrVersion';
    const Output = { Value: '', Version: 0, Err: chance.percent(30) ? 'ErrMaybe' : sure };
    return { ...head, Input: { Op: 1, Key, Value: `v${n}`, Version }, Output };
  });
  const { Input, Output } = chance.pick(all.slice(1));
  const other = chance.pick(all.filter((operation) => operation.Input.Op === 0));
  if (chance.percent(30)) return all;
  if (Input.Op === 0) Object.assign(Output, other.Output);
  else if (chance.percent(30)) Input.Version += 1;
  else Output.Err = chance.pick(['OK', 'OK', 'ErrVersion', 'ErrMaybe', 'ErrNoKey']);
  return all;
}

/** Decides by brute force whether the operations are linearizable under the rules of the lab. */
export function hasMitOrder(
  left: readonly MitOperation[],
  store: Readonly<Record<string, State>> = {},
): boolean {
  const next = left.filter(({ Call }) => left.every(({ Return }) => Return >= Call));
  const canBeFirst = (first: MitOperation) => {
    const { Input, Output } = first;
    const [value, version] = store[Input.Key] ?? ['', 0];
    const isPut = Input.Op === 1;
    const writes = isPut && Input.Version === version;
    const isRight = isPut
      ? [writes ? 'OK' : 'ErrVersion', 'ErrMaybe'].includes(Output.Err)
      : Output.Value === value && Output.Version === version;
    const after = writes ? { ...store, [Input.Key]: [Input.Value, version + 1] as const } : store;
    const others = left.filter((operation) => operation !== first);
    return isRight && hasMitOrder(others, after);
  };
  return left.length === 0 || next.some(canBeFirst);
}
