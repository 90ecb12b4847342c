import type { CommandModule } from 'yargs';
import { forReader } from '../base/command-line.ts';
import { UsageError } from '../base/errors.ts';
import { isUnderNohup } from './process/nohup.ts';
import { watchNpm } from './process/npm-parent.ts';
import { openPage } from './process/open-page.ts';
import { type PageServer, serveResults } from './serve/page-server.ts';
import { printLine, tell } from './terminal/print.ts';
import { describeOptions, introduce, OPEN_OPTION, RESULTS_OPTION } from './usage/help.ts';

const DEFAULT_PORT = 7500;

/** The flags of `serve`. */
interface ServeArguments {
  readonly port: number | undefined;
  readonly results: string;
  readonly open: boolean;
}

export const serveCommand: CommandModule<object, ServeArguments> = {
  builder: (yargs) =>
    introduce(yargs, {
      usage: 'serve [options]',
      about:
        'Serve the reports from splitbrain run and splitbrain nightly to a browser on this machine until you press Ctrl-C. Other machines cannot connect.',
      example: ['serve'],
    }).options(
      describeOptions({
        port: {
          type: 'number',
          defaultDescription: `${DEFAULT_PORT}, or any free port`,
          describe: 'Port on 127.0.0.1',
        },
        results: RESULTS_OPTION,
        open: OPEN_OPTION,
      }),
    ),
  handler: async ({ port, results, open }) => {
    const server = await listen(results, port);
    printLine(server.url);
    tell(`Showing '${results}'. Press Ctrl-C to stop.`);
    const npm = watchNpm(() => stop());
    const stop = () => {
      npm.stop();
      server.close();
    };
    process.once('SIGINT', stop);
    process.once('SIGTERM', stop);
    if (!isUnderNohup()) process.once('SIGHUP', stop);
    if (open) await openPage(new URL(server.url));
  },
};

/** @throws UsageError if the port that the user chose cannot be used */
async function listen(results: string, port: number | undefined): Promise<PageServer> {
  if (port !== undefined && !(Number.isInteger(port) && port >= 0 && port <= 65_535)) {
    throw new UsageError('--port must be a whole number from 0 to 65535');
  }
  try {
    return await serveResults(results, port ?? DEFAULT_PORT);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined;
    if (code === 'EADDRINUSE' && port === undefined) return await serveResults(results, 0);
    if (code !== 'EADDRINUSE' && code !== 'EACCES') throw error;
    const why = code === 'EACCES' ? 'permission denied' : 'another process uses it';
    const free = forReader.command('serve', '--port', '0');
    throw new UsageError(`--port ${port}: ${why}. For any free port, run: ${free}`);
  }
}
