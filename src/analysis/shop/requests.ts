/** The two requests of a customer: to place an order, and to ask for the list. */
import { isStalled } from '../../machine/stalled-server';
import { writingAs } from '../../machine/unsynced';
import type { WorldCopy } from '../../network/clients';
import { type Hop, recordingHops } from '../../network/hops';
import { incomingRequest, listenerOf, type Message } from '../../network/http-client';
import { parseUrl, type Target } from '../../network/url';
import type { OrderFailure, Shop } from '../../world/shop';
import type { Entrance } from './entrances';
import { namesIn } from './order-names';

/** Stands for them where a machine's name is expected. */
export const CUSTOMERS = 'customers';

/** A real server sends it only after a minute, when the customer has long given up. */
const GATEWAY_TIMEOUT = 504;

const GET: Message = { method: 'GET', headers: { 'User-Agent': 'customer' }, body: '' };
const FORM_HEADERS = { ...GET.headers, 'Content-Type': 'application/x-www-form-urlencoded' };

export interface Answer {
  /** The servers that the request passed through. */
  readonly hops: readonly Hop[];
  /** The orders that the page names. */
  readonly names: readonly string[];
  readonly failure?: OrderFailure;
}

/** The lab's schema admits only valid URLs. */
export const targetOf = (url: string) => parseUrl(url) as Target;

function send(copy: WorldCopy, { holder, way }: Entrance, target: Target, message: Message): Answer {
  const hops: Hop[] = [];
  const failed = (failure: OrderFailure): Answer => ({ hops, names: [], failure: { ...failure, machine: holder } });
  if (way.kind !== 'connected') return failed({ kind: way.kind });

  const { server, request } = incomingRequest(copy.world, way, target.host, target, message);
  const socket = listenerOf(copy.world, way, request);
  const respond = server?.respond;
  if (!socket || !respond || isStalled(copy.world, way, server, request.port)) return failed({ kind: 'no-answer' });

  hops.push({
    role: 'web',
    from: holder ?? way.machine,
    machine: way.machine,
    pid: socket.pid,
    address: request.address,
  });

  // What a page writes without syncing it is still in the page cache when the power fails.
  const writer = { now: copy.world.now, isCached: true, isSession: false, clusterChanges: [] };
  const response = copy.transact((world) =>
    recordingHops(hops, () => writingAs(writer, () => respond(world, way.machine, request))),
  );

  if (!response || response.status === GATEWAY_TIMEOUT) return failed({ kind: 'no-answer' });
  if (response.status < 200 || response.status >= 300) return failed({ kind: 'http-error', status: response.status });
  return { hops, names: namesIn(response.body) };
}

/** Only a successful answer that names the order confirms it. */
export function sendOrder(copy: WorldCopy, entrance: Entrance, { order, form }: Shop, name: string): Answer {
  const filled = (text: string) => text.replaceAll('ORDER', name);
  const message = form === undefined ? GET : { method: 'POST', headers: FORM_HEADERS, body: filled(form) };

  const answer = send(copy, entrance, targetOf(filled(order)), message);
  if (answer.failure || answer.names.includes(name)) return answer;
  return { ...answer, failure: { kind: 'not-confirmed', machine: entrance.holder } };
}

export const fetchList = (copy: WorldCopy, entrance: Entrance, { list }: Shop): Answer =>
  send(copy, entrance, targetOf(list), GET);
