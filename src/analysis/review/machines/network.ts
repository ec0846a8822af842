/** Rules about firewalls and addresses. */

import { inPrefix, networkOf, parseCidr } from '../../../network/addresses';
import { resolveHost } from '../../../network/resolve';
import { routeTo } from '../../../network/routes';
import type { Translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import { type Flow, isOpen, openPort, portOf } from '../../causes/closed-port';
import { onEach } from '../../diagnosis/cause';
import { addressesOn, bridgeAddresses } from '../../facts/network';
import { portClosed } from '../../refusals/network-messages';
import { idsOf, ofType, parameterOf, valuesOf } from '../cib/configuration';
import { bySubject, listed, type Observation, type Rule } from '../rule';
import { whyLostAtBoot, withPermanentFirewall } from './after-boot';
import { flowsOf, interfaceFor, outsideAddresses, virtualIpsOf } from './flows';
import type { Site } from './site';

function byPort(flows: readonly Flow[], text: (port: string, machines: string) => Translated): Observation[] {
  const sightings = flows.map((flow) => ({ ...flow, subject: portOf(flow), machine: flow.to }));
  return bySubject(sightings, ({ subject: port, machines }, group) =>
    text(`${port} (${listed(group.map(({ purpose }) => purpose))})`, listed(machines)),
  );
}

/** Whether a closed port is a fault. One that a service has open on no node may be meant only for local use. */
function isNeeded(flow: Flow, flows: readonly Flow[]): boolean {
  const alike = flows.filter((other) => portOf(other) === portOf(flow) && isOpen(other));
  if (!flow.from) return alike.some(({ packet }) => packet.source === flow.packet.source);
  return !flow.isMutual || !alike.some(({ from, to }) => from === flow.to && to === flow.from);
}

/** The addresses that the cluster's connections, fence devices and virtual IPs depend on. */
function neededAddresses(site: Site): { machine: Machine; address: string }[] {
  const { world, configuration, members } = site;
  const virtualIps = valuesOf(configuration, ofType(configuration, 'IPaddr2', 'IPaddr'), 'ip');
  const towardsDevices = (machine: Machine) =>
    valuesOf(configuration, configuration.devices, 'ip', 'ipaddr')
      .flatMap((host) => resolveHost(world, machine.name, host).slice(0, 1))
      .flatMap((address) => routeTo(world, machine, address)?.source ?? []);
  const needed = members.flatMap((machine) => {
    const underVirtual = virtualIps.flatMap((ip) => interfaceFor(machine, ip)?.own.address ?? []);
    return [...towardsDevices(machine), ...underVirtual].map((address) => ({ machine, address }));
  });
  const ends: typeof needed = [];
  for (const { from, to, packet } of flowsOf(site))
    if (from) ends.push({ machine: from, address: packet.source }, { machine: to, address: packet.destination });
  return [...ends, ...needed].filter(({ address }) => !virtualIps.includes(address));
}

export const NETWORK_RULES = {
  'firewall-not-permanent': {
    reason: {
      ko: '런타임 규칙은 재부팅이나 reload 뒤에 사라지며, 펜싱도 재부팅입니다.',
      en: 'A runtime rule is gone after a reload or a reboot, and fencing is a reboot.',
    },
    source: 'firewalld(1), Runtime configuration and Permanent configuration',
    cure: {
      ko: '`firewall-cmd --permanent` 명령으로도 포트를 엽니다.',
      en: 'Open the port with `firewall-cmd --permanent` too.',
    },
    fix: ({ subject, machines }) => onEach(machines, openPort(subject)),
    check(site) {
      const open = [...Map.groupBy(flowsOf(site).filter(isOpen), ({ to }) => to.name)];
      const lost = open.flatMap(([, flows]) => {
        const to = withPermanentFirewall(flows[0].to);
        return flows.filter((flow) => !isOpen({ ...flow, to }));
      });
      return byPort(lost, (port, machines) => ({
        ko: `${machines}의 방화벽이 ${port} 포트를 지금은 허용하지만 영구 설정에서는 허용하지 않습니다.`,
        en: `The firewall of ${machines} allows port ${port} now, but not in its permanent configuration.`,
      }));
    },
  },
  'port-closed': {
    reason: {
      ko: '그 노드로 옮겨 간 서비스는 정상으로 보이지만 아무도 접속할 수 없고, 끊긴 연결은 다시 맺어지지 않습니다.',
      en: "A service that moves to that node looks healthy but answers nobody, and a lost connection can't be made again.",
    },
    source: 'firewalld(1), Runtime configuration and Permanent configuration',
    cure: {
      ko: '`firewall-cmd --permanent` 명령으로 포트를 열고 `firewall-cmd --reload` 명령을 실행합니다.',
      en: 'Open the port with `firewall-cmd --permanent`, then run `firewall-cmd --reload`.',
    },
    fix: ({ subject, machines }) => onEach(machines, openPort(subject)),
    check(site) {
      const flows = flowsOf(site);
      const closed = flows.filter((flow) => !isOpen(flow) && isNeeded(flow, flows));
      return byPort(closed, portClosed);
    },
  },
  'address-not-permanent': {
    reason: {
      ko: '재부팅하면 그 주소가 사라져, 그 주소를 쓰는 연결이 모두 끊어집니다.',
      en: 'After a reboot the address is gone, and with it every connection that uses it.',
    },
    source: 'nm-settings-nmcli(5), connection.autoconnect',
    cure: {
      ko: '`nmcli connection modify` 명령으로 주소를 프로필에 넣고 `connection.autoconnect yes`를 설정합니다. Debian에서는 `/etc/network/interfaces`에 넣습니다.',
      en: 'With `nmcli connection modify`, put the address into a profile that has `connection.autoconnect yes`. On Debian, put it into `/etc/network/interfaces`.',
    },
    check(site) {
      const needed = [...Map.groupBy(neededAddresses(site), ({ machine, address }) => `${machine.name} ${address}`)];
      const lost = needed.flatMap(([, [{ machine, address }]]) =>
        machine.network.nics.flatMap((nic) => {
          const own = nic.addresses.find((each) => each.address === address);
          const why = own && whyLostAtBoot(machine, nic, own);
          return why ? { subject: nic.name, machine, address, why } : [];
        }),
      );
      return bySubject(lost, ({ subject: nic, machines }, group) => {
        const [addresses, why] = [listed(group.map(({ address }) => address)), listed(group.map((each) => each.why))];
        const hasProfiles = group.every(({ machine }) => machine.network.manager);
        return {
          ...(hasProfiles && { fix: onEach(machines, `nmcli connection modify ${nic} connection.autoconnect yes`) }),
          ko: `${listed(machines)}의 ${nic} 인터페이스는 재부팅한 뒤에 ${addresses} 주소를 갖지 못합니다(${why}).`,
          en: `After a reboot, ${nic} of ${listed(machines)} won't get ${addresses} again (${why}).`,
        };
      });
    },
  },
  'address-conflict': {
    reason: {
      ko: '한 주소를 두 곳에서 쓰면 연결이 엉뚱한 머신으로 가고, 한쪽을 중지할 때 다른 쪽도 주소를 잃을 수 있습니다.',
      en: 'With one address in two places, connections reach the wrong machine, and stopping one can take it from the other.',
    },
    source: 'RFC 5227, IPv4 Address Conflict Detection',
    cure: {
      ko: '`pcs resource update ID ip=ADDRESS` 명령으로 아무도 쓰지 않는 주소를 지정합니다.',
      en: 'Give the resource a free address with `pcs resource update ID ip=ADDRESS`.',
    },
    check: ({ clashes }) =>
      clashes.map(({ address, resources, text }) => ({ subject: address, resources: [...resources], ...text })),
  },
  'export-admits-no-client': {
    reason: {
      ko: '리소스는 정상으로 보이지만 클라이언트의 마운트가 거부됩니다.',
      en: "The resource looks healthy, but the clients' mounts are refused.",
    },
    source: 'ocf_heartbeat_exportfs(7), clientspec',
    cure: {
      ko: '`clientspec`을 클라이언트의 네트워크로 설정합니다.',
      en: "Set `clientspec` to the clients' network.",
    },
    check(site) {
      const { configuration, members } = site;
      const exports = ofType(configuration, 'exportfs');
      const directories = [...Map.groupBy(exports, (each) => parameterOf(configuration, each, 'directory') ?? '')];
      return directories.flatMap(([directory, group]) => {
        const specs = group.map((each) => parameterOf(configuration, each, 'clientspec') ?? '');
        const virtualIps = virtualIpsOf(site, group[0]);
        // Clients in a network that the nodes aren't part of may come through a router.
        const isInternal = (spec: string) => {
          const range = spec.includes('/') ? parseCidr(spec) : null;
          const holds = (address: string) => range !== null && inPrefix(address, range.address, range.prefix);
          const isIn = (machine: Machine) => addressesOn(machine).some(holds);
          const guests = outsideAddresses(site).filter((address) => !bridgeAddresses(site.world).includes(address));
          return members.every(isIn) && ![...virtualIps, ...guests].some(holds);
        };
        if (virtualIps.length === 0 || !specs.every(isInternal)) return [];
        const [own] = members.flatMap((machine) => interfaceFor(machine, virtualIps[0] ?? '')?.own ?? []);
        return {
          subject: directory,
          fix:
            own &&
            `pcs resource update ${group[0].baseId} clientspec=${networkOf(own.address, own.prefix)}/${own.prefix}`,
          resources: idsOf(group),
          ko: `${directory} 디렉터리의 clientspec(${listed(specs)})은 노드만 있는 네트워크이며, 가상 IP(${listed(virtualIps)})의 네트워크가 아닙니다.`,
          en: `The clientspec of ${directory} (${listed(specs)}) is a network with only the nodes in it, not that of the virtual IP ${listed(virtualIps)}.`,
        };
      });
    },
  },
} satisfies Record<string, Rule<Site>>;
