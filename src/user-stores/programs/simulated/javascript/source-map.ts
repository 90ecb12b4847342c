import type { SourceMap } from 'node:module';
import type { BundleFrame, BundlePosition } from './origins/tracing.ts';

/** What V8 calls the bundled program. */
export const BUNDLE_NAME = 'splitbrain:program';

/** A position in a file of the user. Both numbers count from 1. */
export interface SourcePosition {
  /** Relative to `BundledScript.folder`. */
  readonly file: string;
  readonly line: number;
  readonly column: number;
}

/** The frames of a stack that are in the program. */
export function listBundleFrames(sites: readonly NodeJS.CallSite[]): BundleFrame[] {
  return sites
    .filter((site) => site.getFileName() === BUNDLE_NAME)
    .map((site) => {
      const name = site.getFunctionName();
      return {
        line: (site.getLineNumber() ?? 1) - 1,
        column: (site.getColumnNumber() ?? 1) - 1,
        // The bundler wraps some modules in a function that it names after the file.
        name: name !== null && /\.[cm]?[jt]s$/.test(name) ? null : name,
      };
    });
}

/** Null for code that the bundler has added. */
export function findSource(
  map: SourceMap,
  { line, column }: BundlePosition,
): SourcePosition | null {
  const entry = map.findEntry(line, column);
  // The bundler's own code has no entries, so it would get the last one before it.
  if (!('originalSource' in entry) || entry.generatedLine !== line) return null;
  if (isOurSource(entry.originalSource)) return null;
  const { originalSource: file, originalLine, originalColumn } = entry;
  return { file, line: originalLine + 1, column: originalColumn + 1 };
}

export function isOurSource(name: string): boolean {
  return /^(splitbrain|built-in):/.test(name);
}
