import { byteLength } from '../machine/bytes';
import { isStalled } from '../machine/stalled-server';
import type { HttpResponse } from '../network/http';
import { incomingRequest, type Message, WGET } from '../network/http-client';
import type { Arrival } from '../network/reach';
import type { Target } from '../network/url';
import { boundProcess } from './bound';
import { type Caller, NullFile, OpenFile, type ReadLimit, ReadTimeoutError, TextFile, Waiters } from './openfile';
import type { Process } from './process';
import type { Processes } from './running';

/** How often a reader looks whether a suspended server has been continued. */
const POLL_MS = 250;

/** The request that a client has written, once an empty line has ended its head. */
function parseRequest(text: string): { path: string; message: Message } | undefined {
  const [, method, path, fields = '', body = ''] = /^(\w+) (\S+).*\r?\n((?:.+\r?\n)*)\r?\n([\s\S]*)/.exec(text) ?? [];
  if (method === undefined || path === undefined) return undefined;

  const headers = Object.fromEntries(
    [...fields.matchAll(/^([\w-]+): *(.*)/gm)].map(([, name, value]) => [name, value]),
  );
  return { path, message: { method, headers, body } };
}

function responseText({ status, reason, headers, body }: HttpResponse): string {
  const fields = Object.entries({ ...headers, 'Content-Length': headers['Content-Length'] ?? byteLength(body) });
  const head = [`HTTP/1.1 ${status} ${reason}`, ...fields.map(([name, value]) => `${name}: ${value}`)];
  return `${head.join('\r\n')}\r\n\r\n${body}`;
}

/** A TCP connection to a web server, which answers one request and closes it. */
class HttpConnection extends OpenFile {
  #written = '';
  #response: TextFile | null = null;

  constructor(
    private readonly runtime: Processes['runtime'],
    private readonly way: Arrival,
    private readonly target: Target,
  ) {
    super('socket:[http]');
  }

  async write(_by: Caller, text: string): Promise<void> {
    this.#written += text;
  }

  async read(by: Caller, limit?: ReadLimit): Promise<string | null> {
    const deadline = limit?.deadline ?? Number.POSITIVE_INFINITY;
    while (!this.readable()) {
      const { now } = this.runtime.world;
      if (now >= deadline) throw new ReadTimeoutError();
      await by.wait(new Waiters(), Math.min(deadline, now + POLL_MS));
    }

    this.#response ??= new TextFile(this.#answer());
    return this.#response.read(by, limit);
  }

  override readable(): boolean {
    const { world } = this.runtime;
    const { server, request } = incomingRequest(world, this.way, this.target.host, this.target, WGET);
    return this.#response !== null || !isStalled(world, this.way, server, request.port);
  }

  #answer(): string {
    const parsed = parseRequest(this.#written);
    if (!parsed) return '';

    return this.runtime.transact((world) => {
      const target = { ...this.target, path: parsed.path };
      const { server, request } = incomingRequest(world, this.way, target.host, target, parsed.message);
      const response = server?.respond?.(world, this.way.machine, request);
      return response ? responseText(response) : '';
    });
  }
}

/** An open TCP connection. Only a web server without TLS answers what is written to it. */
export function connectionFile(process: Process, way: Arrival, address: string, port: number): OpenFile {
  const target = { scheme: 'http', host: address, port, path: '/' };
  const { server } = incomingRequest(process.world, way, address, target, WGET);
  if (!server?.respond || server.isTls) return new NullFile();

  return new HttpConnection(boundProcess(process).running.table.runtime, way, target);
}
