/**
 * The entry point of a node in a container. Its settings are JSON in SPLITBRAIN_NODE (settings.ts).
 *
 * Exit codes: 0 after SIGTERM, 64 for invalid settings, 70 if the server ended the process (failed
 * assertion or disk), 71 if the node could not start.
 */
import { messageOf } from '../../../base/errors.ts';
import { MISTAKES } from '../mistakes.ts';
import { Server } from '../server.ts';
import { runNode } from './node.ts';
import { parseSettings, SETTINGS_VARIABLE, SettingsError } from './settings.ts';

const EXIT_SETTINGS = 64;
const EXIT_FATAL = 70;
const EXIT_START_FAILED = 71;

/** Writes one line to the container's log. */
function log(event: string, detail: object): void {
  process.stderr.write(`${JSON.stringify({ at: new Date().toISOString(), event, ...detail })}\n`);
}

// End the process on any uncaught error, for example if a full disk rejects the trace.
process.on('uncaughtException', (error) => {
  log('fatal', { reason: error.stack ?? messageOf(error) });
  process.exit(EXIT_FATAL);
});

try {
  const settings = parseSettings(process.env[SETTINGS_VARIABLE]);
  const { mistake } = settings;
  const node = await runNode(
    settings,
    (host, config) => new Server(host, config, mistake && MISTAKES[mistake].rules),
    (reason) => {
      log('fatal', { reason });
      process.exit(EXIT_FATAL);
    },
  );
  const { incarnation } = node.status();
  log('started', { node: settings.server.id, incarnation, ports: node.ports, mistake });
  const stop = (): void => {
    log('stopping', {});
    void node.stop().then(() => process.exit(0));
  };
  process.once('SIGTERM', stop);
  process.once('SIGINT', stop);
} catch (error) {
  log('start failed', { error: messageOf(error) });
  process.exit(error instanceof SettingsError ? EXIT_SETTINGS : EXIT_START_FAILED);
}
