import { createContext, runInContext } from 'node:vm';
import { build } from 'esbuild';
import { describe, expect, it } from 'vitest';
import { packageFolder } from '../src/base/package-folder.ts';

/**
 * Bundles the checker into one script for a browser. The bundler fails on imports of Node's
 * modules.
 */
async function bundle(): Promise<string> {
  const { outputFiles } = await build({
    absWorkingDir: packageFolder(),
    entryPoints: ['checker/index.ts'],
    bundle: true,
    globalName: 'checker',
    // Comments may mention a process.
    minifyWhitespace: true,
    write: false,
  });
  return outputFiles[0]?.text ?? '';
}

describe('the checker in a browser', () => {
  it('bundles into one script, which runs without Node and without browser APIs', async () => {
    const code = await bundle();
    expect(code).not.toMatch(/require\(|node:|process\./);
    const context = createContext({ performance: { now: () => 0 } });
    runInContext(code, context);
    const check = (seen: string) =>
      runInContext(
        `checker.check([
          { index: 0, process: 0, type: 'invoke', f: 'write', value: 1 },
          { index: 1, process: 0, type: 'ok', f: 'write', value: 1 },
          { index: 2, process: 1, type: 'invoke', f: 'read', value: null },
          { index: 3, process: 1, type: 'ok', f: 'read', value: ${seen} },
        ], 'register').verdict`,
        context,
      );
    expect(check('1')).toBe('valid');
    expect(check('null')).toBe('violation');
  });
});
