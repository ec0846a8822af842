/** One request of a client, and whether the answer is right. It leaves no trace in the world. */
import { type Content, clientFor, type Target } from '../../network/clients';
import { connect, ping } from '../../network/reach';
import { listenerAt } from '../../network/sockets';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import type { Problem } from './problem';
import { addressesOf, directoriesOf, type Service } from './services';

/** Where a client finds a service. */
export interface Endpoint {
  readonly service: string;
  /** The machine that the client runs on. */
  readonly client: string;
  readonly address: string;
  /** Null if the client can only ping. */
  readonly port: number | null;
}

export interface Answer extends Endpoint {
  /** The machine that accepted the connection. */
  readonly machine: string | null;
  readonly problem: Problem | null;
  /** What a right answer looks like. Absent until there has been one. */
  readonly expected?: Content;
  /** The latest content, and what it came from. */
  readonly seen?: { readonly content: Content; readonly machine: string; readonly mounts: Machine['mounts'] };
}

/** `before` is the previous answer of the same endpoint. `services` tell where a web server's pages may lie. */
export function ask(world: World, endpoint: Endpoint, services: readonly Service[], before?: Answer): Answer {
  const { service, client, address, port } = endpoint;
  const known = { service, client, address, port, expected: before?.expected, seen: before?.seen };
  const silence = (how: Extract<Problem, { kind: 'no-answer' }>['how'], machine: string | null = null): Answer => ({
    ...known,
    machine,
    problem: { kind: 'no-answer', address, port, how },
  });
  const way = port === null ? ping(world, client, address) : connect(world, client, address, port, 'tcp');
  if (way.kind !== 'connected') return silence(way.kind);
  const machine = world.machines[way.machine];
  if (!machine) return silence('timeout');
  const arrival = way.redirected ?? { address, port };
  const socket = arrival.port === null ? undefined : listenerAt(machine, arrival.address, arrival.port, 'tcp');
  if (socket && machine.processes[socket.pid]?.state === 'T') return silence('silent', machine.name);
  const probe = socket && clientFor(socket)?.probe;
  if (!socket || !probe || port === null) return { ...known, machine: machine.name, problem: null };
  const target = { server: machine, socket, address: arrival.address, clients: [client] };
  const content = probe.request(world, { ...target, ...storageAt(address, services) }, way.source, known.expected);
  if (typeof content === 'string') return silence(content, machine.name);

  const seen = { content, machine: machine.name, mounts: machine.mounts };
  // Whoever changes a page where it is being served means that change.
  const isEdit =
    before?.seen?.machine === machine.name &&
    before.seen.mounts === machine.mounts &&
    before.seen.content.text !== content.text &&
    content.status < 400;
  const expected = isEdit ? content : known.expected;
  const wrong = probe.check(content, expected, address, port);
  const problem = wrong && { ...wrong, machine: machine.name };
  return { ...known, machine: machine.name, problem, seen, expected: problem ? expected : content };
}

/** Where the cluster keeps data, and which of it is not meant for the clients of an address. */
export function storageAt(
  address: string,
  services: readonly Service[],
): Pick<Target, 'directories' | 'foreign' | 'foreignTargets'> {
  const others = services.filter((each) => addressesOf(each).length > 0 && !addressesOf(each).includes(address));
  return {
    directories: services.flatMap(directoriesOf),
    foreign: others.flatMap(directoriesOf),
    foreignTargets: others.flatMap(({ primitives }) => primitives.flatMap(({ parameters }) => parameters.iqn ?? [])),
  };
}
