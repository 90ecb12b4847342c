import { SourceMap } from 'node:module';

/** What V8 calls the bundled program. */
export const BUNDLE_NAME = 'splitbrain:program';

/** Frames of the simulator take up room before they are left out. */
const MAX_FRAMES = 30;

/**
 * Makes stack traces in this thread show the user's files and lines. Other frames are left out: they
 * differ between machines and versions of Node, and the same seed must write the same log.
 *
 * @param json the source map of the bundle
 */
export function mapStackTraces(json: string): void {
  let map: SourceMap | undefined;
  const describeFrame = (site: NodeJS.CallSite): string[] => {
    if (site.getFileName() !== BUNDLE_NAME) return [];
    map ??= new SourceMap(JSON.parse(json));
    const line = (site.getLineNumber() ?? 1) - 1;
    const entry = map.findEntry(line, (site.getColumnNumber() ?? 1) - 1);
    // The bundler's own code has no entries, so it would get the last one before it.
    if (!('originalSource' in entry) || entry.generatedLine !== line) return [];
    if (/^(splitbrain|built-in):/.test(entry.originalSource)) return [];
    const position = `${entry.originalSource}:${entry.originalLine + 1}:${entry.originalColumn + 1}`;
    const name = site.getFunctionName();
    // The bundler wraps some modules in a function that it names after the file.
    const isNamed = name !== null && !/\.[cm]?[jt]s$/.test(name);
    return [`\n    at ${isNamed ? `${name} (${position})` : position}`];
  };
  Error.stackTraceLimit = MAX_FRAMES;
  Error.prepareStackTrace = (error, sites) =>
    Error.prototype.toString.call(error) + sites.flatMap(describeFrame).join('');
}
