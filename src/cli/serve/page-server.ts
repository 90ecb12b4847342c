import { createReadStream, existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { basename, dirname, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { messageOf } from '../../base/errors.ts';
import { NIGHT_FILE, NIGHT_PAGE } from '../../nightly/night-folder.ts';
import { RUN_FILES } from '../../run/records/folder.ts';
import { frontPage } from './front-page.ts';
import { linkLaterPages, renderGone } from './served-pages.ts';

const HTML = 'text/html; charset=utf-8';
const TEXT = 'text/plain; charset=utf-8';

const HEADERS = {
  // A running night writes its page again after every run.
  'Cache-Control': 'no-store',
  'X-Content-Type-Options': 'nosniff',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Cross-Origin-Opener-Policy': 'same-origin',
  // The pages need no more than this, even if one was made by somebody else.
  'Content-Security-Policy':
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
};

/** A server of the pages in a results folder. */
export interface PageServer {
  readonly url: string;
  close(): void;
}

/**
 * Shows the nights and reports in a results folder to browsers on this machine. The folder may not
 * exist yet.
 *
 * @param port 0 for any free port
 * @throws Error with the code EADDRINUSE if another process uses the port
 */
export async function serveResults(results: string, port: number): Promise<PageServer> {
  const server = createServer((request, response) => void answer(results, request, response));
  await new Promise<void>((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', resolve);
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    close: () => end(server),
  };
}

function end(server: Server): void {
  server.close();
  // Browsers keep connections open.
  server.closeAllConnections();
}

async function answer(
  results: string,
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const send = (status: number, type: string, text: string) =>
    void response.writeHead(status, { ...HEADERS, 'Content-Type': type }).end(text);
  try {
    const refusal = refuse(request);
    if (refusal !== null) return send(refusal.status, TEXT, `Refused: ${refusal.reason}.\n`);
    const path = (request.url ?? '').replace(/\?.*/s, '');
    if (path === '/') return send(200, HTML, frontPage(results));
    const file = findFile(results, path);
    if (file === null) {
      const page = findPageOfFolder(results, path);
      if (page === undefined) return send(404, HTML, renderGone(results));
      return void response.writeHead(302, { ...HEADERS, Location: page }).end();
    }
    const folder = dirname(file);
    if (basename(file) === NIGHT_PAGE && existsSync(join(folder, NIGHT_FILE)))
      return send(200, HTML, linkLaterPages(readFileSync(file, 'utf8'), results, basename(folder)));
    response.writeHead(200, { ...HEADERS, 'Content-Type': file.endsWith('.html') ? HTML : TEXT });
    if (request.method === 'HEAD') response.end();
    else await pipeline(createReadStream(file), response);
  } catch (error) {
    // The browser has gone, or a file could not be read.
    if (response.headersSent) response.destroy();
    else send(500, TEXT, `${messageOf(error)}\n`);
  }
}

/** A request that gets no page, with the HTTP status and the reason. */
interface Refusal {
  readonly status: number;
  readonly reason: string;
}

/**
 * Names by which a browser on this machine reaches the server. The port may be another one, such as
 * that of an SSH tunnel.
 */
const OUR_HOST = /^(127\.0\.0\.1|localhost)(:\d+)?$/i;

const FOREIGN: Refusal = { status: 403, reason: 'other web pages may not read reports' };

/**
 * Says why a request is refused; null if it is welcome. Any web page that the user has open can
 * send requests to this server, but must not read reports.
 */
function refuse({ method, headers }: IncomingMessage): Refusal | null {
  const { host = '', origin } = headers;
  // With DNS rebinding, a foreign name points to 127.0.0.1.
  if (!OUR_HOST.test(host)) {
    return { status: 403, reason: 'this server answers only to 127.0.0.1 and localhost' };
  }
  if (origin !== undefined && origin !== `http://${host}`) return FOREIGN;
  // Browsers send no origin with scripts and images. A link on another page may lead here.
  const from = headers['sec-fetch-site'];
  const isLink = headers['sec-fetch-dest'] === 'document';
  if ((from === 'cross-site' || from === 'same-site') && !isLink) return FOREIGN;
  if (method !== 'GET' && method !== 'HEAD') {
    return { status: 405, reason: 'this server only shows pages' };
  }
  return null;
}

/**
 * The file that belongs to the path of a URL; null if there is none. Only files in the folders of
 * runs and nights are found, even if the results folder has others.
 *
 * @param path as the browser sent it, with percent signs
 */
function findFile(results: string, path: string): string | null {
  try {
    const root = realpathSync(results);
    const segments = path.slice(1).split('/').map(decodeURIComponent);
    if (!segments.every(isPlainName) || !isOurs(join(root, segments[0] ?? ''))) return null;
    const file = join(root, ...segments);
    // A symbolic link could lead anywhere.
    return realpathSync(file) === file && statSync(file).isFile() ? file : null;
  } catch {
    // A malformed URL, or a file that does not exist.
    return null;
  }
}

/** The path of the page of a night or a run, if this is the path of its folder. */
function findPageOfFolder(results: string, path: string): string | undefined {
  const pages = [NIGHT_PAGE, RUN_FILES.report].map((page) => `${path.replace(/\/$/, '')}/${page}`);
  return pages.find((page) => findFile(results, page) !== null);
}

/** Whether it names an entry of a folder, and nothing else on any system. */
function isPlainName(segment: string): boolean {
  return segment !== '' && !segment.startsWith('.') && !/[\\/:\0]/.test(segment);
}

function isOurs(folder: string): boolean {
  return [RUN_FILES.run, NIGHT_FILE].some((file) => existsSync(join(folder, file)));
}
