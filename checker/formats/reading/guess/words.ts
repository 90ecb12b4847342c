/** What programs call the beginning and the outcomes of an operation. After most errors, nobody knows the outcome. */
const TYPES = {
  invoke: 'invoke invoked call called start started begin request requested req send sent issue',
  ok: 'ok return returned end ended success succeeded done complete completed finish finished response reply',
  fail: 'fail',
  info: 'info timeout timedout unknown indeterminate error err exception failed failure lost crashed',
};
/** What stores call their operations, by the names of the models of registers. */
const OPERATIONS = {
  read: 'read get load fetch select lookup query',
  write: 'write put set store insert update save upsert',
  cas: 'cas compareandswap compareandset',
  delete: 'delete del',
};
/** What the model `kv` calls them, if it is another name. */
const OF_KV: Readonly<Record<string, string>> = { read: 'get', write: 'put' };
/** Those of models whose operations have no other names. Lists are appended to in several models. */
const OTHERS = /^(?:append|add|remove|contains|enqueue|dequeue|drain|acquire|release|lock|unlock)$/;

const typeOf = meanings(TYPES);
const operationOf = meanings(OPERATIONS);

/** What `--fields` has to say about words, and which model they need. */
export interface Meaning {
  readonly words: readonly string[];
  readonly model: string | null;
}

/** The types that words stand for; null if one of them is not known, or if none begins an operation. */
export function meaningOfTypes(words: ReadonlySet<string>): readonly string[] | null {
  const types = [...words].map((word) => [typeOf(word), word] as const);
  const areTypes = types.every(([type]) => type !== undefined);
  if (!areTypes || !types.some(([type]) => type === 'invoke')) return null;
  return types.filter(([type, word]) => type !== word.toLowerCase()).map(named);
}

/** The operations that words stand for; null if one of them is not known. */
export function meaningOfOperations(
  words: ReadonlySet<string>,
  givenModel: string | undefined,
): Meaning | null {
  const all = [...words];
  if (all.some((word) => OTHERS.test(word.toLowerCase()))) {
    const changed = all.filter((word) => word !== word.toLowerCase());
    return { words: changed.map((word) => named([word.toLowerCase(), word])), model: null };
  }
  const found = all.map((word) => [operationOf(word), word] as const);
  if (found.some(([operation]) => operation === undefined)) return null;
  const hasKvNames = all.some((word) => /^(?:put|delete|del)$/i.test(word));
  const isKv = givenModel === undefined ? hasKvNames : /kv/.test(givenModel);
  const names = found.map(([operation = '', word]) => {
    return [isKv ? (OF_KV[operation] ?? operation) : operation, word] as const;
  });
  return {
    words: names.filter(([name, word]) => name !== word).map(named),
    model: isKv && givenModel === undefined ? 'kv' : null,
  };
}

export function isOperation(word: string): boolean {
  return operationOf(word) !== undefined || OTHERS.test(word.toLowerCase());
}

function named([meaning, word]: readonly [string | undefined, string]): string {
  return `${meaning}=${word}`;
}

function meanings(lists: Readonly<Record<string, string>>): (word: string) => string | undefined {
  const known = Object.entries(lists).flatMap(([meaning, list]) => {
    return list.split(' ').map((word) => [word, meaning] as const);
  });
  const map = new Map(known);
  return (word) => map.get(word.toLowerCase().replaceAll(/[\s_-]/g, ''));
}
