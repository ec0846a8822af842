import { createReadStream, existsSync, statSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import { extname, join, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';

/** The built page. */
export const PAGE = fileURLToPath(new URL('../../dist/', import.meta.url));

const TYPES: Readonly<Record<string, string>> = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.svg': 'image/svg+xml',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
};

export const LISTENING = {
  host: { type: 'string', default: '127.0.0.1' },
  port: { type: 'string', default: '4173' },
} as const;

/** `quorate serve`: the page for this computer, or for a classroom. */
export async function serveCommand(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, LISTENING);
  if (positionals.length > 0) throw new CliError(`serve takes no "${positionals[0]}"`);
  return servePage(values);
}

/** `fragment` ends the address that is printed; `made` gives files that are made for each request. */
export async function servePage(
  values: { readonly host: string; readonly port: string },
  fragment = '',
  made: (url: string) => Uint8Array | null = () => null,
): Promise<number> {
  const port = Number(values.port);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    throw new CliError(`--port takes 0 to 65535, not "${values.port}"`);
  if (!existsSync(join(PAGE, 'index.html'))) throw new CliError('the page has not been built: npm run build');
  const server = createServer(({ url = '/' }, response) => {
    const bytes = made(url);
    if (bytes)
      response.writeHead(200, { 'content-type': 'application/octet-stream', 'cache-control': 'no-store' }).end(bytes);
    else answer(url, response);
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error) => reject(new CliError(error.message)));
    server.listen(port, values.host, resolve);
  });
  const bound = server.address();
  const shown = values.host.includes(':') ? `[${values.host}]` : values.host;
  process.stdout.write(`http://${shown}:${typeof bound === 'object' ? bound?.port : port}/${fragment}\n`);
  await new Promise((resolve) => server.once('close', resolve));
  return 0;
}

function answer(url: string, response: ServerResponse): void {
  const file = fileOf(url);
  if (file === null) {
    response.writeHead(404, { 'content-type': 'text/plain; charset=utf-8' }).end('Not found\n');
    return;
  }
  response.writeHead(200, {
    'content-type': TYPES[extname(file)] ?? 'application/octet-stream',
    'content-length': statSync(file).size,
    // Names of assets change with what is in them.
    'cache-control': file.includes(`${sep}assets${sep}`) ? 'max-age=31536000, immutable' : 'no-cache',
  });
  createReadStream(file).pipe(response);
}

/** The file behind an address; null when there is none in the page's folder. */
function fileOf(url: string): string | null {
  let path: string;
  try {
    path = decodeURIComponent(new URL(url, 'http://page').pathname);
  } catch (error) {
    if (error instanceof URIError || error instanceof TypeError) return null;
    throw error;
  }
  const file = join(PAGE, path.endsWith('/') ? `${path}index.html` : path);
  return file.startsWith(PAGE) && !path.includes('\0') && statSync(file, { throwIfNoEntry: false })?.isFile()
    ? file
    : null;
}
