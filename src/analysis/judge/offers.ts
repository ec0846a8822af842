/**
 * What a service offered before a takeover, it must offer afterwards: each page, to each client. `observe` sends one request
 * at every instant, and these are sent once the cluster is at rest.
 */
import { weakMemoizeBy } from '../../kernel/memoize';
import { entryOf } from '../../kernel/records';
import { clientFor } from '../../network/clients';
import { reach } from '../../network/reach';
import { listenerAt } from '../../network/sockets';
import type { World } from '../../world/world';
import { serversIn } from './clusters';
import { clientsFor } from './endpoints';
import type { Observation } from './observe';
import { type Answer, ask } from './request';

const answersOf = ({ addresses }: Observation, service: string): Answer[] =>
  addresses.flatMap(({ answers }) => answers).filter((each) => each.service === service && !each.problem);

const servicesOf = ({ services }: Observation) => services.map(({ service }) => service);

function pagesAt(world: World, { machine, address, port }: Answer): readonly string[] {
  const server = entryOf(world.machines, machine ?? '');
  const socket = server && port !== null && listenerAt(server, address, port, 'tcp');
  return (socket && clientFor(socket)?.probe?.pages?.({ server, socket })) || [];
}

/** The right answers that the machines outside the cluster get. */
const offersOf = weakMemoizeBy(
  (observation: Observation, service: string): Answer[] => {
    const { world } = observation;
    const nodes = new Set(serversIn(world).map(({ name }) => name));

    const offers = answersOf(observation, service).flatMap((answer) => {
      const pages = pagesAt(world, answer).map((path) => ({ path, status: 200, text: '' }));
      return clientsFor(world, answer.address, nodes).flatMap((client) =>
        [answer.expected, ...pages].map((expected) =>
          ask(world, { ...answer, client }, servicesOf(observation), { ...answer, expected, seen: undefined }),
        ),
      );
    });

    // Whatever a page says now is what it has to say later.
    return offers
      .filter(({ problem }) => !problem || problem.kind === 'other-content')
      .map((offer) => ({ ...offer, expected: offer.seen?.content, seen: undefined }));
  },
  (service) => service,
);

/** Changes when another node serves, or the same one after a reboot. */
const serversOf = (observation: Observation, service: string): string =>
  answersOf(observation, service)
    .map(({ machine }) => `${machine} ${entryOf(observation.world.machines, machine ?? '')?.boot}`)
    .join();

function isCutOff(world: World, { client, address }: Answer, server: string): boolean {
  const way = reach(world, client, address);
  if (way.kind === 'connected') return way.machine !== server;

  const ends = [client, server].flatMap((name) => entryOf(world.machines, name) ?? []);
  return (
    world.faults.length > 0 ||
    ends.some(({ power, network }) => power !== 'running' || network.nics.some(({ plugged }) => !plugged))
  );
}

/** The first answer that was right before a takeover, and no longer is. A client that a fault has cut off isn't asked. */
export function lostOffer(before: Observation, after: Observation, service: string): Answer | undefined {
  if (serversOf(before, service) === serversOf(after, service)) return undefined;

  const { world } = after;
  for (const offer of offersOf(before, service)) {
    const server = answersOf(after, service).find(({ address }) => address === offer.address)?.machine;
    if (!server || isCutOff(world, offer, server)) continue;

    const answer = ask(world, offer, servicesOf(after), offer);
    if (answer.problem) return { ...answer, machine: server };
  }
  return undefined;
}

/** A machine outside the cluster that gets none of the answers that the judge's own client gets. */
export function refusedClient(observation: Observation, service: string): string | undefined {
  const { world } = observation;
  const answers = answersOf(observation, service).filter(({ port }) => port !== null);
  const [first] = answers;
  if (!first) return undefined;

  const isRefused = (answer: Answer) => {
    const { problem } = ask(world, answer, servicesOf(observation), answer);
    return problem !== null && problem.kind !== 'other-content' && !isCutOff(world, answer, answer.machine ?? '');
  };
  const nodes = new Set(serversIn(world).map(({ name }) => name));

  return clientsFor(world, first.address, nodes).find((client) =>
    answers.every((answer) => client !== answer.client && isRefused({ ...answer, client })),
  );
}
