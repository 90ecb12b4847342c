/** Reads the names of functions from the stacks that the runtimes of languages print. */

/** A frame's function. Null if the line is no frame, or is one of the runtime or a library. */
type FrameReader = (line: string) => string | null;

/** Marks where lines were left out. */
const GAP = '…';
/** Such a function only reports what its caller has found. */
const REPORTER = /^(assert|must|check$|ensure$|invariant$|panic|fatal|fail$|unreachable$|abort$)/i;
/** The frames of libraries that panic or throw for their callers. */
const LOGGER =
  /^(\S*\/)?(zap|zapcore|zapgrpc|logrus|zerolog|glog|klog(\/v2)?|capnslog|go-hclog)\.\S+\(|^\s+at \S*\.(Preconditions|Verify|Validate|Assert)\./;
const RUST_RUNTIME = /^(core|std|alloc|panic_\w+|_*rustc?(_\w+)?)$/;

const READERS: readonly FrameReader[] = [readJavaScript, readGo, readJava, readRust, readWasm];

/**
 * The program's own functions in a stack, innermost first, without their modules and classes.
 *
 * @param reasonAt the position of the line that names the exception
 */
export function listOwnFunctions(lines: readonly string[], reasonAt: number): readonly string[] {
  const after = lines.slice(reasonAt + 1);
  // Behind a gap, the frames are not the innermost ones. Go goes on with other goroutines.
  const end = after.findIndex((line) => line === GAP || /^(created by|Caused by:) /.test(line));
  const innermostFirst = after
    .slice(0, end < 0 ? undefined : end)
    .filter((line) => !isLoggerFrame(line))
    .flatMap((line) => READERS.flatMap((read) => read(line) ?? []).slice(0, 1));
  const python = lines.flatMap((line) => readPython(line) ?? []).reverse();
  const names = (python.length > 0 ? python : innermostFirst).filter(
    (name) => !REPORTER.test(name),
  );
  // The depth of a recursion is chance.
  return [...new Set(names)];
}

export function isLoggerFrame(line: string): boolean {
  return LOGGER.test(line);
}

function readJavaScript(line: string): string | null {
  const [, name, file = ''] =
    /^\s+at (?:async |new )?(\S+)(?: \[as \S+\])? \((.*:\d+:\d+)\)/.exec(line) ?? [];
  if (name === undefined || /^node:|node_modules/.test(file)) return null;
  return /([\w$]+)$/.exec(name)?.[1] ?? null;
}

/** Libraries count, because a Raft is often one. Only the standard library has no dot in its path. */
function readGo(line: string): string | null {
  const [, path = '', name] =
    /^(\S*?\/?[\w-]+)\.((?:\(\*?\S+\)\.)?[^\s(/]+)\([^()]*\)$/.exec(line) ?? [];
  if (name === undefined || /^(runtime|internal|sync|log|reflect|slices|sort)\b/.test(path))
    return null;
  // Closures are numbered in the order of the source.
  const parts = name.replaceAll('[...]', '').split('.');
  return parts.findLast((part) => !/^(func|gowrap|deferwrap)?\d+$/.test(part)) ?? null;
}

function readJava(line: string): string | null {
  const [, path = '', name] = /^\s+at ([\w$./]+)\.([\w$]+)\(.*\)$/.exec(line) ?? [];
  if (name === undefined || /^(java|jdk|sun)\./.test(path)) return null;
  return name.replace(/^lambda\$(\w+)\$\d+$/, '$1');
}

function readPython(line: string): string | null {
  const [, file = '', name] = /^\s+File "(.*)", line \d+, in (\w+)$/.exec(line) ?? [];
  return name === undefined || /lib\/python|^<frozen/.test(file) ? null : name;
}

function readRust(line: string): string | null {
  const path = /^\s+\d+: (?:\s*0x\w+ - )?(\S.*::.*)$/.exec(line)?.[1];
  return path === undefined ? null : pickRustFunction(path.split('::'));
}

/** Only for Rust, whose names in WebAssembly are mangled: each part follows its length. */
function readWasm(line: string): string | null {
  const name = /^\s+at (?:\S*?\.)?(_ZN\S+|\S+::.*) \(wasm:/.exec(line)?.[1];
  if (name === undefined) return null;
  if (!name.startsWith('_ZN')) return pickRustFunction(name.split('::'));
  const parts = [];
  for (let rest = name.slice(3); /^\d/.test(rest); ) {
    const length = Number.parseInt(rest, 10);
    const start = String(length).length;
    parts.push(rest.slice(start, start + length));
    rest = rest.slice(start + length);
  }
  return pickRustFunction(parts);
}

function pickRustFunction(parts: readonly string[]): string | null {
  const crate = /\w+/.exec(parts[0]?.replace(/^_?\$LT\$/, '') ?? '')?.[0] ?? '';
  // A method of a trait may be for a type without a crate, such as `usize`.
  if (RUST_RUNTIME.test(crate) || /^(<|_?\$LT\$)[^:.]*( as |\$u20\$as)/.test(parts[0] ?? ''))
    return null;
  return parts.findLast((part) => /^\w+$/.test(part) && !/^h[\da-f]{16}$/.test(part)) ?? null;
}

/** The frames of runtimes and libraries in the stacks of JavaScript, Go, Java, Python and Rust. */
const FOREIGN = [
  /^\s+at .*(\bnode:|node_modules|\(<anonymous>\)|\(wasm:.*(core|std|alloc)\b)/,
  /^(runtime|internal|sync|reflect)[./]\S*\(|^panic\(/,
  /^\s+at (java|jdk|sun)\./,
  /^\s+File ".*(lib\/python|<frozen)/,
  /^\s+\d+: (\s*0x\w+ - )?<?_*(core|std|alloc|rust)/,
];

/** The lines of a stack or a log, without the frames that are not the user's. */
export function keepOwnFrames(lines: readonly string[]): readonly string[] {
  let foreignIndent = Infinity;
  return lines.filter((line) => {
    const indent = line.length - line.trimStart().length;
    const isForeign = FOREIGN.some((frame) => frame.test(line));
    // A frame may go on with its file or its source, further to the right.
    if (!isForeign && indent > foreignIndent && !/^\s+\d+: /.test(line)) return false;
    foreignIndent = isForeign ? indent : Infinity;
    return !isForeign;
  });
}
