import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { extname, join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

const DIST = join(import.meta.dirname, '../dist');
const QUIET_MS = 2_000;

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css',
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
};

/** The ways in which a server that still accepts connections can fail a download. */
export const FAULTS = {
  reset: (response: ServerResponse) => response.destroy(),
  'not found': (response: ServerResponse) => response.writeHead(404).end(),
  unavailable: (response: ServerResponse) => response.writeHead(503).end(),
  'login page': (response: ServerResponse) =>
    response.writeHead(200, { 'content-type': 'text/html', 'cache-control': 'max-age=600' }).end('<h1>Sign in</h1>'),
  'cut off': (response: ServerResponse, body: Buffer) =>
    response
      .writeHead(200, { 'content-length': body.length })
      .write(body.subarray(0, body.length >> 1), () => response.destroy()),
};

type Fault = keyof typeof FAULTS;

/** Serves the built site without its service worker and without caching, and fails on demand. */
export class Site {
  /** Chooses the fault, if any, for each file that is requested. */
  fault: (path: string) => Fault | null = () => null;
  readonly #server = createServer(({ url = '/' }, response) => void this.#answer(url, response));
  #port = Number(process.env.SITE_PORT ?? 0);
  #assets = '/assets/';
  #requests = 0;

  url(path: string, host = '127.0.0.1'): string {
    return `http://${host}:${this.#port}/${path}`;
  }

  async start(): Promise<void> {
    await once(this.#server.listen(this.#port, '127.0.0.1'), 'listening');
    this.#port = (this.#server.address() as AddressInfo).port;
  }

  /** Connections are refused until the next `start`. */
  async stop(): Promise<void> {
    const closed = new Promise((resolve) => this.#server.close(resolve));
    this.#server.closeAllConnections();
    await closed;
  }

  /** Waits until nothing has been requested for a while. */
  async untilQuiet(): Promise<void> {
    for (let seen = -1; seen !== this.#requests;) {
      seen = this.#requests;
      await setTimeout(QUIET_MS);
    }
  }

  /** Imitates a new release: all files get new addresses, and the old ones are gone. */
  deploy(): void {
    this.#assets = '/assets-next/';
  }

  /** Fails the first three requests of every file that matches, with each kind of fault in turn. Returns the kinds used. */
  failFirstRequests(pattern: RegExp): Set<Fault> {
    const kinds = Object.keys(FAULTS) as Fault[];
    const files = new Map<string, { kind: Fault; left: number }>();
    const used = new Set<Fault>();
    this.fault = (path) => {
      if (!pattern.test(path)) return null;
      const file = files.get(path) ?? { kind: kinds[files.size % kinds.length] as Fault, left: 3 };
      files.set(path, file);
      used.add(file.kind);
      return file.left-- > 0 ? file.kind : null;
    };
    return used;
  }

  async #answer(url: string, response: ServerResponse): Promise<void> {
    this.#requests++;

    const path = new URL(url, 'http://site').pathname.replace(/\/$/, '/index.html');
    const isGone = path === '/service-worker.js' || (path.startsWith('/assets/') && this.#assets !== '/assets/');
    let body = isGone ? null : await readFile(join(DIST, path.replace(this.#assets, '/assets/'))).catch(() => null);
    if (!body) return void FAULTS['not found'](response);
    if (path.endsWith('.html')) body = Buffer.from(body.toString().replaceAll('assets/', this.#assets.slice(1)));
    response.setHeader('content-type', TYPES[extname(path)] ?? 'application/octet-stream');
    response.setHeader('cache-control', 'no-cache');
    const fault = this.fault(path);
    if (fault) FAULTS[fault](response, body);
    else response.end(body);
  }
}
