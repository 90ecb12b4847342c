import type { PageData } from '../data/page-data.ts';

/** The data that is embedded in the page: packed JSON as base64. */
export async function readData(): Promise<PageData> {
  const packed = atob(element('data').textContent ?? '');
  // A loop, because the page of a long history has millions of bytes.
  const bytes = new Uint8Array(packed.length);
  for (let at = 0; at < packed.length; at++) bytes[at] = packed.charCodeAt(at);
  const json = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('gzip'));
  return await new Response(json).json();
}

/** An element that the page always has. */
export function element<T extends HTMLElement>(id: string): T {
  const found = document.getElementById(id);
  if (!found) throw new Error(`the page lacks #${id}`);
  return found as T;
}

/** Entry `i` of a column. All columns have the same length. */
export function cell(column: readonly number[], i: number): number {
  return column[i] ?? 0;
}

/** When an operation's bar ends: at its answer, or at the end of the run if it got none. */
export function endNsOf(data: PageData, i: number): number {
  const length = data.operations.lengthNs[i] ?? null;
  return length === null ? data.endNs : cell(data.operations.startNs, i) + length;
}

/** Creates an element with a text. */
export function make(tag: string, text: string, className = ''): HTMLElement {
  const created = document.createElement(tag);
  created.textContent = text;
  created.className = className;
  return created;
}
