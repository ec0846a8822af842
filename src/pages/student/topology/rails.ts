import type { MachineView, PublicView } from '../../../engine/views/view';
import type { Point } from './point';

/** Height of a network rail, height of the row of machine names, and width of the network label. */
export const RAIL = { height: 26, head: 20, label: 64 } as const;

export interface Plug extends Point {
  readonly machine: string;
  readonly nic: string;
  readonly network: string;
  readonly state: 'up' | 'down' | 'unplugged';
  readonly title: string;
}

export interface Rail {
  readonly network: string;
  readonly y: number;
  readonly active: boolean;
  readonly plugs: readonly Plug[];
}

export function railsOf(
  networks: readonly PublicView['networks'][string][],
  machines: readonly MachineView[],
  width: number,
  top: number,
) {
  const space = width - RAIL.label - 24;
  const step = space / Math.max(1, machines.length);
  const xOf = (index: number) => RAIL.label + 12 + step * (index + 0.5);
  const rails = networks.map((network, row): Rail => {
    const y = top + RAIL.head + row * RAIL.height + RAIL.height / 2;
    const plugs = machines.flatMap((machine, index) =>
      machine.nics
        .filter((nic) => nic.network === network.name && !nic.kind)
        .map((nic): Plug => {
          const state = !nic.plugged ? 'unplugged' : nic.up && machine.power === 'running' ? 'up' : 'down';
          const title = [nic.name, ...nic.addresses].join(' ');
          return { machine: machine.name, nic: nic.name, network: network.name, x: xOf(index), y, state, title };
        }),
    );
    return { network: network.name, y, active: network.active, plugs };
  });
  const columns = machines.map((machine, index) => ({ machine: machine.name, x: xOf(index), y: top + 10 }));
  return { rails, columns };
}
