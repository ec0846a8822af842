import { entryOf } from '../../kernel/records';
import { hopOf, trace } from '../../kernel/trace';
import { readFileIfThere } from '../../machine/files';
import { inPrefix, isAddress, parseCidr } from '../../network/addresses';
import { holdsAddress } from '../../network/interfaces';
import { hasMains } from '../../network/rack';
import { connect, filteringMachine, reach } from '../../network/reach';
import { parseHosts, resolveHost } from '../../network/resolve';
import { routeTo } from '../../network/routes';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { flowTo, isOpen, openPort, portClosed } from '../causes/closed-port';
import { addressesOn, bridgeAddresses } from '../facts/network';
import { describeStop } from '../refusals/describe';
import { type Cause, localCause, on } from './cause';
import { nearName, withNearName } from './near-names';

/** Every address that a machine or a hypervisor's bridge has. */
export const allAddresses = (world: World): string[] => [
  ...bridgeAddresses(world),
  ...Object.values(world.machines).flatMap(addressesOn),
];

export const hostNamesOf = (machine: Machine): string[] =>
  parseHosts(readFileIfThere(machine, '/etc/hosts') ?? '').flatMap(({ names }) => names);

/** Why a machine can't reach a host, or a port there: names, addresses, links, the firewall, then the listener. */
export function connectionCauses(
  world: World,
  from: Machine,
  host: string,
  port?: number,
  protocol: 'tcp' | 'udp' = 'tcp',
): Cause[] {
  const [address] = isAddress(host) ? [host] : resolveHost(world, from.name, host);
  if (address === undefined) {
    const text = {
      ko: `${from.name}에서 ${host} 이름이 해석되지 않습니다.`,
      en: `${from.name} can't resolve the name ${host}.`,
    };
    const told = withNearName(text, nearName(host, hostNamesOf(from)));
    return [localCause('unresolved', from, { subject: host, ...told, look: `getent hosts ${host}` })];
  }
  const way = reach(world, from.name, address);
  if (way.kind !== 'connected') return [unreachable(world, from, address)];
  const to = world.machines[way.machine];
  if (port === undefined || !to || connect(world, from.name, address, port, protocol).kind === 'connected') return [];
  const name = `${port}/${protocol}`;
  if (!flowTo(world, from, address, { purpose: host, port, protocol }).every(isOpen)) {
    const commands = { look: 'firewall-cmd --list-all', fix: openPort(name) };
    return [localCause('port-closed', to, { subject: name, ...portClosed(name, to.name), ...commands })];
  }
  const filter = filteringMachine(world, from.name, address, port, protocol, {});
  if (filter !== null) return [packetFilter(filter, name)];
  const other = to.network.sockets.find((each) => each.port === port && each.protocol === protocol);
  const text = {
    ko: `${to.name}의 ${address} 주소 ${name} 포트에서 응답하는 프로그램이 없습니다.${other ? ` ${other.process} 프로세스는 ${other.address} 주소에서 대기합니다.` : ''}`,
    en: `Nothing on ${to.name} answers on port ${name} of ${address}.${other ? ` ${other.process} listens on ${other.address} instead.` : ''}`,
  };
  return [localCause('not-listening', to, { subject: `${address}:${name}`, ...text, look: 'ss -tulnp' })];
}

function packetFilter(machine: string, port: string): Cause {
  const text = {
    ko: `${machine}의 iptables 또는 nftables 규칙이 ${port} 포트의 패킷을 막고 있습니다.`,
    en: `An iptables or nftables rule on ${machine} stops the packets of port ${port}.`,
  };
  const cure = {
    ko: '그 규칙과, 부팅할 때 그 규칙을 추가하는 설정을 지웁니다.',
    en: 'Remove the rule, and whatever adds it at boot.',
  };
  return { kind: 'packet-filter', machine, text, cure, look: on({ name: machine }, 'iptables -S; nft list ruleset') };
}

