import { existsSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { networkAddressesOf } from '../classroom/server/addresses';
import type { Language } from '../text/translated';
import { CliError } from './cli-error';
import { type Naming, namedUrls, nameWarning } from './server-name';
import { StaticFiles } from './static-files';

/** The built page. */
export const PAGE = fileURLToPath(new URL('../../dist/', import.meta.url));

export const LISTENING = {
  host: { type: 'string', default: '127.0.0.1' },
  port: { type: 'string', default: '4173' },
} as const;

export interface Listening extends Naming {
  readonly port: string;
  readonly language?: Language;
}

export function warnOfName(urls: readonly string[], listening: Listening): void {
  const warning = nameWarning(urls, listening, listening.language ?? 'en');
  if (warning) process.stderr.write(`${warning}\n`);
}

/** Serves the built page, except for the URLs that `handlerOf` has a handler for. Throws CliError. */
export async function listen(values: Listening, handlerOf: (url: string) => RequestListener | null, head?: string) {
  const port = Number(values.port);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    throw new CliError(`--port takes 0 to 65535, not "${values.port}"`);
  if (!existsSync(join(PAGE, 'index.html'))) throw new CliError('the page has not been built: npm run build');
  const files = new StaticFiles(PAGE, head);
  const respond: RequestListener = (request, response) => {
    const handler = handlerOf(request.url ?? '/');
    if (handler) handler(request, response);
    else void files.respond(request, response);
  };
  const server = values.certificate ? createSecureServer(values.certificate, respond) : createServer(respond);
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      const advice =
        error.code === 'EADDRINUSE' ? ' → stop the server that uses this port, or choose another with --port' : '';
      reject(new CliError(error.message + advice));
    });
    server.listen(port, values.host, resolve);
  });

  const bound = { ...(server.address() as AddressInfo), scheme: values.certificate ? 'https' : 'http' };
  return { server, files, bound };
}

/** `fragment` is appended to the printed URLs. `made` supplies files that are generated for each request. */
export async function servePage(
  values: Listening,
  fragment = '',
  made: (url: string) => Uint8Array | null = () => null,
): Promise<number> {
  const { server, files, bound } = await listen(values, (url) => {
    const bytes = made(url);
    const headers = { 'content-type': 'application/octet-stream', 'cache-control': 'no-store' };
    return bytes && ((_, response) => response.writeHead(200, headers).end(bytes));
  });
  const shown = values.host.includes(':') ? `[${values.host}]` : values.host;
  const own = `${bound.scheme}://${shown}:${bound.port}/`;
  const external = networkAddressesOf(bound);
  warnOfName(external.length > 0 ? external : [own], values);

  const urls = namedUrls([own, ...external], values);
  process.stdout.write(urls.map((url) => `${url}${fragment}\n`).join(''));
  void files.precompress();
  await new Promise((resolve) => server.once('close', resolve));
  return 0;
}
