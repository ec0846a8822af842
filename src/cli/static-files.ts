import { readdirSync, statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { extname, join, sep } from 'node:path';
import { promisify } from 'node:util';
import { brotliCompress, constants, gzip } from 'node:zlib';
import { entryOf } from '../kernel/records.ts';

const TEXT_TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.webmanifest': 'application/manifest+json',
};
const BINARY_TYPES: Readonly<Record<string, string>> = {
  '.png': 'image/png',
  '.ttf': 'font/ttf',
  '.woff2': 'font/woff2',
};

/** In order of preference. Brotli's highest level would save another tenth, and take thirty times as long. */
const ENCODERS = {
  br: (bytes: Buffer) => promisify(brotliCompress)(bytes, { params: { [constants.BROTLI_PARAM_QUALITY]: 6 } }),
  gzip: (bytes: Buffer) => promisify(gzip)(bytes, { level: 9 }),
};
type Encoding = keyof typeof ENCODERS;
const ENCODINGS = Object.keys(ENCODERS) as Encoding[];

interface StaticFile {
  readonly path: string;
  /** Changes when the file is rebuilt. */
  readonly version: string;
}

/**
 * Serves a folder with compression and cache headers. Compressed copies are kept in memory rather than made by the build,
 * where they would double the size of the package.
 */
export class StaticFiles {
  readonly #folder: string;
  readonly #head: string;
  readonly #compressed = new Map<string, { readonly version: string; readonly bytes: Promise<Buffer> }>();

  /** `head` is HTML to add to the head of the student's and the instructor's page. */
  constructor(folder: string, head = '') {
    this.#head = head;
    this.#folder = join(folder, sep);
  }

  /** Compresses every file ahead of its first request, one at a time so that requests can overtake. */
  async precompress(): Promise<void> {
    const names = readdirSync(this.#folder, { recursive: true, encoding: 'utf8' });
    for (const name of names.filter((each) => Object.hasOwn(TEXT_TYPES, extname(each)))) {
      const file = this.#find(name);
      // A file that a rebuild has just removed is no reason to stop serving.
      if (file) for (const encoding of ENCODINGS) await this.#compress(file, encoding).catch(() => {});
    }
  }

  async respond({ url = '/', headers }: IncomingMessage, response: ServerResponse): Promise<void> {
    const name = fileNameOf(url);
    const file = name === null ? null : this.#find(name);
    if (!file) return notFound(response);
    const extension = extname(file.path);
    const caching = {
      // An asset's name contains a hash of its content.
      'cache-control': file.path.startsWith(join(this.#folder, 'assets', sep))
        ? 'max-age=31536000, immutable'
        : 'no-cache',
      etag: `W/"${file.version}"`,
      vary: 'accept-encoding',
    };
    if (headers['if-none-match'] === caching.etag) return void response.writeHead(304, caching).end();
    const encoding = Object.hasOwn(TEXT_TYPES, extension) ? chooseEncoding(headers['accept-encoding']) : undefined;
    const bytes = await (encoding ? this.#compress(file, encoding) : this.#read(file.path)).catch(() => null);
    if (!bytes) return notFound(response);
    response
      .writeHead(200, {
        ...caching,
        ...(encoding && { 'content-encoding': encoding }),
        'content-type':
          entryOf(TEXT_TYPES, extension) ?? entryOf(BINARY_TYPES, extension) ?? 'application/octet-stream',
        'content-length': bytes.length,
      })
      .end(bytes);
  }

  #find(name: string): StaticFile | null {
    const path = join(this.#folder, name);
    if (!path.startsWith(this.#folder)) return null;
    try {
      const stats = statSync(path);
      return stats.isFile() ? { path, version: `${stats.size + this.#headOf(path).length}-${stats.mtimeMs}` } : null;
    } catch {
      // No such file, or a name that no file can have.
      return null;
    }
  }

  #headOf(path: string): string {
    return ['index.html', 'class.html'].some((page) => path === join(this.#folder, page)) ? this.#head : '';
  }

  async #read(path: string): Promise<Buffer> {
    const bytes = await readFile(path);
    const head = this.#headOf(path);
    return head ? Buffer.from(bytes.toString().replace('</head>', `${head}</head>`)) : bytes;
  }

  #compress({ path, version }: StaticFile, encoding: Encoding): Promise<Buffer> {
    const key = `${encoding} ${path}`;
    const known = this.#compressed.get(key);
    if (known?.version === version) return known.bytes;
    const bytes = this.#read(path).then(ENCODERS[encoding]);
    this.#compressed.set(key, { version, bytes });
    bytes.catch(() => this.#compressed.delete(key));
    return bytes;
  }
}

function notFound(response: ServerResponse): void {
  response.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' }).end('Not found\n');
}

/** Null for a malformed URL. */
function fileNameOf(url: string): string | null {
  try {
    return decodeURIComponent(new URL(url, 'http://page').pathname).replace(/\/$/, '/index.html');
  } catch (error) {
    if (error instanceof URIError || error instanceof TypeError) return null;
    throw error;
  }
}

function chooseEncoding(header: string | readonly string[] = ''): Encoding | undefined {
  const accepted = String(header)
    .split(',')
    .filter((entry) => !/;\s*q=0(\.0*)?\s*$/.test(entry))
    .map((entry) => entry.replace(/;.*/, '').trim().toLowerCase());
  return ENCODINGS.find((encoding) => accepted.includes(encoding));
}
