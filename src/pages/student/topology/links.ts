import type { PublicView } from '../../../engine/view';
import type { Fault } from '../../../faults/fault';
import type { BlockedService } from '../../../network/blocks';
import type { FaultView, MachineView } from '../../../views/cluster-view';
import { clusterNetwork } from '../../shared/state/cluster';

/** The connection between two machines, over the networks that their cluster uses. */
export interface Link {
  /** Absent if it runs over several networks. */
  readonly network: string | undefined;
  readonly from: string;
  readonly to: string;
  /** `poor` means delay, packet loss, or that only some of its networks are cut. */
  readonly state: 'up' | 'cut' | 'poor' | 'idle';
  /** The requests that would restore the link. */
  readonly repairs: readonly Fault[];
  /** Between two sites: the links between their machines. `from` and `to` are then the sites' names. */
  readonly parts?: readonly Link[];
}

/** The engine leaves network faults out of the view under these locks, so no link may be called intact. */
export const isNetworkHidden = ({ policy }: PublicView): boolean => !policy.showsFaults;

type Ends = Partial<Record<'network' | 'from' | 'to', string | null>>;

export function affects(fault: Ends, network: string, a: string, b: string): boolean {
  const leads = (from: string, to: string) => (fault.from ?? from) === from && (fault.to ?? to) === to;
  return (fault.network ?? network) === network && (leads(a, b) || leads(b, a));
}

export const isDropping = ({ verdict, flaps, lossPercent, now }: FaultView): boolean =>
  flaps ? now !== 'pass' : verdict === 'drop' && lossPercent === undefined;

const isOn = ({ power, nics }: MachineView, network: string): boolean =>
  power === 'running' && nics.some((nic) => nic.network === network && nic.up && nic.addresses.length > 0);

const isUnplugged = ({ nics }: MachineView, network: string): boolean => {
  const own = nics.filter((nic) => nic.network === network);
  return own.length > 0 && own.every(({ plugged }) => !plugged);
};

/** The traffic that matters between two machines. A server has no part in corosync's. */
function servicesBetween(a: MachineView, b: MachineView): BlockedService[] {
  const roles = [a, b].flatMap(({ site, roles = [] }) => (site === undefined ? roles : []));
  const served = roles.flatMap((role) => (role === 'qnetd' ? 'qnetd' : role === 'target' ? 'iscsi' : []));
  return served.length > 0 ? served : ['corosync'];
}

function stateOn(view: PublicView, network: string, a: MachineView, b: MachineView): Link['state'] {
  const faults = view.faults.filter((fault) => affects(fault, network, a.name, b.name));
  const isFiltered = view.blocks.some(
    (block) =>
      servicesBetween(a, b).some((service) => block.services.includes(service)) &&
      affects(block, network, a.name, b.name),
  );
  if (isFiltered || faults.some(isDropping)) return 'cut';
  if (faults.length > 0) return 'poor';
  return [a, b].every((machine) => isOn(machine, network) && !isUnplugged(machine, network)) ? 'up' : 'idle';
}

/** The networks that a cluster's corosync uses. */
export function ringsOf(view: PublicView, site: string | undefined): string[] {
  const members = Object.values(view.machines).filter((each) => site !== undefined && each.site === site);
  return [...new Set(members.flatMap((machine) => machine.rings ?? []))];
}

export function linkBetween(view: PublicView, a: MachineView, b: MachineView, onlyOn?: string): Link {
  const rings = onlyOn === undefined ? ringsOf(view, a.site ?? b.site) : [onlyOn];
  const networks = rings.length > 0 ? rings : [clusterNetwork(view) ?? ''];
  const states = new Set(networks.map((network) => stateOn(view, network, a, b)));
  const [only = 'idle'] = states;
  return {
    network: networks.length === 1 ? networks[0] : undefined,
    from: a.name,
    to: b.name,
    state: states.size === 1 ? only : states.has('up') || states.has('poor') ? 'poor' : 'cut',
    repairs: view.repairs.filter(
      (repair) => repair.kind === 'link' && networks.some((network) => affects(repair, network, a.name, b.name)),
    ),
  };
}

/** Whether the cable at either end of a link is pulled. */
export const isPulled = ({ network }: Link, a: MachineView, b: MachineView): boolean =>
  [...a.nics, ...b.nics].some((nic) => nic.network === network && !nic.plugged);

/** Those of `others` that a machine is cut off from. */
export const cutOffFrom = (view: PublicView, machine: MachineView, others: readonly MachineView[]): string[] =>
  view.faults.length + view.blocks.length === 0
    ? []
    : others.flatMap((other) =>
        other !== machine && linkBetween(view, machine, other).state === 'cut' ? other.name : [],
      );
