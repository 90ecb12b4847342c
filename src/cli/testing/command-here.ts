import { vi } from 'vitest';
import { setResultsFolder } from '../../base/command-line.ts';
import type { ComposeEngine } from '../../user-stores/compose/engine.ts';
import { execute } from '../main.ts';
import type { Ended } from './command.ts';

/**
 * Executes a command in this process, which is much faster than starting another one. Only for
 * commands that end by themselves.
 */
export function commandHere(...args: readonly string[]): Promise<Ended> {
  return commandOn(undefined, args);
}

/** Like `commandHere`, with this engine in place of Docker. */
export async function commandOn(
  engine: ComposeEngine | undefined,
  args: readonly string[],
): Promise<Ended> {
  const stdout = capture(process.stdout);
  const stderr = capture(process.stderr);
  // yargs prints help pages with `console.log`, which vitest has replaced.
  const log = vi.spyOn(console, 'log').mockImplementation((text) => {
    process.stdout.write(`${text}\n`);
  });
  process.exitCode = 0;
  try {
    await execute(args, { engine });
    return { exitCode: process.exitCode, stdout: stdout.text(), stderr: stderr.text() };
  } finally {
    log.mockRestore();
    stdout.restore();
    stderr.restore();
    // Test files share their modules, and a later one may print commands.
    setResultsFolder(undefined);
    process.exitCode = 0;
  }
}

/** Keeps what is written to a stream instead of showing it. The last line break is removed. */
function capture(stream: NodeJS.WriteStream): { text(): string; restore(): void } {
  const parts: string[] = [];
  const spy = vi.spyOn(stream, 'write').mockImplementation((part, encoding?, done?) => {
    parts.push(String(part));
    (typeof encoding === 'function' ? encoding : done)?.();
    return true;
  });
  return { text: () => parts.join('').replace(/\n$/, ''), restore: () => spy.mockRestore() };
}
