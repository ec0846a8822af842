import { observerOf } from '../kernel/observer';
import type { World } from '../world/world';
import { hopListener } from './hops';
import { type HttpRequest, type HttpResponse, type Responder, responderOf } from './http';
import { type Arrival, connect } from './reach';
import { resolveHost } from './resolve';
import { listenerAt } from './sockets';
import { hostHeader, type Target } from './url';

/** The method, headers and body of an HTTP client's request. */
export type Message = Pick<HttpRequest, 'method' | 'headers' | 'body'>;

export const WGET: Message = { method: 'GET', headers: { 'User-Agent': 'Wget/1.21.1' }, body: '' };

/** The socket that accepts a connection, at the address and port on which it arrives. */
export function listenerOf(world: World, way: Arrival, { address, port }: Pick<HttpRequest, 'address' | 'port'>) {
  const machine = world.machines[way.machine];
  return machine && listenerAt(machine, address, port, 'tcp');
}

/**
 * Returns the server that accepts a connection to the address `called`, and the HTTP request as that server sees it.
 */
export function incomingRequest(
  world: World,
  way: Arrival,
  called: string,
  target: Target,
  message: Message,
): { server: Responder | undefined; request: HttpRequest } {
  const { address, port } = way.redirected ?? { address: called, port: target.port };
  const server = responderOf(listenerOf(world, way, { address, port })?.process ?? '');
  const host = message.headers.Host ?? hostHeader(target);
  const tls = server?.isTls ?? false;
  return { server, request: { ...message, host, path: target.path, tls, address, port, client: way.source } };
}

/**
 * Performs an HTTP request without advancing simulated time, for agents and proxies. Returns null if there is no
 * response. A client that is bound to a `loopback` address reaches only its own machine.
 */
export function fetchAtOnce(
  world: World,
  from: string,
  target: Target,
  message = WGET,
  loopback?: string,
): HttpResponse | null {
  const [address] = resolveHost(world, from, target.host);
  if (address === undefined) {
    observerOf(world)?.(`resolve ${target.host}`, 'unknown');
    return null;
  }

  const way = connect(world, from, address, target.port, 'tcp');
  observerOf(world)?.(`connect to ${address} port ${target.port}`, way.kind);
  if (way.kind !== 'connected' || (loopback && way.machine !== from)) return null;

  const source = loopback && !address.includes(':') ? loopback : way.source;
  const { server, request } = incomingRequest(world, { ...way, source }, address, target, message);
  hopListener()?.({ role: 'web', from, machine: way.machine, pid: listenerOf(world, way, request)?.pid ?? 0, address });

  const response = server?.respond?.(world, way.machine, request) ?? null;
  observerOf(world)?.(`fetch ${target.path}`, response ? `HTTP ${response.status}` : 'no answer');
  return response;
}
