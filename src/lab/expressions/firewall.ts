import { unitFacts } from '../../analysis/facts/units';
import { firewallVerdict } from '../../network/firewall';
import { routeTo } from '../../network/routes';
import { loadState } from '../../programs/network/firewall/permanent';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';

/** Whether firewalld accepts TCP connections from an address to a port, both now and after a reboot. */
export function allows(world: World, machine: Machine, source: string, port: number): boolean {
  const nic = routeTo(world, machine, source)?.nic;
  if (!nic) return false;
  const destination = nic.addresses[0]?.address ?? '';
  const packet = { interface: nic.name, source, destination, protocol: 'tcp', port } as const;
  const firewall = unitFacts(machine, 'firewalld').enabled ? loadState(machine) : null;
  const rebooted = { ...machine, network: { ...machine.network, firewall } };
  return [machine, rebooted].every((each) => firewallVerdict(each, packet) === 'accept');
}
