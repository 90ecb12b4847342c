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
