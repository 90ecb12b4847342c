import { stripVTControlCharacters } from 'node:util';
import { visible } from '../../../checker/core/history/visible.ts';
import { TRACEBACK } from '../../base/logs/entries.ts';
import { findCauseEntry } from '../../base/logs/exit-cause.ts';
import { findLastLine, type LineParts, splitLine } from '../../base/logs/lines.ts';
import { keepOwnFrames } from '../../base/logs/stacks.ts';
import type { EvidenceLine } from '../../run/findings/diagnosis.ts';
import { joinLine, shorten } from '../format.ts';

const MAX_LINES = 7;
const MAX_LENGTH = 260;
/** Without a stack, so many lines before the reason are shown. */
const CONTEXT_LINES = 2;
const GAP = '…';
/** Go prints these around its frames. */
const FILLER = /^\s*$|^goroutine \d+ |^\[signal /;
const STACK_FIELD = /,"stack(?:_?trace)?":"((?:[^"\\]|\\.)+)"/;

/**
 * The few lines of a node's output that say why it has ended: the reason, and the innermost frames
 * of its own code.
 *
 * @param isStack whether the output has only the frames of an exception
 */
export function chooseExitLines(
  output: readonly string[],
  isStack: boolean,
): readonly EvidenceLine[] {
  const lines = keepOwnFrames(
    output.flatMap((line) => unfoldStack(stripVTControlCharacters(line))),
  ).filter((line) => !FILLER.test(line));
  const why = findCauseEntry(lines, 1)?.line ?? findLastLine(lines, 1);
  const reason =
    isStack || why === undefined ? -1 : lines.findLastIndex((line) => line.includes(why));
  const { shown, marked } = choosePositions(lines, reason);
  const texts = shown.map((at) => (lines[at] ?? GAP).replaceAll('\t', '  '));
  const indent = Math.min(...texts.map((text) => text.search(/\S|$/)));
  return texts.map((text, at) => {
    const line = text.slice(indent);
    // The parts of a line of a log lose their indentation, which a frame needs.
    const { fields, ...parts }: LineParts = /^\s/.test(line) ? { text: line } : splitLine(line);
    const plain = joinLine({ ...parts, ...(shown[at] === marked && fields && { fields }) });
    return {
      text: visible(shorten(plain, MAX_LENGTH)),
      ...(shown[at] === marked && { isMarked: true }),
    };
  });
}

/** A line of JSON, followed by the lines of the stack that it holds. */
function unfoldStack(line: string): readonly string[] {
  const [field, stack] = STACK_FIELD.exec(line) ?? [];
  if (field === undefined || stack === undefined) return [line];
  return [line.replace(field, ''), ...stack.replaceAll('\\t', '\t').split('\\n')];
}

/** -1 stands for a gap. */
function choosePositions(
  lines: readonly string[],
  reason: number,
): { readonly shown: readonly number[]; readonly marked: number } {
  const range = (from: number, to: number) => [...lines.keys()].slice(Math.max(0, from), to);
  // Python prints the innermost frame last, just above its exception.
  const lastFrame = lines.findLastIndex((line) => /^\s+File ".*", line \d+/.test(line));
  if (
    lastFrame >= 0 &&
    lines.some((line) => line.includes(TRACEBACK) || line.startsWith('  File '))
  ) {
    const after = lines.findIndex((line, at) => at > lastFrame && !/^\s/.test(line));
    const end = after < 0 ? lines.length : after + 1;
    const first = lines.findIndex((line, at) => at >= end - MAX_LINES && /^\s+File "/.test(line));
    return { shown: range(first < 0 ? lastFrame : first, end), marked: end - 1 };
  }
  // Java prints the innermost cause last, with its own frames.
  const cause = lines.findLastIndex((line) => line.startsWith('Caused by: '));
  if (cause > reason) {
    const start = reason < 0 ? [] : [reason, -1];
    return { shown: [...start, ...range(cause, cause + MAX_LINES - start.length)], marked: cause };
  }
  if (reason < 0) {
    const isStack = lines.some((line) => /^\s/.test(line));
    return {
      shown: isStack ? range(0, MAX_LINES) : range(lines.length - MAX_LINES, lines.length),
      marked: -2,
    };
  }
  const lastOfStack = lines.findLastIndex((line) => /^\s/.test(line));
  if (lastOfStack > reason)
    return { shown: range(reason, Math.min(reason + MAX_LINES, lastOfStack + 1)), marked: reason };
  const from = lines.length - reason > CONTEXT_LINES ? reason : reason - CONTEXT_LINES;
  return { shown: range(from, from + MAX_LINES), marked: reason };
}
