import { notSimulated } from '../../../kernel/support';
import { type Attempt, isRefused, traceRefused } from '../../../kernel/trace';
import { isStalled } from '../../../machine/stalled-server';
import { dialHost } from '../../../network/dial';
import type { HttpRequest, HttpResponse } from '../../../network/http';
import { incomingRequest, type Message } from '../../../network/http-client';
import type { Arrival } from '../../../network/reach';
import { type Target, urlOf } from '../../../network/url';
import type { Process } from '../../../shell/process';
import type { Vcenter } from '../../../world/rack';
import type { Millis } from '../../../world/time';
import type { World } from '../../../world/world';
import { outsidePage } from './internet';

declare module '../../../network/http' {
  interface Responder {
    /** Instead of `respond`, for a server that runs programs while its client waits. */
    readonly serve?: (client: Process, machine: string, request: HttpRequest) => Promise<HttpResponse | null>;
  }
}

/** Why a connection brought no response. */
export type Silence = 'not-tls' | 'self-signed' | 'empty' | 'timeout';

/** Only fence agents can use a vCenter. Other clients get as far as its certificate. */
function vcenterPage({ isTrusted }: Vcenter, { scheme }: Target, trusting: boolean): HttpResponse | Silence {
  if (scheme === 'https' && !isTrusted && !trusting) return 'self-signed';

  const body = `quorate: ${notSimulated("vCenter's web service", 'fence_vmware_rest -o list')}\n`;
  const headers = { 'Content-Type': 'text/plain', 'Content-Length': String(body.length) };
  return { status: 501, reason: 'Not Implemented', headers, body };
}

/** One request and its response on an open connection. `trusting`: any certificate will do. `patience`: how long to wait for the response. */
export async function exchange(
  process: Process,
  way: Arrival,
  called: string,
  target: Target,
  { trusting, patience, ...message }: Message & { readonly trusting: boolean; readonly patience?: Millis },
): Promise<HttpResponse | Silence> {
  const { vcenter } = process.world;
  if (vcenter?.address === called) return vcenterPage(vcenter, target, trusting);

  if (!process.world.machines[way.machine]) return outsidePage(target);
  const { server, request } = incomingRequest(process.world, way, called, target, message);
  if (request.tls !== (target.scheme === 'https')) return request.tls ? 'empty' : 'not-tls';
  if (request.tls && !trusting) return 'self-signed';

  const isAwake = (world: World) => !isStalled(world, way, server, request.port) || undefined;
  if (!isAwake(process.world) && !(await process.until(isAwake, patience))) return 'timeout';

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
