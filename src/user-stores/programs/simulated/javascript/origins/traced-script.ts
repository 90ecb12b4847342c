import { readFileSync } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { SourceFrame, SourceLine } from '../../../../../contract/source-line.ts';
import { ThreadPool } from '../../thread/thread-pool.ts';
import type { BundledScript } from '../script.ts';
import { findSource, isOurSource } from '../source-map.ts';
import { findDecidingFrame } from './deciding-frame.ts';
import type { BundlePosition, OutputOrigin, Tracing } from './tracing.ts';

/** On each side of a line. */
const CONTEXT_LINES = 2;
const MAX_FRAMES = 8;
const MAX_TEXT_LENGTH = 200;

/** Reading a source map takes long, and a replay asks for many lines. */
const SOURCE_MAPS = new WeakMap<BundledScript, SourceMap>();

/** The most telling frame of an origin. */
export interface OriginLine {
  readonly source: Omit<SourceLine, 'kind' | 'node'>;
  readonly position: BundlePosition;
}

/** New threads for one node, which run the same script and report its origins. */
export function traceScript({ code }: ThreadPool, tracing: Tracing): ThreadPool {
  const script = code.program as BundledScript;
  if (tracing.breakpoint === undefined) {
    return new ThreadPool({ ...code, program: { ...script, tracing } });
  }
  const map = tracing.breakpoint.pause === undefined ? '' : formatInlineMap(script);
  const program: BundledScript = { ...script, tracing, code: script.code + map };
  // A debugger uses the CPU time of the thread, and a user may think for hours.
  return new ThreadPool({ ...code, program, cpuLimitS: Number.POSITIVE_INFINITY });
}

/** Null if the stack has no frame in the user's files. */
export function findOriginLine({ code }: ThreadPool, origin: OutputOrigin): OriginLine | null {
  const script = code.program as BundledScript;
  const map = SOURCE_MAPS.get(script) ?? new SourceMap(JSON.parse(script.map));
  SOURCE_MAPS.set(script, map);
  const mapped = origin.frames.flatMap((frame) => {
    const source = findSource(map, frame);
    return source ? { ...frame, source, path: resolve(script.folder, source.file) } : [];
  });
  const own = mapped.filter(({ source }) => !source.file.includes('node_modules/'));
  const frames = own.length > 0 ? own : mapped;
  const chosen = origin.line === null ? frames[0] : findDecidingFrame(frames);
  if (chosen === undefined) return null;
  const describe = ({ path, source, name }: typeof chosen): SourceFrame => {
    return { file: nameFile(script, path), line: source.line, function: name };
  };
  const { line } = chosen.source;
  const all = readSource(chosen.path)?.split('\n') ?? [];
  const text = all[line - 1] ?? '';
  const first = Math.max(1, line - CONTEXT_LINES);
  const lines = all
    .slice(first - 1, line + CONTEXT_LINES)
    .map((text) => text.trimEnd().slice(0, MAX_TEXT_LENGTH));
  return {
    position: { line: chosen.line, column: chosen.column },
    source: {
      ...describe(chosen),
      text: text.trim().slice(0, MAX_TEXT_LENGTH),
      context: { first, lines },
      frames: frames.slice(0, MAX_FRAMES).map(describe),
    },
  };
}

/** A path that leaves the store's folder could show the folders of this machine. */
function nameFile({ folder, file }: BundledScript, path: string): string {
  const base = relative(folder, file).startsWith('..') ? dirname(file) : folder;
  return relative(base, path).split(sep).join('/');
}

/** A comment with all that a debugger needs to show the user's files. */
function formatInlineMap({ map, folder }: BundledScript): string {
  const { sources, ...rest } = JSON.parse(map) as { sources: string[] };
  const paths = sources.map((name) => (isOurSource(name) ? null : resolve(folder, name)));
  const json = JSON.stringify({
    ...rest,
    sources: paths.map((path, i) => (path === null ? sources[i] : pathToFileURL(path).href)),
    sourcesContent: paths.map((path) => path && readSource(path)),
  });
  const data = Buffer.from(json).toString('base64');
  return `\n//# ${'sourceMappingURL'}=data:application/json;base64,${data}`;
}

/** The source map of a package may name files that it does not ship. */
function readSource(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
