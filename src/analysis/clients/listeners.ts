/** Where the clients of a service open their sessions. */

import { entryOf } from '../../kernel/records';
import type { Target } from '../../network/clients';
import { guestAt } from '../../network/guests';
import { connect } from '../../network/reach';
import type { Machine } from '../../world/machine';
import type { ListeningSocket } from '../../world/network';
import { socketsOf } from '../judge/listeners';
import type { Observation } from '../judge/observe';
import type { Service } from '../judge/services';

type Listener = Pick<Target, 'server' | 'socket' | 'address'>;

const onePerPort = (sockets: readonly ListeningSocket[]) => [
  ...new Map(sockets.map((each) => [each.port, each])).values(),
];

const answersOf = ({ addresses }: Observation, { id }: Service) =>
  addresses.flatMap(({ answers }) => answers).filter(({ service }) => service === id);

export const listenersOf = (observation: Observation, service: Service, holder: Machine): Listener[] => [
  ...listenersOnNode(observation, service, holder),
  ...listenersInGuests(observation, service, holder),
];

const listenersInGuests = (observation: Observation, service: Service, holder: Machine): Listener[] =>
  answersOf(observation, service).flatMap(({ address, port }) => {
    const socket = guestAt(holder, address)?.sockets.find((each) => each.port === port);
    return socket ? { server: holder, socket, address } : [];
  });

function listenersOnNode(observation: Observation, service: Service, holder: Machine): Listener[] {
  return onePerPort(socketsOf(holder, service)).flatMap((socket): Listener[] => {
    const answers = answersOf(observation, service).filter(({ port }) => port === socket.port);
    // Without an address, nothing says that the instances of a clone are meant to have the same data.
    if (answers.length === 0) return service.kind === 'clone' ? [] : [{ server: holder, socket }];

    return answers.map(({ address, machine }) => ({
      server: entryOf(observation.world.machines, machine ?? '') ?? holder,
      socket,
      address,
    }));
  });
}

/** keepalived doesn't say what its address is for, so every server that can be reached there counts. */
export function listenersBehindRouter(observation: Observation, service: Service, holder: Machine): Listener[] {
  const sockets = onePerPort(holder.network.sockets.filter(({ protocol }) => protocol === 'tcp'));
  return answersOf(observation, service).flatMap(({ client, address }) =>
    sockets
      .filter(({ port }) => connect(observation.world, client, address, port, 'tcp').kind === 'connected')
      .map((socket) => ({ server: holder, socket, address })),
  );
}
