/** Where a service ran, and what its clients saw of it. */
import type { HistoryEntry } from '../../../world/history';
import type { Millis } from '../../../world/time';
import { isDown } from '../../fencings';
import type { Account, Stretch } from '../account-view';
import { merged } from '../span';
import type { Bar, MachineBar } from './lane-view';
import { layered } from './layers';

/** The primitive whose place is that of the service. */
export interface Served {
  readonly primitive: string;
  /** It serves only where it is promoted. */
  readonly isPromotable: boolean;
}

/** `machineOf` gives the machine of a node name. */
export function servingBars(
  { primitive, isPromotable }: Served,
  history: readonly HistoryEntry[],
  end: Millis,
  machineOf: (node: string) => string,
): MachineBar[] {
  const starts = isPromotable ? ['resource.promoted'] : ['resource.started', 'resource.migrated'];
  const since = new Map<string, Millis>();
  const bars: MachineBar[] = [];

  const close = (machine: string, to: Millis) => {
    const from = since.get(machine);
    if (from !== undefined) bars.push({ machine, kind: 'serving', from, to });
    since.delete(machine);
  };

  for (const entry of history) {
    const { kind, time, facts } = entry;
    if (isDown(entry)) close(entry.machine ?? '', time);
    if (facts.resource?.replace(/:\d+$/, '') !== primitive || facts.node === undefined) continue;

    const machine = machineOf(facts.node);
    if (kind === 'resource.migrated') for (const source of [...since.keys()]) close(source, time);
    if (kind === 'resource.stopped' || kind === 'resource.demoted') close(machine, time);
    if (starts.includes(kind) && !since.has(machine)) since.set(machine, time);
  }

  for (const machine of [...since.keys()]) close(machine, end);
  return bars;
}

/** The service's lane: its harms and outages, and otherwise the machine that served it. `stops` are further outages. */
export function serviceBars(
  accounts: readonly Account[],
  serving: readonly MachineBar[],
  end: Millis,
  stops: readonly Stretch[] = [],
): Bar[] {
  const upToEnd = ({ from, to }: Stretch) => ({ from, to: to ?? end, isOpen: to === null });
  const harms = accounts.flatMap((account) => account.harms);
  const outages = merged([...accounts.flatMap((account) => account.outages ?? []), ...stops]);

  return layered([
    ...harms.map((harm): Bar => ({ kind: 'harm', subject: harm.kind, ...upToEnd(harm) })),
    ...outages.map((outage): Bar => ({ kind: 'down', ...upToEnd(outage) })),
    ...serving.map(({ machine, ...bar }) => ({ ...bar, subject: machine })),
  ]);
}
