import { posix } from 'node:path';

/**
 * What a Dockerfile takes from its context: the sources of `COPY`, `ADD` and the bind mounts of
 * `RUN`. An unknown variable matches all.
 */
export function listCopyPatterns(
  text: string,
  args: Readonly<Record<string, unknown>>,
): readonly string[] {
  const lines = text
    .replaceAll(/^[ \t]*(#.*)?\r?\n/gm, '')
    .replaceAll(/\\[ \t]*\r?\n/g, '')
    .split('\n');
  const variables = new Map<string, unknown>();
  const expand = (word: string) =>
    word.replaceAll(/\$(?:\{(\w+)[^}]*\}|(\w+))/g, (_, braced, bare) =>
      String(variables.get(braced ?? bare) || '**'),
    );
  return lines.flatMap((line) => {
    const isList = /\[\s*".*"\s*\]\s*$/.test(line);
    const [instruction = '', ...words] = (
      line.match(isList ? /"[^"]*"|[^\s[\],]+/g : /(?:"[^"]*"|\S)+/g) ?? []
    ).map((word) => expand(word.replaceAll(/["']/g, '')));
    if (/^(ARG|ENV)$/i.test(instruction)) {
      for (const [name = '', value] of words.map((word) => word.split('=')))
        variables.set(name, args[name] || value || variables.get(name));
    }
    return listSources(instruction.toUpperCase(), words).map(
      (source) => posix.join('/', source).slice(1) || '**',
    );
  });
}

function listSources(instruction: string, words: readonly string[]): readonly string[] {
  if (instruction === 'RUN') {
    return words
      .filter((word) => /^--mount=/.test(word) && !/\bfrom=|\btype=(?!bind)/.test(word))
      .map((word) => /\b(?:source|src)=([^,]*)/.exec(word)?.[1] ?? '.');
  }
  if (!/^(COPY|ADD)$/.test(instruction) || words.some((word) => word.startsWith('--from=')))
    return [];
  return words.slice(0, -1).filter((word) => !/^(--|<<|\w+:\/\/|git@)/.test(word));
}
