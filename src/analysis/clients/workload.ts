/** The clients that use a cluster's services during one scenario. */

import { entryOf } from '../../kernel/records';
import { errorText } from '../../machine/files';
import { type ClientSession, clientFor, type Untried, type WorldCopy } from '../../network/clients';
import { fileSession, mountAt } from '../../servers/clients/files';
import type { Translated } from '../../text/translated';
import type { Machine } from '../../world/machine';
import type { Millis } from '../../world/time';
import { serversIn } from '../judge/clusters';
import { clientsFor, machinesWith } from '../judge/endpoints';
import type { Observation } from '../judge/observe';
import { storageAt } from '../judge/request';
import { directoriesOf, type Service } from '../judge/services';
import { isBareRouter } from '../judge/virtual-routers';
import { checkHistory, type Operation } from './history';
import { listenersBehindRouter, listenersOf } from './listeners';
import { ownSessions, type Session } from './own-clients';
import { SharedCopy } from './shared-copy';

interface Client {
  readonly service: string;
  readonly address?: string;
  readonly session: Session;
  readonly history: Operation[];
  /** When it stops waiting for its server. */
  givesUpAt?: Millis;
}

export interface ClientOptions {
  /** The clients write only to the nodes' disks, and hold no SQL, NFS or iSCSI sessions. */
  readonly disksOnly?: boolean;
}

export type ClientSymptom =
  /** Files or rows that were confirmed are missing. `directory` is where the server keeps them. The first was written `afterMs` into the scenario. */
  | {
      readonly kind: 'lost-writes';
      readonly service: string;
      readonly directory?: string;
      readonly lost: number;
      readonly written: number;
      readonly afterMs?: Millis;
    }
  /** A client that was using the service gets an `error` instead of a delay, or can no longer write. */
  | { readonly kind: 'session-broken'; readonly service: string; readonly directory: string; readonly error: string };

const holdersOf = ({ services }: Observation, id: string) =>
  services.find(({ service }) => service.id === id)?.holders ?? [];

/** A write's key begins with its time. */
const timeOf = (key: string): Millis => Number.parseFloat(key);

export class Workload {
  readonly #copy: WorldCopy;
  #shared: SharedCopy;
  readonly #clients: Client[] = [];
  readonly #untried: Translated[] = [];
  readonly #obstacles = new Map<string, Translated>();

  constructor(
    copy: WorldCopy,
    observation: Observation,
    services: readonly Service[],
    { disksOnly }: ClientOptions = {},
  ) {
    this.#copy = copy;
    this.#shared = new SharedCopy(copy);

    const running = services.flatMap((service) => {
      const holder = entryOf(copy.world.machines, holdersOf(observation, service.id)[0] ?? '');
      return holder ? { service, holder } : [];
    });
    // Files come first, or their sync would save what a server has confirmed too early.
    for (const { service, holder } of running)
      for (const directory of directoriesOf(service))
        if (!disksOnly || mountAt(holder, directory)?.volume.disk)
          this.#add(service, fileSession(this.#shared, directory));
    if (!disksOnly) for (const { service, holder } of running) this.#connect(observation, service, holder);
  }

  #connect(observation: Observation, service: Service, holder: Machine): void {
    const { world } = observation;
    const nodes = new Set(serversIn(world).map(({ name }) => name));
    const services = observation.services.map((state) => state.service);
    const listeners = isBareRouter(service) ? listenersBehindRouter : listenersOf;

