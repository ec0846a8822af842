import { FileError, lookup, normalizePath } from '../../../machine/files';
import type { HttpResponse } from '../../../network/http';
import { type Message, WGET } from '../../../network/http-client';
import { absoluteUrl, isHttp, parseUrl, type Target, urlOf } from '../../../network/url';
import type { Process } from '../../../shell/process';
import { harmless, optionList, type ParsedArgs, unsimulated } from '../../kit/options';
import { program } from '../../kit/program';
import { storeFile } from '../../kit/store-file';
import { gnu } from '../../options';
import { connectError, lookupError, openConnection, resolve } from './client';
import { exchange, httpAttempt } from './exchange';
import { noticeProxy } from './proxy';

/** Exit statuses of wget. */
const STATUS = { generic: 1, parse: 2, file: 3, network: 4, certificate: 5, response: 8 } as const;

const REDIRECTS_MAX = 20;
const DEFAULT_TRIES = '20';
const LONGEST_WAIT_SECONDS = 10;
const READ_TIMEOUT_MS = 900_000;

/** One download: where it comes from, and how much is said about it. */
class Download {
  readonly #process: Process;
  readonly #options: ParsedArgs;
  #redirects = 0;
  #tries = 1;

  constructor(process: Process, options: ParsedArgs) {
    this.#process = process;
    this.#options = options;
  }

  /** Messages go to the error stream. */
  async #say(text: string): Promise<void> {
    if (!this.#options.has('quiet')) await this.#process.stderr.write(text);
  }

  get #message(): Message {
    return { ...WGET, method: this.#options.has('spider') ? 'HEAD' : 'GET' };
  }

  #patience(given: string | undefined): number | undefined {
    const seconds = Number(given ?? this.#options.value('timeout'));
    return seconds > 0 ? seconds * 1000 : undefined;
  }

