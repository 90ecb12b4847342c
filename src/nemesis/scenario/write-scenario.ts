import { Document, isCollection, isSeq } from 'yaml';
import { FAULT_KEYS, toScenarioFile } from './file-schema.ts';
import { isWord, WITHOUT_NODES } from './read-scenario.ts';
import { type Scenario, withRepeated } from './scenario.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The keys whose values are the user's own text. */
const TEXT_KEYS = [...WITHOUT_NODES.filter((key) => key !== 'run'), 'settings', 'file', 'type'];

/**
 * Writes a scenario as a person would: in YAML, with one line for each step, short forms, and the
 * store's own names for its nodes. `readScenario` gives the same steps back.
 */
export function formatScenario(scenario: Scenario, nodeNames: readonly string[] = []): string {
  // Steps may refer to ids, and the random choices of a fault follow from its id and the seed.
  const keepsIds =
    scenario.run?.seed !== undefined ||
    withRepeated(scenario.steps).some(({ action }) => action?.type === 'heal');
  const file = reword(toScenarioFile(scenario), nodeNames) as Fields;
  const document = new Document(shortenSteps(file, keepsIds));
  const lines = [document.get('run'), document.get('majorities'), ...listLeaves(document.contents)];
  for (const line of lines) if (isCollection(line)) line.flow = true;
  return document.toString({ lineWidth: 0, singleQuote: true });
}

/** The steps that have no steps within them. */
function listLeaves(parent: unknown): readonly unknown[] {
  const steps = isCollection(parent) ? parent.get('steps') : undefined;
  return isSeq(steps) ? steps.items.flatMap(listLeaves) : [parent];
}

/** Writes `n1` as `kv1`, and `1500ms` as `1.5s`. */
function reword(value: unknown, names: readonly string[], key = ''): unknown {
  if (TEXT_KEYS.includes(key)) return value;
  if (Array.isArray(value)) return value.map((each) => reword(each, names));
  if (typeof value === 'object' && value !== null) {
    return Object.fromEntries(
      Object.entries(value).map(([k, each]) => [k, reword(each, names, k)]),
    );
  }
  if (typeof value !== 'string' || key === 'heal') return value;
  const ms = Number(/^(\d+)ms$/.exec(value)?.[1]);
  if (ms % 100 === 0 && (ms / 1000) * 1000 === ms) return `${ms / 1000}s`;
  return value.replace(/^n(\d+)(?=$| leads$| serves$)/, (number, node) => {
    const name = names[node - 1];
    return name === undefined || isWord(name) ? number : name;
  });
}

function shortenSteps(parent: Fields, keepsIds: boolean): Fields {
  if (!Array.isArray(parent.steps)) return parent;
  const steps = parent.steps.map((step: Fields) => {
    const entries = Object.entries(shortenSteps(step, keepsIds));
    return Object.fromEntries(
      entries.filter(([key]) => key !== 'id' || keepsIds).map(shortenFault),
    );
  });
  return { ...parent, steps };
}

/** Writes `crash: { target: leader }` as `crash: leader`, and a client's fault under its name. */
function shortenFault([key, value]: [string, unknown]): readonly [string, unknown] {
  if (!FAULT_KEYS.some((kind) => kind === key)) return [key, value];
  const { name = key, target, ...others } = value as Fields;
  const isShort = target !== undefined && Object.keys(others).length === 0;
  return isShort ? [String(name), target] : [key, value];
}
