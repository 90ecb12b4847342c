import { readdirSync, readFileSync } from 'node:fs';

/** Names a program's data folder. Every process that the program starts inherits the variable. */
export const DATA_VARIABLE = 'SPLITBRAIN_DATA';

/**
 * Sends a signal to a program and to everything that it started.
 *
 * @param group its process group
 * @param dataFolder which no other program has
 */
export function signalProgram(group: number, dataFolder: string, name: NodeJS.Signals): void {
  for (const target of [-group, ...processesWith(dataFolder)]) {
    try {
      process.kill(target, name);
    } catch {
      // It has just ended.
    }
  }
}

/** Finds processes in sessions of their own, too. Only Linux shows them. */
export function processesWith(dataFolder: string): number[] {
  const variable = Buffer.from(`${DATA_VARIABLE}=${dataFolder}\0`);
  return listProcessIds('/proc').filter((id) => readEnvironment(id)?.includes(variable));
}

/** The numeric entries of a folder such as `/proc`; none if it cannot be read. */
function listProcessIds(folder: string): number[] {
  try {
    return readdirSync(folder).map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}

function readEnvironment(id: number): Buffer | null {
  try {
    return readFileSync(`/proc/${id}/environ`);
  } catch {
    return null;
  }
}
