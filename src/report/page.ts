import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { renderToString } from 'preact-render-to-string';
import { visibleLines } from '../../checker/core/history/visible.ts';
import { type Html, h } from './html.ts';

/** The parts of a page. Scripts and styles are trusted, data is not. */
export interface Page {
  readonly title: string;
  readonly styles: readonly string[];
  readonly scripts: readonly string[];
  /** Scripts read it from the element with the id `data`. */
  readonly data?: unknown;
  readonly body: Html;
}

/**
 * Packed JSON as base64, which cannot end its element. Higher levels take much longer and save
 * little.
 */
function packed(data: unknown): string {
  return gzipSync(JSON.stringify(data), { level: 1 }).toString('base64');
}

function inline(tag: 'style' | 'script', text: string) {
  return h(tag, { dangerouslySetInnerHTML: { __html: text } });
}

/**
 * A content security policy that allows only the scripts of this page and loads nothing. It
 * protects the reader even if a value from a history is not escaped correctly.
 */
function policy(scripts: readonly string[]): string {
  const hashes = scripts.map(
    (script) => `'sha256-${createHash('sha256').update(script).digest('base64')}'`,
  );
  const scriptSource = hashes.length > 0 ? hashes.join(' ') : "'none'";
  return `default-src 'none'; style-src 'unsafe-inline'; script-src ${scriptSource}; img-src data:; base-uri 'none'; form-action 'none'`;
}

/** Renders a single HTML file without external resources. */
export function renderPage(page: Page): string {
  const scripts = page.scripts.map((script) => script.replaceAll(/<\/(?=script)/gi, '<\\/'));
  const head = h('head', null, [
    h('meta', { charset: 'utf-8' }),
    h('meta', { 'http-equiv': 'Content-Security-Policy', content: policy(scripts) }),
    h('meta', { name: 'viewport', content: 'width=device-width, initial-scale=1' }),
    h('meta', { name: 'color-scheme', content: 'light dark' }),
    // Without it browsers request /favicon.ico.
    h('link', { rel: 'icon', href: 'data:,' }),
    h('title', null, page.title),
    page.styles.map((style) => inline('style', style)),
  ]);
  const body = h('body', null, [
    page.body,
    page.data !== undefined &&
      h('script', {
        type: 'application/gzip',
        id: 'data',
        dangerouslySetInnerHTML: { __html: packed(page.data) },
      }),
    scripts.map((script) => inline('script', script)),
  ]);
  const html = renderToString(h('html', { lang: 'en' }, [head, body]));
  // A browser would obey characters that change the writing direction.
  return `<!doctype html>\n${visibleLines(html)}\n`;
}
