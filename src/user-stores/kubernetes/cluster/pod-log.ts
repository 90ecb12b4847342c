import { createWriteStream, type WriteStream } from 'node:fs';
import { finished } from 'node:stream/promises';
import { describeLogEnd } from '../../../base/exits/exit-errors.ts';
import { linkLog } from '../../../base/link-log.ts';
import { maskStampedLine, rememberSecrets } from '../../../base/secrets/known-secrets.ts';
import type { Secret } from '../../../base/secrets/secret.ts';
import { SEARCHED_LINES } from '../../../base/uncaught.ts';
import { within } from '../../../base/within.ts';
import type { ClusterConfig } from '../../../contract/system.ts';
import type { Kubectl, KubectlStream } from './api/kubectl.ts';

/** So many lines from before the run are saved. */
const TAIL_LINES = 20;
/** How long the last lines of a container may need to arrive after its exit. */
const LAST_LINES_MS = 2000;

/** Saves what a node prints while it does, because the log of a deleted pod is gone. */
export class PodLog {
  readonly #kubectl: Pick<Kubectl, 'follow'>;
  readonly #pod: string;
  readonly #file: WriteStream;
  readonly #onMaskedLine: ClusterConfig['onMaskedLine'];
  readonly #tail: { readonly timeMs: number; readonly text: string }[] = [];
  #stream: KubectlStream | null = null;
  #hasFollowed = false;
  /** The time of the last line, as Kubernetes wrote it. */
  #lastTime: string | null = null;

  constructor(
    kubectl: Pick<Kubectl, 'follow'>,
    pod: string,
    file: string,
    onMaskedLine?: ClusterConfig['onMaskedLine'],
  ) {
    this.#kubectl = kubectl;
    this.#pod = pod;
    this.#onMaskedLine = onMaskedLine;
    this.#file = createWriteStream(file, { flags: 'a' })
      .on('open', () => linkLog(file, pod))
      .on('error', () => {});
  }

  /**
   * Continues after the last line, unless it is still following an earlier container.
   *
   * @param secrets the values to mask
   */
  follow(container: string, secrets: readonly Secret[] = []): void {
    if (this.#stream !== null) return;
    rememberSecrets(secrets);
    const since = this.#lastTime;
    const first = this.#hasFollowed ? [] : [`--tail=${TAIL_LINES}`];
    const from = since === null ? first : [`--since-time=${since}`];
    const args = ['logs', '--follow', '--timestamps', ...from, '--container', container, this.#pod];
    this.#hasFollowed = true;
    // Kubernetes starts at a whole second. A vote that appeared twice would look like a second one.
    const savedNs = since === null ? null : parseTimeNs(since);
    this.#stream = this.#kubectl.follow(args, (line) => {
      const [time = ''] = line.split(' ', 1);
      const atNs = parseTimeNs(time);
      if (atNs === null || (savedNs !== null && atNs <= savedNs)) return;
      this.#lastTime = time;
      const saved = maskStampedLine(line);
      const text = saved.slice(time.length + 1);
      if (saved !== line) this.#onMaskedLine?.(saved, line);
      this.#file.write(`${saved}\n`);
      this.#tail.push({ timeMs: Date.parse(time), text });
      this.#tail.splice(0, this.#tail.length - SEARCHED_LINES);
    });
    void this.#stream.ended.then(() => {
      this.#stream = null;
    });
  }

  /** The last lines, with a sentence that introduces them. */
  describe(): string {
    return describeLogEnd(this.lastLines);
  }

  get lastLines(): readonly string[] {
    return this.#tail.map(({ text }) => text);
  }

  /** The last lines of a container that has just ended. Both times are rounded down to seconds. */
  async readLife(
    startMs: number,
    exitMs: number,
  ): Promise<{ lines: readonly string[]; lastMs: number }> {
    if (this.#stream !== null) await within(this.#stream.ended, LAST_LINES_MS).catch(() => {});
    const own = this.#tail.filter(({ timeMs }) => timeMs >= startMs && timeMs < exitMs + 1000);
    return { lines: own.map(({ text }) => text), lastMs: own.at(-1)?.timeMs ?? 0 };
  }

  async close(): Promise<void> {
    this.#stream?.stop();
    await this.#stream?.ended;
    await finished(this.#file.end()).catch(() => {});
  }
}

/** Reads a time such as `2026-03-01T10:00:00.123456789Z`. Null if the text is none. */
function parseTimeNs(text: string): bigint | null {
  const [, second, fraction = '', zone] =
    /^([\d-]{10}T[\d:]{8})(?:\.(\d{1,9}))?(Z|[+-][\d:]{5})$/.exec(text) ?? [];
  const timeMs = Date.parse(`${second}${zone}`);
  return Number.isNaN(timeMs)
    ? null
    : BigInt(timeMs) * 1_000_000n + BigInt(fraction.padEnd(9, '0'));
}
