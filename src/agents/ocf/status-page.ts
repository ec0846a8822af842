/** How the agents of web servers fetch a status page. */
import { isListenerSuspended } from '../../machine/process-records';
import type { HttpResponse } from '../../network/http';
import { fetchAtOnce, WGET } from '../../network/http-client';
import { resolveHost } from '../../network/resolve';
import type { Target } from '../../network/url';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

export type HttpClient = 'wget' | 'curl';

/** The request comes from 127.0.0.1, whichever of the node's addresses the URL names. */
export function fetchStatusPage(world: World, machine: Machine, target: Target): HttpResponse | null {
  return fetchAtOnce(world, machine.name, target, WGET, '127.0.0.1');
}

/** curl is tied to the loopback interface, where no answer from another address arrives. */
function isBeyondCurl(world: World, machine: Machine, url: string): boolean {
  const host = /^(?:https?:\/\/)?([^/:[]+)/.exec(url)?.[1];
  if (host === undefined) return false;

  const [address = '::1'] = resolveHost(world, machine.name, host);
  return !address.startsWith('127.') && !address.includes(':');
}

/** The kernel still accepts connections for a frozen server, so the client that fetches its status page waits. */
export function statusPageHangs(world: World, machine: Machine, url: string, client: HttpClient): boolean {
  if (client === 'curl' && isBeyondCurl(world, machine, url)) return true;
  return isListenerSuspended(machine, Number(/:(\d+)/.exec(url)?.[1] ?? 80));
}