    for (const { server, socket, address } of listeners(observation, service, holder)) {
      const client = clientFor(socket);
      if (!client?.open) continue;
      const clients = address ? clientsFor(world, address, nodes) : [];
      const target = { server, socket, address, clients, ...storageAt(address ?? '', services) };
      for (const session of client.open(this.#shared, target)) this.#add(service, session, address);
    }

    const addresses = new Set(listeners(observation, service, holder).flatMap(({ address }) => address ?? []));
    const outsiders = Object.values(world.machines).filter(
      ({ name, power }) => power === 'running' && !nodes.has(name),
    );
    for (const address of addresses)
      for (const session of outsiders.flatMap((machine) => ownSessions(this.#shared, machine, address)))
        this.#clients.push({ service: service.id, address, session, history: [] });
  }

  #add({ id }: Service, session: ClientSession | Untried, address?: string): void {
    if (session.untried) this.#untried.push(session.untried);
    if ('write' in session) this.#clients.push({ service: id, address, session, history: [] });
    else this.#obstacles.set(id, session.untried);
  }

  uses(service: string): boolean {
    return this.#clients.some((client) => client.service === service);
  }

  /** Why a client could not begin to use one of a service's servers. */
  obstacleTo(service: string): Translated | undefined {
    return this.#obstacles.get(service);
  }

  /** Whether there is nothing to write to. */
  get isIdle(): boolean {
    return this.#clients.length === 0;
  }

  /** Whether a service has taken a write of some client. */
  hasWritten(service: string): boolean {
    const operations = this.#clients.flatMap((client) => (client.service === service ? client.history : []));
    return operations.some((operation) => operation.kind === 'write' && operation.outcome !== 'refused');
  }

  /** Whether an address has clients, and all of them found its storage read-only. */
  isReadOnlyAt(address: string): boolean {
    const firsts = this.#clients.flatMap((client) => (client.address === address ? client.history.slice(0, 1) : []));
    return (
      firsts.length > 0 &&
      firsts.every((first) => first.kind === 'write' && first.outcome === 'refused' && first.error === errorText.EROFS)
    );
  }

  /** The same sessions in another copy of the world, with histories of their own from here on. */
  fork(copy: WorldCopy, observation: Observation): Workload {
    const fork = new Workload(copy, observation, []);
    fork.#shared = this.#shared;
    fork.#untried.push(...this.#untried);
    for (const [service, obstacle] of this.#obstacles) fork.#obstacles.set(service, obstacle);
    fork.#clients.push(...this.#clients.map((client) => ({ ...client, history: [...client.history] })));
    return fork;
  }

  /** Each client writes once, and reads back all that it has written. */
  use(observation: Observation): void {
    const { world } = observation;
    this.#shared.target = this.#copy;
    this.#takeConfirmations();
    for (const { service, address, session, history } of this.#clients) {
      if (!session.write) continue;
      const servers = holdersOf(observation, service).filter(
        (holder) => !address || machinesWith(world, address).some(({ name }) => name === holder),
      );
      for (const server of servers) {
        const key = `${world.now}-${address ?? server}`;
        history.push({ kind: 'write', key, ...session.write(key, server) });
      }
      const reads = servers.map((server) => session.read?.(server) ?? null).filter((keys) => keys !== null);
      if (reads.length > 0) history.push({ kind: 'read', keys: reads.flat() });
    }
  }

  /** Notes the errors of this instant, as a program that reads in a loop would get them. */
  watch(): void {
    this.#shared.target = this.#copy;
    this.#takeConfirmations();
    const { now } = this.#copy.world;
    for (const client of this.#clients) {
      const { session, history, givesUpAt = Number.POSITIVE_INFINITY } = client;
      const patience = session.patience?.();
      client.givesUpAt = patience === undefined ? undefined : Math.min(givesUpAt, now + patience);
      const error = now >= givesUpAt ? errorText.EIO : session.error?.();
      if (error && history.at(-1)?.kind !== 'error') history.push({ kind: 'error', error });
    }
  }

  /** A late confirmation binds only the reads that follow it. */
  #takeConfirmations(): void {
    for (const { history } of this.#clients)
      for (const [at, operation] of history.entries()) {
        if (operation.kind !== 'write' || operation.outcome !== 'unknown' || !operation.isConfirmed?.()) continue;
        history[at] = { kind: 'write', key: operation.key, outcome: 'unknown' };
        history.push({ kind: 'write', key: operation.key, outcome: 'confirmed' });
      }
  }

  /** `mayInterrupt`: errors count only if they last. `since`: when the scenario began. */
  symptomsOf(
    service: string,
    { isUp, mayInterrupt, since }: { isUp: boolean; mayInterrupt: boolean; since?: Millis },
  ): ClientSymptom[] {
    this.#shared.target = this.#copy;
    const clients = this.#clients.filter((client) => client.service === service);
    return clients.flatMap(({ session, history }): ClientSymptom[] => {
      const { directory } = session;
      const { confirmed, lost, firstLost, interruption, refusal } = checkHistory(history);
      if (firstLost !== undefined) {
        const when = since !== undefined && { afterMs: timeOf(firstLost) - since };
        return [{ kind: 'lost-writes', service, directory, lost, written: confirmed, ...when }];
      }
      const error = (mayInterrupt ? session.error?.() : interruption) ?? refusal;
      return isUp && error ? [{ kind: 'session-broken', service, directory, error }] : [];
    });
  }

  /** What the clients could not do when they began. */
  get untried(): Translated[] {
    const unwritten = this.#clients.flatMap(({ address, session, history: [first] }) => {
      if (first?.kind !== 'write' || first.outcome === 'confirmed') return [];
      const place = address ? `${address}:${session.directory}` : session.directory;
      const why = first.outcome === 'refused' ? ` (${first.error})` : '';
      return {
        ko: `${place}에는 쓰기를 시험하지 못했습니다${why}.`,
        en: `Writes to ${place} could not be tried${why}.`,
      };
    });
    return [...this.#untried, ...unwritten];
  }
}
