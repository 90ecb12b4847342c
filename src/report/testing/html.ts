import { createHash } from 'node:crypto';
import { gunzipSync } from 'node:zlib';
import { expect } from 'vitest';
import { unpackData } from '../data/packing.ts';
import type { PageData } from '../data/page-data.ts';

/** A start tag and its attributes, as a browser reads them. */
interface Tag {
  readonly name: string;
  readonly attributes: ReadonlyMap<string, string>;
}

/** The page without the contents of scripts and styles. */
export function markupOf(html: string): string {
  return html.replaceAll(/(<(script|style)(?: [^>]*)?>).*?(?=<\/\2>)/gs, '$1');
}

/** All start tags of a page. The renderer always writes double quotes. */
function tagsOf(html: string): Tag[] {
  const tags = markupOf(html).matchAll(/<([a-z][\w-]*)((?:\s+[\w-]+(?:="[^"]*")?)*)\s*\/?>/gi);
  return [...tags].map(([, name = '', attributes = '']) => {
    const pairs = [...attributes.matchAll(/([\w-]+)(?:="([^"]*)")?/g)];
    return { name, attributes: new Map(pairs.map(([, key = '', value = '']) => [key, value])) };
  });
}

/** The data for the page's script. */
export function dataOf(html: string): PageData {
  const [, base64 = ''] = /id="data">(.*?)<\/script>/s.exec(html) ?? [];
  return unpackData(JSON.parse(gunzipSync(Buffer.from(base64, 'base64')).toString()));
}

/** The contents of all elements with this tag. */
export function textsOf(html: string, tag: string): string[] {
  const elements = html.matchAll(new RegExp(`<${tag}(?: [^>]*)?>(.*?)</${tag}>`, 'gs'));
  return [...elements].map(([, text]) => text ?? '');
}

/** What stands above the tabs. */
export function readBrief(html: string): string {
  return /<header class="brief">.*?<\/header>/s.exec(html)?.[0] ?? '';
}

/** The HTML of one tab; empty if the page lacks it. */
export function readTab(html: string, id: string): string {
  const tabs = markupOf(html).split(/(?=<section id="[\w-]+" class="tab)/);
  return tabs.find((tab) => tab.startsWith(`<section id="${id}"`)) ?? '';
}

const LOADING = ['src', 'srcset', 'action', 'formaction', 'data', 'poster', 'style'];
const FOREIGN_TAGS = ['img', 'iframe', 'object', 'embed', 'base', 'form', 'audio', 'video'];
const OWN_LINK =
  /^(#[\w=&;.-]+|data:,|nodes\/[\w.%-]+|([\w./-]+\/report|([\w./-]+\/)?index)\.html(#[\w=&;-]+)?)$/;

/** Expects that a page loads nothing, and that only its own scripts can run. */
export function expectSelfContained(html: string): void {
  for (const { name, attributes } of tagsOf(html)) {
    expect(FOREIGN_TAGS).not.toContain(name);
    for (const [key, value] of attributes) {
      expect(LOADING).not.toContain(key);
      expect(key).not.toMatch(/^on/);
      if (key === 'href') expect(value).toMatch(OWN_LINK);
    }
  }
  expect(textsOf(html, 'style').join('')).not.toMatch(/url\(|@import|https?:/);
  const policy = tagsOf(html).find(({ attributes }) => attributes.has('http-equiv'));
  expect(policy?.attributes.get('content')).toContain("default-src 'none'");
  for (const [, script = ''] of html.matchAll(/<script>(.*?)<\/script>/gs)) {
    const hash = createHash('sha256').update(script).digest('base64');
    expect(policy?.attributes.get('content')).toContain(hash);
  }
}
