/** Finds the services that no client can use through their protocol. An open port doesn't show that they work. */
import { VIRTUAL_DOMAIN } from '../../agents/facts/virtual-domain';
import { weakMemoize } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { clientFor } from '../../network/clients';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { Primitive } from '../facts/primitives';
import { defaultPort, isSocketOf } from '../judge/listeners';
import { isBareRouter } from '../judge/virtual-routers';
import { type Baseline, forkOf } from '../stress/baseline';
import { Workload } from './workload';

export interface UnjudgedService {
  readonly service: string;
  readonly reason: Translated;
}

export const unjudgedServices = weakMemoize((baseline: Baseline): readonly UnjudgedService[] => {
  const { world, observation } = baseline;
  // A rehearsal has stand-ins for its servers, and its notes say so.
  if (world.rehearsal) return [];

  const running = observation.services.filter(({ service, isUp }) => isUp && !service.isDisabled);
  const services = running.map(({ service }) => service);
  const workload = new Workload(forkOf(world).runtime, observation, services);

  return running.flatMap(({ service, holders }) => {
    const holder = entryOf(world.machines, holders[0] ?? '');
    const unused = holder && service.primitives.find((primitive) => lacksClient(baseline, holder, primitive));
    const isOnlyPinged = isBareRouter(service) && !workload.uses(service.id);
    const why = workload.obstacleTo(service.id) ?? (unused ? noClient(unused.id) : isOnlyPinged && ONLY_PINGED);
    return why ? { service: service.id, reason: notJudged(service.id, why) } : [];
  });
});

/** Whether a primitive is a server that gets no request. */
function lacksClient({ endpoints, observation }: Baseline, holder: Machine, { id, type }: Primitive): boolean {
  if (type === VIRTUAL_DOMAIN) {
    const guest = observation.guests.find(({ resource }) => resource === id);
    return !endpoints.some(({ address, port }) => port !== null && guest?.addresses.includes(address));
  }

  const sockets = holder.network.sockets.filter((socket) => isSocketOf(type, socket));
  const clients = sockets.flatMap((socket) => clientFor(socket) ?? []);
  if (sockets.length > 0 && clients.length === 0) return true;

  // A server without an address of its own may be the back end of one that has.
  const hasFrontEnd = endpoints.some(({ port }) => port !== null);
  return defaultPort(type) !== undefined && !hasFrontEnd && !clients.some(({ open }) => open);
}

const ONLY_PINGED: Translated = {
  ko: '이 주소에는 클라이언트가 사용할 수 있는 서버가 없어 ping만 보냈습니다.',
  en: 'No server that a client can use answers at this address, so it was only pinged.',
};

const noClient = (resource: string): Translated => ({
  ko: `${resource} 리소스에 요청을 보낼 수 있는 클라이언트가 없습니다.`,
  en: `The test has no client that can send ${resource} a request.`,
});

const notJudged = (service: string, why: Translated): Translated => ({
  ko: `${service} 서비스는 판정하지 않았습니다. ${why.ko}`,
  en: `${service} is not judged. ${why.en}`,
});