  #stamp(): string {
    const { world } = this.#process;
    return new Date(world.epoch + world.now).toISOString().slice(0, 19).replace('T', ' ');
  }

  async fetch(text: string): Promise<number> {
    const target = parseUrl(text);
    if (!target || !isHttp(target)) {
      await this.#process.stderr.write(`${text}: Unsupported scheme ‘${text.split(':')[0]}’.\n`);
      return STATUS.generic;
    }
    if (this.#options.has('spider')) await this.#say('Spider mode enabled. Check if remote file exists.\n');
    await this.#say(`--${this.#stamp()}--  ${urlOf(target)}\n`);
    this.#process.announce(httpAttempt(target, this.#message));
    const address = await this.#resolve(target.host);
    if (address === null) return STATUS.network;
    const response = await this.#request(target, address);
    if (typeof response === 'number') return response;
    return this.#receive(target, response);
  }

  async #resolve(host: string): Promise<string | null> {
    if (/^[\d.]+$/.test(host) || host.includes(':')) return host;
    await this.#say(`Resolving ${host} (${host})... `);
    const found = await resolve(this.#process, host);
    if (found.kind === 'found') {
      await this.#say(`${found.addresses.join(', ')}\n`);
      return found.addresses[0] ?? null;
    }
    await this.#say(`failed: ${lookupError(found)}.\nwget: unable to resolve host address ‘${host}’\n`);
    return null;
  }

  async #request(target: Target, address: string): Promise<HttpResponse | number> {
    const name = address === target.host ? '' : `${target.host} (${target.host})|${address}|`;
    await this.#say(`Connecting to ${name === '' ? address : name}:${target.port}... `);
    noticeProxy(this.#process, 'wget', target.scheme);
    const way = await openConnection(
      this.#process,
      address,
      target.port,
      'tcp',
      this.#patience(this.#options.value('connect-timeout')),
    );
    if (way.kind !== 'connected') {
      await this.#say(`failed: ${connectError(way)}.\n`);
      return way.kind === 'timeout' ? this.#retry(target, address) : STATUS.network;
    }
    await this.#say('connected.\n');
    const response = await exchange(this.#process, way, address, target, {
      ...this.#message,
      trusting: this.#options.has('trusting'),
      patience: this.#patience(this.#options.value('read-timeout')) ?? READ_TIMEOUT_MS,
    });
    await this.#process.sleep(2);
    if (response === 'self-signed') {
      const error = `ERROR: The certificate of ‘${target.host}’`;
      await this.#say(`${error} is not trusted.\n${error} doesn't have a known issuer.\n`);
      return STATUS.certificate;
    }
    if (response === 'not-tls') {
      await this.#say('GnuTLS: An unexpected TLS packet was received.\nUnable to establish SSL connection.\n');
      return STATUS.network;
    }
    await this.#say('HTTP request sent, awaiting response... ');
    if (response === 'timeout') {
      await this.#say('Read error (Connection timed out) in headers.\n');
      return this.#retry(target, address);
    }
    if (response !== 'empty') return response;
    await this.#say('No data received.\n');
    return STATUS.network;
  }

  /** A timeout is tried again, as often as `--tries` allows. A refusal is final. */
  async #retry(target: Target, address: string): Promise<HttpResponse | number> {
    const allowed = this.#options.value('tries') ?? DEFAULT_TRIES;
    if (allowed !== '0' && allowed !== 'inf' && !(this.#tries < Number(allowed))) {
      await this.#say('Giving up.\n\n');
      return STATUS.network;
    }
    await this.#say('Retrying.\n\n');
    await this.#process.sleep(Math.min(this.#tries++, LONGEST_WAIT_SECONDS) * 1000);
    await this.#say(`--${this.#stamp()}--  (try:${String(this.#tries).padStart(2)})  ${urlOf(target)}\n`);
    return this.#request(target, address);
  }

  async #receive(target: Target, response: HttpResponse): Promise<number> {
    const { status, reason, headers, body } = response;
    if (this.#options.has('server')) {
      const lines = Object.entries(headers).map(([field, value]) => `  ${field}: ${value}\n`);
      await this.#say(`\n  HTTP/1.1 ${status} ${reason}\n${lines.join('')}`);
    } else await this.#say(`${status} ${reason}\n`);
    if (status >= 300 && status < 400 && headers.Location) {
      await this.#say(`Location: ${headers.Location} [following]\n`);
      if (++this.#redirects <= REDIRECTS_MAX) return this.fetch(absoluteUrl(headers.Location, urlOf(target)));
      await this.#say(`${REDIRECTS_MAX} redirections exceeded.\n`);
      return STATUS.response;
    }
    if (status >= 400) {
      if (this.#options.has('spider')) await this.#say('Remote file does not exist -- broken link!!!\n\n');
      else await this.#say(`${this.#stamp()} ERROR ${status}: ${reason}.\n\n`);
      return STATUS.response;
    }
    const type = (headers['Content-Type'] ?? '').replace(/;.*/, '');
    const size = headers['Content-Length'] ?? String(body.length);
    await this.#say(`Length: ${size}${type === '' ? '' : ` [${type}]`}\n`);
    if (this.#options.has('spider')) {
      await this.#say(
        'Remote file exists and could contain further links,\nbut recursion is disabled -- not retrieving.\n\n',
      );
      return 0;
    }
    return this.#save(target, body, size);
  }

  async #save(target: Target, body: string, size: string): Promise<number> {
    const asked = this.#options.value('output');
    const prefix = this.#options.value('prefix')?.replace(/\/?$/, '/') ?? '';
    const name =
      asked ??
      this.#freeName(
        prefix +
          (target.path
            .replace(/[?#].*/, '')
            .split('/')
            .at(-1) || 'index.html'),
      );
    await this.#say(`Saving to: ‘${name === '-' ? 'STDOUT' : name}’\n`);
    if (name === '-') await this.#process.stdout.write(body);
    else {
      try {
        const path = normalizePath(name, this.#process.cwd);
        storeFile(this.#process, path, body, { as: this.#process.credentials, makeParents: !asked });
      } catch (error) {
        if (!(error instanceof FileError)) throw error;
        await this.#process.stderr.write(`${name}: ${error.text}\n`);
        return STATUS.file;
      }
    }
    const bar = `     0K${' '.repeat(59)}100% 9.99M=0s\n`;
    const shown = name === '-' ? 'written to stdout' : `‘${name}’ saved`;
    await this.#say(`\n${bar}\n${this.#stamp()} (9.99 MB/s) - ${shown} [${size}/${size}]\n\n`);
    return 0;
  }

  /** `index.html.1` where the name is taken. */
  #freeName(name: string): string {
    const { machine, cwd } = this.#process;
    let free = name;
    for (let n = 1; lookup(machine, normalizePath(free, cwd)); n++) free = `${name}.${n}`;
    return free;
  }
}

/** wget of GNU. */
export const wget = program(
  gnu(
    optionList(
      '-q, --quiet',
      'output: -O, --output-document=VALUE',
      'server: -S, --server-response',
      '--spider',
      '-T, --timeout=VALUE',
      '--connect-timeout=VALUE',
      '--read-timeout=VALUE',
      '-t, --tries=VALUE',
      'trusting: --no-check-certificate',
      'prefix: -P, --directory-prefix=VALUE',
      harmless('--no-proxy', '--no-cache'),
      unsimulated('--no-verbose  wget -q'),
      harmless('-v, --verbose'),
    ),
    { status: STATUS.parse, rewrite: (argv) => argv.map((word) => (word === '-nv' ? '--no-verbose' : word)) },
  ),
  async (process, options) => {
    if (options.operands.length === 0) {
      await process.stderr.write(
        "wget: missing URL\nUsage: wget [OPTION]... [URL]...\n\nTry `wget --help' for more options.\n",
      );
      return STATUS.generic;
    }
    let status = 0;
    for (const url of options.operands) status = (await new Download(process, options).fetch(url)) || status;
    return status;
  },
);
