import { newEntries } from '../../faults/watchers/watcher';
import type { HistoryEntry } from '../../world/history';
import type { Machine } from '../../world/machine';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import type { Baseline } from './baseline';
import { answers, type Endpoint, hasStorage } from './client';
import type { Killed } from './inject';
import { primitiveId, runsOn, type Service } from './services';

/** An action that succeeds shows that a killed resource is alive again. Some agents revive one by demoting it. */
const REVIVALS = ['resource.started', 'resource.promoted', 'resource.demoted'];

/** Follows one fork: what happens in it, and for how long each service is out. */
export class Observer {
  readonly baseline: Baseline;
  /** Everything recorded since the baseline. */
  readonly entries: HistoryEntry[] = [];
  /** Machines that no client can reach. */
  readonly isolated = new Set<string>();
  /** The services that were out when last seen. */
  down: readonly Service[] = [];
  readonly outageMs = new Map<string, Millis>();
  #killed: readonly Killed[] = [];
  #seen: World;
  /** Whether `down` must be worked out again even if the world looks the same. */
  #isStale = true;

  constructor(baseline: Baseline) {
    this.baseline = baseline;
    this.#seen = baseline.world;
  }

  see(world: World): void {
    const before = this.#seen;
    this.#seen = world;
    for (const { id } of this.down) this.outageMs.set(id, (this.outageMs.get(id) ?? 0) + world.now - before.now);
    for (const entry of newEntries(before, world)) {
      this.entries.push(entry);
      const isOver = ({ machine, resource }: Killed) =>
        entry.machine === machine &&
        (entry.kind === 'power.off' || (REVIVALS.includes(entry.kind) && resourceOf(entry) === resource));
      this.#killed = this.#killed.filter((each) => !isOver(each));
    }
    if (!this.#isStale && looksSame(before, world)) return;
    this.#isStale = false;
    this.down = this.baseline.topology.services.filter(
      (service) => this.holders(world, service).length === 0 || this.silentEndpoint(world, service),
    );
  }

  noteKilled(killed: Killed, world: World): void {
    // An earlier start of the resource must not count as its recovery.
    this.see(world);
    this.#killed = [...this.#killed, killed];
    this.#isStale = true;
  }

  /** The machines on which a service is in working order. */
  holders(world: World, service: Service): Machine[] {
    return this.baseline.topology.nodes.flatMap(({ machine: name }) => {
      const machine = world.machines[name] as Machine;
      const isKilled = this.#killed.some(
        ({ machine, resource }) => machine === name && service.primitives.some(({ id }) => id === resource),
      );
      const works = !isKilled && !this.isolated.has(name) && runsOn(machine, service);
      return works && hasStorage(world, machine, service) ? [machine] : [];
    });
  }

  silentEndpoint(world: World, { id }: Service): Endpoint | undefined {
    return this.baseline.endpoints.find((endpoint) => endpoint.service === id && !answers(world, endpoint));
  }
}

/** The primitive that a history entry is about, without a clone's instance number. */
export const resourceOf = ({ facts }: HistoryEntry): string => primitiveId(String(facts.resource));

const VISIBLE = ['power', 'network', 'mounts', 'volumes', 'devices', 'iscsi', 'lio', 'drbd'] as const;

/** Most instants change only logs and the daemons' own state, which no client sees. */
function looksSame(before: World, after: World): boolean {
  return (
    before.faults === after.faults &&
    Object.values(after.machines).every((now) => {
      const then = before.machines[now.name];
      return (
        then === now ||
        (then?.pacemaker?.executor === now.pacemaker?.executor && VISIBLE.every((key) => then?.[key] === now[key]))
      );
    })
  );
}
