import { existsSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { StaticFiles } from './static-files';

/** The built page. */
export const PAGE = fileURLToPath(new URL('../../dist/', import.meta.url));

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

/** `fragment` is appended to the printed URL. `made` supplies files that are generated for each request. */
export async function servePage(
  values: { readonly host: string; readonly port: string },
  fragment = '',
  made: (url: string) => Uint8Array | null = () => null,
): Promise<number> {
  const port = Number(values.port);
  if (!Number.isInteger(port) || port < 0 || port > 65_535)
    throw new CliError(`--port takes 0 to 65535, not "${values.port}"`);
  if (!existsSync(join(PAGE, 'index.html'))) throw new CliError('the page has not been built: npm run build');
  const files = new StaticFiles(PAGE);
  const server = createServer((request, response) => {
    const bytes = made(request.url ?? '/');
    if (bytes)
      response.writeHead(200, { 'content-type': 'application/octet-stream', 'cache-control': 'no-store' }).end(bytes);
    else void files.respond(request, response);
  });
  await new Promise<void>((resolve, reject) => {
    server.once('error', (error) => reject(new CliError(error.message)));
    server.listen(port, values.host, resolve);
  });
  const bound = server.address();
  const shown = values.host.includes(':') ? `[${values.host}]` : values.host;
  process.stdout.write(`http://${shown}:${typeof bound === 'object' ? bound?.port : port}/${fragment}\n`);
  void files.precompress();
  await new Promise((resolve) => server.once('close', resolve));
  return 0;
}
