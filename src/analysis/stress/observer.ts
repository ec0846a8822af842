import { newEntries } from '../../faults/watchers/watcher';
import type { HistoryEntry } from '../../world/history';
import type { Millis } from '../../world/time';
import type { World } from '../../world/world';
import { type Observation, observe, type ServiceState } from '../judge/observe';
import type { Service } from '../judge/services';
import { isWell, type LongOutage } from '../recovery/assessment';
import type { Baseline } from './baseline';

/** Follows one fork: what happens in it, and what the judge makes of each instant. */
export class Observer {
  /** Everything recorded since the baseline. */
  readonly entries: HistoryEntry[] = [];
  /** Machines that the test has cut off from everything. */
  readonly isolated = new Set<string>();
  /** Machines that have left the cluster in good order, so that nobody has to fence them. */
  readonly departed = new Set<string>();
  /** Ids of the history entries of the resets that the test itself has caused. */
  readonly resets = new Set<number>();
  /** The most files that each service was missing at any time. */
  readonly lostFiles = new Map<string, number>();
  /** By service: an outage that ended, but too late. */
  readonly lateRecoveries = new Map<string, LongOutage>();
  latest: Observation;

  constructor(readonly baseline: Baseline) {
    this.latest = baseline.observation;
  }

  see(world: World): void {
    const before = this.latest;
    if (before.world === world) return;
    this.entries.push(...newEntries(before.world, world));
    this.latest = observe(world, before);
    for (const { service, lostFiles } of this.latest.services)
      if (lostFiles > (this.lostFiles.get(service.id) ?? 0)) this.lostFiles.set(service.id, lostFiles);
  }

  stateOf({ id }: Pick<Service, 'id'>): ServiceState {
    const isMeant = ({ service }: ServiceState) => service.id === id;
    return this.latest.services.find(isMeant) ?? (this.baseline.observation.services.find(isMeant) as ServiceState);
  }

  /** Whether it works for clients, and all of it runs. */
  isWell(service: Service): boolean {
    return isWell(this.stateOf(service));
  }

  /** How long clients have missed it so far. */
  outageMs(service: Service): Millis {
    const { outages, downSince } = this.stateOf(service);
    const open = downSince === null ? 0 : this.latest.world.now - downSince;
    return outages.reduce((sum, { from, to }) => sum + to - from, open);
  }
}
