/** Reads the stacks that JavaScript, Go, Java, Python and Rust print. */

/** A frame's function. Null if the line is no frame, or names none. */
type FrameReader = (line: string) => string | null;

/** Marks where lines were left out. */
const GAP = '…';
/** Such a function only reports what its caller has found. */
const REPORTER = /^(assert|must|check$|ensure$|invariant$|panic|fatal|fail$|unreachable$|abort$)/i;
/** The frames of libraries that panic or throw for their callers. */
const LOGGER =
  /^(\S*\/)?(zap|zapcore|zapgrpc|logrus|zerolog|glog|klog(\/v2)?|capnslog|go-hclog)\.\S+\(|^\s+at \S*\.(Preconditions|Verify|Validate|Assert)\./;
/**
 * The frames of runtimes and libraries. Those of Go's libraries count as the program's, because a
 * Raft is often one.
 */
const FOREIGN = [
  /^\s+at .*(\bnode:|\(<anonymous>\))/,
  /^\s+at \S*(_ZN\d|\.)(core|std|alloc)(\d|::).* \(wasm:/,
  /^(runtime|internal|sync|log|reflect|slices|sort)\b\S*\.\S+\(.*\)$|^panic\(/,
  /^\s+at (java|jdk|sun)\./,
  /^\s+File "(.*lib\/python|<frozen)/,
  /^\s+\d+: (\s*0x\w+ - )?<?_*(core|std|alloc|rustc?(_\w+)?)\b/,
];
/** The frames of installed packages. They are foreign, unless the program itself was installed. */
const INSTALLED = /^\s+at .*node_modules|^\s+File "(?=.*lib\/python).*-packages\//;
/** A longer line is no frame. The patterns for frames would be slow on it. */
const MAX_FRAME_LENGTH = 1000;
const GOROUTINE_END = /^(goroutine |created by |$)/;
const RUST_RUNTIME = /^(core|std|alloc|panic_\w+|_*rustc?(_\w+)?)$/;

const READERS: readonly FrameReader[] = [
  readJavaScript,
  readGo,
  readJava,
  readPython,
  readRust,
  readWasm,
];

/**
 * The program's own functions in a stack, innermost first, without their modules and classes.
 *
 * @param reasonAt the position of the line that names the exception
 */
export function listOwnFunctions(lines: readonly string[], reasonAt: number): readonly string[] {
  const after = lines.slice(reasonAt + 1);
  // Behind a gap, the frames are not the innermost ones. Go goes on with other goroutines.
  const end = after.findIndex((line) => line === GAP || /^(created by|Caused by:) /.test(line));
  const python = lines.filter((line) => readPython(line) !== null).reverse();
  const frames = python.length > 0 ? python : after.slice(0, end < 0 ? undefined : end);
  const names = frames.filter((line) => !isForeign(line)).flatMap((line) => nameFrame(line) ?? []);
  // The depth of a recursion is chance.
  return [...new Set(names)];
}

/**
 * The lines of a stack or a log, without the frames that `listOwnFunctions` skips. If that leaves
 * none, those of installed packages stay. In Go, the frames above a call of `panic` have only
 * passed the panic on, so they go too.
 */
export function keepOwnFrames(lines: readonly string[]): readonly string[] {
  const goroutineAt = lines.findIndex((line) => line.startsWith('goroutine '));
  const endAt = lines.findIndex((line, at) => at > goroutineAt && GOROUTINE_END.test(line));
  const panicAt = lines.findLastIndex(
    (line, at) => line.startsWith('panic(') && (endAt < 0 || at < endAt),
  );
  const isInstalled = lines.every((line) => isForeign(line) || nameFrame(line) === null);
  let foreignIndent = Infinity;
  return lines.filter((line, at) => {
    const indent = line.length - line.trimStart().length;
    const isPassingOn = goroutineAt >= 0 && goroutineAt < at && at < panicAt;
    const isOwn = !isPassingOn && (!isForeign(line) || (isInstalled && INSTALLED.test(line)));
    // A frame may go on with its file or its source, further to the right.
    if (isOwn && indent > foreignIndent && !/^\s+\d+: /.test(line)) return false;
    foreignIndent = isOwn ? Infinity : indent;
    return isOwn;
  });
}

function isForeign(line: string): boolean {
  if (line.length > MAX_FRAME_LENGTH) return false;
  const isLibrary = [LOGGER, INSTALLED, ...FOREIGN].some((frame) => frame.test(line));
  return isLibrary || REPORTER.test(nameFrame(line) ?? '');
}

function nameFrame(line: string): string | null {
  if (line.length > MAX_FRAME_LENGTH) return null;
  return READERS.reduce<string | null>((name, read) => name ?? read(line), null);
}

export function isLoggerFrame(line: string): boolean {
  return line.length <= MAX_FRAME_LENGTH && LOGGER.test(line);
}

function readJavaScript(line: string): string | null {
  const [, name = ''] =
    /^\s+at (?:async |new )?(\S+)(?: \[as \S+\])? \(.*:\d+:\d+\)/.exec(line) ?? [];
  return /([\w$]+)$/.exec(name)?.[1] ?? null;
}

function readGo(line: string): string | null {
  if (!line.endsWith(')')) return null;
  const name = /^\S*?\/?[\w-]+\.((?:\(\*?\S+\)\.)?[^\s(/]+)\([^()]*\)$/.exec(line)?.[1];
  if (name === undefined) return null;
  // Closures are numbered in the order of the source.
  const parts = name.replaceAll('[...]', '').split('.');
  return parts.findLast((part) => !/^(func|gowrap|deferwrap)?\d+$/.test(part)) ?? null;
}

function readJava(line: string): string | null {
  const name = /^\s+at [\w$./]+\.([\w$]+)\(.*\)$/.exec(line)?.[1];
  return name?.replace(/^lambda\$(\w+)\$\d+$/, '$1') ?? null;
}

function readPython(line: string): string | null {
  return /^\s+File ".*", line \d+, in (\w+)$/.exec(line)?.[1] ?? null;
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
