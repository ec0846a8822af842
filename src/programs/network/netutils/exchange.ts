import { type Attempt, isRefused, traceRefused } from '../../../kernel/trace';
import { dialHost } from '../../../network/dial';
import type { HttpRequest, HttpResponse } from '../../../network/http';
import { incomingRequest, type Message } from '../../../network/http-client';
import type { Arrival } from '../../../network/reach';
import { type Target, urlOf } from '../../../network/url';
import type { Process } from '../../../shell/process';
import { outsidePage } from './internet';

declare module '../../../network/http' {
  interface Responder {
    /** Instead of `respond`, for a server that runs programs while its client waits. */
    readonly serve?: (client: Process, machine: string, request: HttpRequest) => Promise<HttpResponse | null>;
  }
}

/** Why a connection brought no response. */
export type Silence = 'not-tls' | 'self-signed' | 'empty';

/** One request and its response on an open connection. `trusting`: any certificate will do. */
export async function exchange(
  process: Process,
  way: Arrival,
  called: string,
  target: Target,
  { trusting, ...message }: Message & { readonly trusting: boolean },
): Promise<HttpResponse | Silence> {
  if (!process.world.machines[way.machine]) return outsidePage(target);
  const { server, request } = incomingRequest(process.world, way, called, target, message);
  if (request.tls !== (target.scheme === 'https')) return request.tls ? 'empty' : 'not-tls';
  if (request.tls && !trusting) return 'self-signed';
  const response = server?.serve
    ? await server.serve(process, way.machine, request)
    : process.transact((world) => server?.respond?.(world, way.machine, request));
  return response ?? 'empty';
}

export const httpAttempt = (target: Target, message: Message): Attempt => ({
  kind: 'http',
  target: urlOf(target),
  repeat(copy) {
    const way = dialHost(copy, target.host, target.port);
    if (!way) return false;

    const { server, request } = incomingRequest(copy.world, way, way.address, target, message);
    if (request.tls !== (target.scheme === 'https')) return false;

    const response = copy.transact((world) => server?.respond?.(world, way.machine, request));
    if (!response) return false;
    if (response.status < 400) return true;
    return (
      !isRefused() && traceRefused('page.status', way.machine, urlOf(target), `${response.status} ${response.reason}`)
    );
  },
});

/** Where a response sends its client on to. */
export const locationOf = ({ status, headers }: HttpResponse): string | undefined =>
  status >= 300 && status < 400 ? headers.Location : undefined;
