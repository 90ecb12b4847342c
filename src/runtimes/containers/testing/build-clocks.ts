import { join } from 'node:path';
import { execa } from 'execa';
import { packageFolder } from '../../../base/package-folder.ts';

const SOURCES = join(packageFolder(), 'src/runtimes/containers/testing');

export async function canRun(compiler: string, argument = '--version'): Promise<boolean> {
  const { failed } = await execa(compiler, [argument], { reject: false });
  return process.platform === 'linux' && !failed;
}

/** Fills a folder of this machine with what a node finds in `CLOCK_FOLDER`. */
export async function buildClocks(folder: string, compiler = 'gcc'): Promise<void> {
  const script = join(packageFolder(), 'docker/clock/build');
  await execa('sh', [script, folder], { env: { CC: compiler } });
}

/** Compiles one of the C programs beside this file, and returns the path of the result. */
export async function compileC(
  name: string,
  folder: string,
  flags: readonly string[] = [],
  compiler = 'gcc',
): Promise<string> {
  const program = join(folder, `${name}-${compiler}`);
  await execa(compiler, ['-pthread', '-o', program, join(SOURCES, `${name}.c`), ...flags]);
  return program;
}

/** Builds `go-clock/`: statically, or with its C code and the C library of a compiler. */
export async function buildGoProgram(
  program: string,
  compiler?: string,
  more: readonly string[] = [],
): Promise<void> {
  const env = compiler === undefined ? { CGO_ENABLED: '0' } : { CGO_ENABLED: '1', CC: compiler };
  const files = compiler === undefined ? ['main.go'] : ['main.go', 'wait.go'];
  // With the flags of etcd's image, so that both use the same compiled packages.
  const flags = ['-trimpath', '-ldflags', '-s -w', '-o', program];
  await execa('go', ['build', ...flags, ...more, ...files], {
    cwd: join(SOURCES, 'go-clock'),
    env,
  });
}
