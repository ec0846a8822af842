import { hashText } from '../../network/addresses';
import type { HttpRequest, HttpResponse } from '../../network/http';
import { fetchAtOnce } from '../../network/http-client';
import type { World } from '../../world/world';
import type { Endpoint } from './server';

export interface Member extends Endpoint {
  weight: number;
  backup: boolean;
}

/** The members in the order in which a request tries them: by turn or by client address, and backups last. */
export function inOrder<M extends Member>(members: readonly M[], turn: number | { client: string }): M[] {
  const active = members.filter(({ backup, weight }) => !backup && weight > 0);
  const rounds = Math.max(0, ...active.map(({ weight }) => weight));
  const slots = Array.from({ length: rounds }, (_, round) => active.filter(({ weight }) => weight > round)).flat();
  const at = (typeof turn === 'number' ? turn : hashText(turn.client)) % Math.max(1, slots.length);
  return [...new Set([...slots.slice(at), ...slots.slice(0, at)]), ...members.filter(({ backup }) => backup)];
}

/** A proxy that points at itself would otherwise never return. */
const MAX_HOPS = 4;
const HOPS = 'X-Proxy-Hops';

/** Sends a request on. Null: no answer. */
export function forward(
  world: World,
  from: string,
  { address, port }: Endpoint,
  request: HttpRequest,
): HttpResponse | null {
  const hops = (Number(request.headers[HOPS]) || 0) + 1;
  if (hops > MAX_HOPS) return null;
  const headers = { ...request.headers, Host: request.host, [HOPS]: String(hops) };
  return fetchAtOnce(world, from, { scheme: 'http', host: address, port, path: request.path }, { ...request, headers });
}