/** The machine is plugged into the address's network, but has no address of its own there. */
function unconfigured(world: World, from: Machine, address: string): Cause | undefined {
  const nic = from.network.nics.find(({ network }) => {
    const range = parseCidr(entryOf(world.networks, network ?? '')?.address ?? '');
    return range !== null && inPrefix(address, range.address, range.prefix);
  });
  if (!nic?.up || !nic.plugged || nic.port || nic.addresses.some((own) => !own.address.includes(':'))) return undefined;
  const text = {
    ko: `그 네트워크로 가는 ${from.name}의 ${nic.name} 인터페이스에 주소가 없습니다.`,
    en: `The interface ${nic.name} of ${from.name}, which leads to that network, has no address.`,
  };
  const commands = [on(from, `nmcli connection modify ${nic.name} autoconnect yes && nmcli connection up ${nic.name}`)];
  return { kind: 'no-address', machine: from.name, text, commands, look: on(from, 'nmcli device status') };
}

function unreachable(world: World, from: Machine, address: string): Cause {
  const stop = trace(world, from.name, { repeat: () => reach(world, from.name, address).kind === 'connected' })?.stop;
  if (stop && hopOf(stop) === 'network')
    return { kind: 'link-down', subject: stop.subject, machine: stop.machine, ...describeStop(world, from.name, stop) };

  const look = on(from, `ping -c 1 ${address}`);
  const bmc = world.rack?.bmcs.find((each) => each.address === address);
  if (bmc && !hasMains(world, bmc.machine)) {
    const text = {
      ko: `${bmc.machine}의 BMC가 서버와 함께 전원을 잃었습니다.`,
      en: `The BMC of ${bmc.machine} has lost power with its server.`,
    };
    return { kind: 'bmc-unpowered', subject: address, text, look };
  }

  const holder = Object.values(world.machines).find((machine) => holdsAddress(world, machine, address));
  if (!holder) {
    const text = {
      ko: `실행 중인 머신 가운데 ${address} 주소를 가진 것이 없습니다.`,
      en: `No running machine has the address ${address}.`,
    };
    const near = nearName(address, allAddresses(world));
    return { kind: 'no-such-address', subject: address, text: withNearName(text, near), look };
  }
  if (holder.power !== 'running') return machineDown(world, holder);
  const bare = unconfigured(world, from, address);
  if (bare) return bare;
  const farEnd = holder.network.nics.find(({ addresses }) => addresses.some((own) => own.address === address));
  for (const machine of [from, holder]) {
    const nic = machine === holder ? farEnd : routeTo(world, from, address)?.nic;
    if (!nic || (nic.up && nic.plugged)) continue;
    const text = nic.plugged
      ? {
          ko: `${machine.name}의 ${nic.name} 인터페이스가 내려가 있습니다.`,
          en: `The interface ${nic.name} of ${machine.name} is down.`,
        }
      : {
          ko: `${machine.name}의 ${nic.name} 케이블이 빠져 있습니다.`,
          en: `The cable of ${nic.name} on ${machine.name} is unplugged.`,
        };
    return localCause('link-down', machine, { subject: nic.name, ...text, look: `ip link show ${nic.name}` });
  }
  return localCause('link-down', from, {
    subject: address,
    ko: `${from.name}에서 보낸 패킷이 ${holder.name}의 ${address} 주소에 도달하지 못합니다.`,
    en: `Packets from ${from.name} don't reach ${address} on ${holder.name}.`,
    look: look.text,
  });
}

const POWER_STATES = {
  off: { ko: '꺼져 있습니다', en: 'is powered off' },
  booting: { ko: '부팅 중입니다', en: 'is still booting' },
  running: { ko: '실행 중입니다', en: 'is running' },
  stopping: { ko: '종료 중입니다', en: 'is shutting down' },
  paused: { ko: '멈춰 있습니다', en: 'is frozen' },
  crashed: { ko: '커널 패닉 상태입니다', en: 'has crashed' },
};

export function machineDown(world: World, { name, power }: Machine): Cause {
  const host = Object.values(world.machines).find(({ kind }) => kind === 'hypervisor') ?? { name };
  return {
    kind: 'machine-down',
    machine: name,
    text: { ko: `${name} 머신이 ${POWER_STATES[power].ko}.`, en: `${name} ${POWER_STATES[power].en}.` },
    look: on(host, 'virsh list --all'),
    ...(power === 'off' && { fix: on(host, `virsh start ${name}`) }),
  };
}
