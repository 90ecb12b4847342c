import { join } from 'node:path';
import { quote } from 'shlex';
import { forFile } from '../base/command-line.ts';
import { formatChoice } from '../contract/store-choice.ts';
import type { RunFile } from '../run/records/results.ts';

/** One shell word: plain parts, quoted parts and escaped quotes. */
const WORD = String.raw`((?:'[^']*'|\\.|[^\s'\\])+)`;
const RESULTS = new RegExp(` --results[= ]${WORD}`);

/**
 * The command that repeats the run. It stores the results in the usual folder, so it works on any
 * machine.
 */
export function repeatCommand({ command }: Pick<RunFile, 'command'>): string {
  return command.replace(RESULTS, '');
}

/** The same command after a night's scenarios were copied to another folder. */
export function moveScenario(command: string, folder: string): string {
  return command.replace(new RegExp(` --scenario ${WORD}`), (whole, path) => {
    const [, name] = /night-[^/]+\/(scenario-[\w-]+\.json)'?$/.exec(path) ?? [];
    return name === undefined ? whole : ` --scenario ${quote(forFile.path(join(folder, name)))}`;
  });
}

/** Whether the command of a run leaves its faults to the seed. */
export function drawsFaults({ command }: Pick<RunFile, 'command'>): boolean {
  return / --seed[= ]/.test(command) && !/ --scenario[= ]/.test(command);
}

export function shrinkCommand(folder: string): string {
  return forFile.command('shrink', folder);
}

/** The command that checks the records of a run again, without a cluster. */
export function recheckCommand(folder: string): string {
  return forFile.command('check', folder);
}

/**
 * The command that looks for mistakes in the client of the run; null unless the user wrote that
 * client. Only such a client has timeouts to set.
 */
export function doctorCommand(run: RunFile): string | null {
  const {
    system,
    set = Object.entries(run.config.settings).map(([name, value]) => `${name}=${value}`),
  } = run.store ?? {};
  const hasClient = run.config.system.canSetTimeouts && system !== undefined;
  return hasClient ? forFile.command('doctor', ...formatChoice({ system, set })) : null;
}
