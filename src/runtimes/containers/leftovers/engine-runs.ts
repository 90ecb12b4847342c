import { isRunning, type ProcessIdentity } from '../../../base/process-identity.ts';
import { docker } from '../engine/docker-cli.ts';
import { FOLDER_LABEL, HARNESS_LABEL, OWN_LABEL, RUN_LABEL } from '../engine/names.ts';

/** The containers, networks and volumes of one run, found by their labels. */
export interface EngineRun {
  readonly runId: string;
  /** The process that started it; null if unknown. */
  readonly harness: ProcessIdentity | null;
  /** The run's results folder, as a path on the harness's machine; null if unknown. */
  readonly folder: string | null;
  /** The state of each container, by name. */
  readonly containers: ReadonlyMap<string, string>;
  readonly networks: readonly string[];
  readonly volumes: readonly string[];
}

/** States of a container that has run and stopped. `created` is not among them. */
const STOPPED: ReadonlySet<unknown> = new Set(['exited', 'dead']);

/** A container, network or volume, with the labels of the run that made it. */
interface EngineObject {
  readonly name: string;
  readonly state: string;
  readonly runId: string;
  readonly harness: string;
  readonly folder: string;
}

/**
 * Finds all runs that have something in Docker, or only the run with this id.
 *
 * @throws HarnessError if no engine answers
 */
export async function findRuns(runId?: string): Promise<readonly EngineRun[]> {
  const label = runId === undefined ? OWN_LABEL : `${RUN_LABEL}=${runId}`;
  const [containers, networks, volumes] = await Promise.all([
    find(['ps', '--all'], '{{json .Names}},{{json .State}}', label),
    find(['network', 'ls'], '{{json .Name}},""', label),
    find(['volume', 'ls'], '{{json .Name}},""', label),
  ]);
  const all = [...containers, ...networks, ...volumes];
  return [...new Set(all.map((object) => object.runId))].map((id) => {
    const ofRun = (object: EngineObject) => object.runId === id;
    const labelled = all.find((object) => ofRun(object) && object.harness !== '');
    return {
      runId: id,
      harness: labelled === undefined ? null : (JSON.parse(labelled.harness) as ProcessIdentity),
      folder: labelled?.folder || null,
      containers: new Map(containers.filter(ofRun).map(({ name, state }) => [name, state])),
      networks: networks.filter(ofRun).map(({ name }) => name),
      volumes: volumes.filter(ofRun).map(({ name }) => name),
    };
  });
}

/**
 * The reason why a run must not be cleaned: it is, or may be, still going on. Null if it is
 * certainly dead.
 */
export function whyInUse({ harness, containers }: EngineRun): string | null {
  const isAlive = harness === null ? null : isRunning(harness);
  if (isAlive === true) return `process ${harness?.pid} is still working on it`;
  // A run cannot continue without its Toxiproxy.
  const toxiproxy = [...containers].find(([name]) => name.endsWith('-toxiproxy'));
  if (isAlive === false || STOPPED.has(toxiproxy?.[1])) return null;
  return 'it was started in another container or on another machine, and may still be running';
}

async function find(
  list: readonly string[],
  nameAndState: string,
  label: string,
): Promise<readonly EngineObject[]> {
  const labels = [RUN_LABEL, HARNESS_LABEL, FOLDER_LABEL].map(
    (label) => `{{json (.Label "${label}")}}`,
  );
  const format = `[${[nameAndState, ...labels].join(',')}]`;
  const lines = await docker([...list, '--filter', `label=${label}`, '--format', format]);
  return lines
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => {
      const [name = '', state = '', runId = '', harness = '', folder = ''] = JSON.parse(
        line,
      ) as string[];
      return { name, state, runId, harness, folder };
    });
}
