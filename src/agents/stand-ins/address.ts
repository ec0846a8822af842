/** A stand-in for a virtual IP puts the address on the interface of its network, whatever `nic` says. */
import { inPrefix, isIpv4 } from '../../network/addresses';
import { addAddress, removeAddress } from '../../network/links';
import type { AgentCall } from '../../pacemaker/executor/agent';

export const isAddressAgent = (type: string): boolean => /^IPaddr2?$/.test(type);

function placeOf({ machine, resource, parameters: { ip = '' } }: AgentCall) {
  if (!isAddressAgent(resource.type) || !isIpv4(ip)) return undefined;
  for (const { name, addresses } of machine.network.nics) {
    const own = addresses.find(({ address, prefix }) => address !== ip && inPrefix(ip, address, prefix));
    if (own && name !== 'lo')
      return { nic: name, ip, prefix: own.prefix, isHeld: addresses.some(({ address }) => address === ip) };
  }
  return undefined;
}

export function holdAddress(call: AgentCall): void {
  const place = placeOf(call);
  if (place) addAddress(call.world, call.machine.name, place.nic, place.ip, place.prefix, { origin: 'manual' });
}

export function releaseAddress(call: AgentCall): void {
  const place = placeOf(call);
  if (place) removeAddress(call.world, call.machine.name, place.nic, place.ip);
}

/** The instances of a clone share their address, so its absence tells nothing of one of them. */
export const hasLostAddress = (call: AgentCall): boolean =>
  call.parameters.CRM_meta_clone_max === undefined && placeOf(call)?.isHeld === false;
