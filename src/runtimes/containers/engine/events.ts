import { createInterface } from 'node:readline';
import { killGroup } from '../../../base/process-groups.ts';
import { startSubprocess } from '../../../base/subprocess.ts';
import { NS_PER_MS } from '../../../base/time.ts';
import { RUN_LABEL } from './names.ts';

const EVENT_KINDS = ['start', 'die', 'kill', 'oom', 'pause', 'unpause'] as const;

/** An event that Docker reports for a container. */
export interface ContainerEvent {
  readonly kind: (typeof EVENT_KINDS)[number];
  readonly container: string;
  readonly service?: string | undefined;
  /** On the engine's clock, like the times in logs. */
  readonly timeMs: number;
  /** Only for `kill`. */
  readonly signal?: number;
  /** Only for `die`. */
  readonly exitCode: number;
}

/**
 * Reports what happens to a run's containers, in order. Unlike polling, this costs nothing while
 * nothing happens.
 *
 * @param onEnd called if the engine stops reporting
 * @returns a function that stops this
 */
export function watchContainers(
  runId: string,
  onEvent: (event: ContainerEvent) => void,
  onEnd: () => void,
): () => void {
  const fields = [
    '.Action',
    '.Actor.Attributes.name',
    'index .Actor.Attributes "com.docker.compose.service"',
    '.TimeNano',
    'index .Actor.Attributes "signal"',
    '.Actor.Attributes.exitCode',
  ];
  const events = startSubprocess([
    'docker',
    ...['events', '--filter', 'type=container', '--filter', `label=${RUN_LABEL}=${runId}`],
    ...EVENT_KINDS.flatMap((kind) => ['--filter', `event=${kind}`]),
    // Includes events from before the engine accepted this request.
    ...['--since', '5m', '--format', fields.map((field) => `{{${field}}}`).join(' ')],
  ]);
  let isWanted = true;
  void events.then(() => isWanted && onEnd());
  createInterface({ input: events.stdout }).on('line', (line) => {
    const [kind, container = '', service, timeNs, signal, exitCode] = line.split(' ');
    const known = EVENT_KINDS.find((each) => each === kind);
    if (known !== undefined)
      onEvent({
        kind: known,
        container,
        service,
        timeMs: Number(timeNs) / NS_PER_MS,
        signal: Number(signal),
        exitCode: Number(exitCode),
      });
  });
  return () => {
    isWanted = false;
    // The whole group, because `docker` may be a script that starts the real command.
    killGroup(events);
  };
}
