import { recover } from '../../../kernel/expected-errors';
import { setEntry } from '../../../kernel/records';
import { notSimulated } from '../../../kernel/support';
import { byteLength } from '../../../machine/bytes';
import { profileOf } from '../../../machine/distribution/profile';
import { FileError, normalizePath, readFile } from '../../../machine/files';
import type { HttpResponse } from '../../../network/http';
import type { Message } from '../../../network/http-client';
import { absoluteUrl, hostHeader, isHttp, parseUrl, type Target, urlOf } from '../../../network/url';
import type { Process } from '../../../shell/process';
import type { Millis } from '../../../world/time';
import { getopt } from '../../kit/dialects';
import { type Dialect, harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { connectError, openConnection, resolve, TCP_GIVES_UP_MS } from './client';
import { CookieJar } from './cookies';
import { type Outcome, withRetries } from './curl-retry';
import { type Transfer, writeOut } from './curl-write-out';
import { exchange, httpAttempt, locationOf, type Silence } from './exchange';
import { noticeProxy } from './proxy';

const OPTIONS = optionList(
  's: -s, --silent',
  'S: -S, --show-error',
  'f: -f, --fail',
  'i: -i, --include',
  'I: -I, --head',
  'k: -k, --insecure',
  'L: -L, --location',
  'v: -v, --verbose',
  'O: -O, --remote-name',
  harmless('-4, --ipv4'),
  unsimulated('-6, --ipv6'),
  'V: -V, --version',
  '-h, --help',
  'o: -o, --output=VALUE',
  'm: -m, --max-time=VALUE',
  '--connect-timeout=VALUE',
  'w: -w, --write-out=VALUE',
  'H: -H, --header=VALUE',
  'X: -X, --request=VALUE',
  'd: -d, --data, --data-raw, --data-binary=VALUE',
  '--data-urlencode=VALUE',
  'b: -b, --cookie=VALUE',
  'c: -c, --cookie-jar=VALUE',
  'u: -u, --user=VALUE',
  'A: -A, --user-agent=VALUE',
  '--retry=VALUE',
  '--retry-delay=VALUE',
  '--retry-max-time=VALUE',
  '--retry-connrefused',
  '--retry-all-errors',
  harmless('--noproxy=VALUE'),
  '--url=VALUE',
);

const TRY = "curl: try 'curl --help' or 'curl --manual' for more information\n";

const USAGE = `Usage: curl [options...] <url>
 -b, --cookie <data|file>   send these cookies
 -c, --cookie-jar <file>    keep cookies in a file
 -d, --data <data>          send data with POST
 -f, --fail                 no output for errors of the server
 -h, --help                 this text
 -i, --include              response headers too
 -I, --head                 headers only
 -k, --insecure             take any certificate
 -L, --location             follow redirects
 -m, --max-time <seconds>   end after so long
 -o, --output <file>        write to a file
 -O, --remote-name          write to a file named as the remote one
 -s, --silent               no progress, no errors
 -S, --show-error           errors in spite of -s
 -v, --verbose              what happens
 -w, --write-out <format>   print something at the end
`;

/** A transfer failed: curl's number and words. */
class TransferError extends Error {
  constructor(
    readonly code: number,
    message: string,
    readonly isRefused = false,
  ) {
    super(message);
  }
}

const SILENCES: Readonly<Record<Exclude<Silence, 'timeout'>, readonly [number, string]>> = {
  'not-tls': [35, 'error:0A00010B:SSL routines::wrong version number'],
  'self-signed': [
    60,
    'SSL certificate problem: self-signed certificate\nMore details here: https://curl.se/docs/sslcerts.html\n\ncurl failed to verify the legitimacy of the server and therefore could not\nestablish a secure connection to it. To learn more about this situation and\nhow to fix it, please visit the web page mentioned above.',
  ],
  empty: [52, 'Empty reply from server'],
};

function targetOf(text: string): Target {
  const target = parseUrl(text);
  if (!target) throw new TransferError(3, 'URL using bad/illegal format or missing URL');
  if (/^(file|ftps?|imaps?|ldaps?|scp|sftp|smtps?|telnet|tftp)$/.test(target.scheme))
    throw new TransferError(1, notSimulated(`the protocol ${target.scheme}`));
  if (!isHttp(target)) throw new TransferError(1, `Protocol "${target.scheme}" not supported or disabled in libcurl`);
  return target;
}

/** curl words the mistakes of its command line itself. */
const dialect: Dialect = {
  ...getopt,
  status: 2,
  say: ({ kind, option, word }) =>
    kind === 'missing'
      ? `option ${option}: requires parameter`
      : `option ${option.length > 2 ? word : option}: is unknown`,
  complaint: (_program, said, usage) => `curl: ${said}\n${usage}`,
};

export const curl = program(
  { options: OPTIONS, dialect, usage: TRY, answers: { help: USAGE } },
  async (process, options) => {
    if (options.has('V')) {
      const version = process.machine.packages.curl?.version.replace(/-.*/, '') ?? '7.76.1';
      return process.stdout.write(
        `curl ${version} (x86_64-redhat-linux-gnu) libcurl/${version}\nProtocols: http https\n`,
      );
    }
    const urls = [...options.operands, ...options.values('url')];
    if (urls.length === 0) {
      await process.stderr.write(TRY);
      return 2;
    }
    for (const key of ['retry', 'retry-delay', 'retry-max-time'] as const) {
      if (/^\d+$/.test(options.value(key) ?? '0')) continue;
      await process.stderr.write(`curl: option --${key}: expected a proper numerical parameter\n${TRY}`);
      return 2;
    }
    let status = 0;
    const files = options.values('b').filter((word) => !word.includes('='));
    const jar = new CookieJar(files.map((file) => cookieFile(process, file)).join('\n'));
    for (const url of urls) status = await withRetries(process, options, () => transfer(process, options, url, jar));
    const jarFile = options.value('c');
    if (jarFile) await store(process, jarFile, jar.text);
    return status;
  },
);

/** One that can't be read has no cookies, and curl says nothing. */
function cookieFile({ machine, cwd, credentials }: Process, file: string): string {
  return recover(FileError, '', () => readFile(machine, normalizePath(file, cwd), credentials));
}

function seconds(text: string | null | undefined): Millis | null {
  const value = Number(text ?? Number.NaN);
  return Number.isFinite(value) && value > 0 ? Math.round(value * 1000) : null;
}

async function transfer(process: Process, options: ParsedArgs, url: string, jar: CookieJar): Promise<Outcome> {
  const silent = options.has('s');
  const toFile = options.value('o') ?? (options.has('O') ? url.slice(url.lastIndexOf('/') + 1) : null);
  const meter = !silent && (toFile !== null || !process.stdout.isTerminal);
  if (meter) await process.stderr.write(METER_HEAD + METER_NOTHING);
  let httpStatus: number | null = null;
  let finished: Transfer | undefined;
  try {
    const done = await follow(process, options, url, jar);
    const { response, heads } = done;
    httpStatus = response.status;
    finished = done;
    if (options.has('f') && response.status >= 400) {
      throw new TransferError(22, `The requested URL returned error: ${response.status}`);
    }
    if (meter) await process.stderr.write(meterLine(byteLength(response.body)));
    await deliver(process, options, heads, response.body, toFile);
    await writeOut(process, options.value('w') ?? '', done);
    return { code: 0, httpStatus, isRefused: false };
  } catch (error) {
    if (!(error instanceof TransferError)) throw error;
    if (meter) await process.stderr.write(`${METER_NOTHING}\n`);
    if (!silent || options.has('S')) await process.stderr.write(`curl: (${error.code}) ${error.message}\n`);
    await writeOut(process, options.value('w') ?? '', finished);
    return { code: error.code, httpStatus, isRefused: error.isRefused };
  }
}

const METER_HEAD =
  '  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n' +
  '                                 Dload  Upload   Total   Spent    Left  Speed\n';
const METER_NOTHING = '\r  0     0    0     0    0     0      0      0 --:--:-- --:--:-- --:--:--     0';

function meterLine(bytes: number): string {
  const size = String(bytes).padStart(5);
  const speed = String(bytes * 500);
  return `\r100 ${size}  100 ${size}    0     0 ${speed.padStart(6)}      0 --:--:-- --:--:-- --:--:-- ${speed.padStart(5)}\n`;
}

async function follow(
  process: Process,
  options: ParsedArgs,
  url: string,
  jar: CookieJar,
): Promise<Transfer & { heads: string }> {
  let target = targetOf(url);
  let heads = '';
  const pairs = options.values('b').filter((word) => word.includes('='));
  for (let redirects = 0; ; redirects++) {
    const now = process.world.epoch + process.world.now;
    const message = messageOf(process, options, redirects === 0, jar.header(target, now, pairs));
    const { response, ...ends } = await request(process, options, target, message);
    if (options.has('b') || options.has('c')) jar.take(target, response, now);
    heads += `${headLines(response).join('\r\n')}\r\n\r\n`;
    const location = locationOf(response);
    if (!options.has('L') || location === undefined) return { response, target, heads, redirects, ...ends };
    if (redirects >= 50) throw new TransferError(47, 'Maximum (50) redirects followed');
    target = targetOf(absoluteUrl(location, urlOf(target)));
  }
}

async function request(
  process: Process,
  options: ParsedArgs,
  target: Target,
  message: Message,
): Promise<Pick<Transfer, 'response' | 'localAddress' | 'remoteAddress'>> {
  const { host, port } = target;
  noticeProxy(process, 'curl', target.scheme);
  process.announce(httpAttempt(target, message));
  const found = await resolve(process, host);
  if (found.kind !== 'found') {
    throw new TransferError(6, `Could not resolve host: ${host}`);
  }
  const address = found.addresses[0] ?? host;
  const limit = seconds(options.value('m')) ?? seconds(options.value('connect-timeout'));
  if (options.has('v')) await process.stderr.write(`*   Trying ${address}:${port}...\n`);
  const began = process.world.now;
  const connection = await openConnection(process, address, port, 'tcp', limit ?? TCP_GIVES_UP_MS);
  if (connection.kind !== 'connected') {
    const elapsed = process.world.now - began;
    if (connection.kind === 'timeout' && limit !== null) {
      throw new TransferError(28, `Connection timed out after ${elapsed + 1} milliseconds`);
    }
    const reason = profileOf(process.machine).curl.timesConnectErrors
      ? `port ${port} after ${elapsed} ms: Couldn't connect to server`
      : `port ${port}: ${connectError(connection)}`;
    throw new TransferError(
      connection.kind === 'timeout' ? 28 : 7,
      `Failed to connect to ${host} ${reason}`,
      connection.kind === 'refused',
    );
  }
  if (options.has('v')) await process.stderr.write(`* Connected to ${host} (${address}) port ${port} (#0)\n`);
  const patience = seconds(options.value('m')) || undefined;
  const trusting = options.has('k');
  const response = await exchange(process, connection, address, target, { ...message, trusting, patience });
  if (response === 'timeout')
    throw new TransferError(
      28,
      `Operation timed out after ${process.world.now - began} milliseconds with 0 bytes received`,
    );
  if (typeof response === 'string') throw new TransferError(...SILENCES[response]);
  await process.sleep(2);
  if (options.has('v')) {
    const sent = `> ${message.method} ${target.path} HTTP/1.1\n> Host: ${hostHeader(target)}\n> User-Agent: curl/7.76.1\n> Accept: */*\n> \n`;
    const got = headLines(response)
      .map((line) => `< ${line}\n`)
      .join('');
    await process.stderr.write(`${sent}${got}< \n`);
  }
  return { response, localAddress: connection.source, remoteAddress: address };
}

/** Data goes with the first request only: a redirection is followed by GET. */
function messageOf(process: Process, options: ParsedArgs, isFirst: boolean, cookies: Message['headers']): Message {
  const version = process.machine.packages.curl?.version.replace(/-.*/, '') ?? '7.76.1';
  const headers: Record<string, string> = { 'User-Agent': options.value('A') ?? `curl/${version}`, ...cookies };
  const user = options.value('u');
  if (user !== undefined) headers.Authorization = `Basic ${new TextEncoder().encode(user).toBase64()}`;
  for (const line of options.values('H')) {
    const at = line.indexOf(':');
    if (at > 0) setEntry(headers, line.slice(0, at).trim(), line.slice(at + 1).trim());
  }
  const data = isFirst ? [...options.values('d'), ...options.values('data-urlencode').map(urlEncoded)] : [];
  const method = options.value('X') ?? (options.has('I') ? 'HEAD' : data.length > 0 ? 'POST' : 'GET');
  return { method, headers, body: data.join('&') };
}

/** `name=content` or `content`. */
function urlEncoded(word: string): string {
  const at = word.indexOf('=');
  return String(new URLSearchParams([[word.slice(0, Math.max(at, 0)), word.slice(at + 1)]])).replace(/^=/, '');
}

function headLines(response: HttpResponse): string[] {
  const fields = Object.entries(response.headers).map(([name, value]) => `${name}: ${value}`);
  return [`HTTP/1.1 ${response.status} ${response.reason}`, ...fields];
}

async function deliver(
  process: Process,
  options: ParsedArgs,
  heads: string,
  body: string,
  toFile: string | null,
): Promise<void> {
  const text = options.has('I') ? heads : options.has('i') ? heads + body : body;
  const error = await store(process, toFile ?? '-', text);
  if (!error) return;
  if (!options.has('s')) await process.stderr.write(`Warning: Failed to open the file ${toFile}: ${error.text}\n`);
  throw new TransferError(23, 'Failure writing output to destination');
}

/** Writes a file, or for `-` to the output; gives what went wrong. */
async function store(process: Process, file: string, text: string): Promise<FileError | null> {
  if (file === '-') await process.stdout.write(text);
  if (file === '-' || file === '/dev/null') return null;
  try {
    storeFile(process, normalizePath(file, process.cwd), text, { as: process.credentials });
    return null;
  } catch (error) {
    if (error instanceof FileError) return error;
    throw error;
  }
}
