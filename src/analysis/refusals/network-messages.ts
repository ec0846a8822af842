import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import type { Wordings } from './wording';

/** Also for the review, which finds closed ports before anything is refused. `names` may be a list. */
export const portClosed = (port: string, names: string, zone?: string) => {
  const isPort = /^\d/.test(port);
  return {
    ko: `${names}의 방화벽이 ${zone ? `${zone} 영역에서 ` : ''}${port} ${isPort ? '포트를' : '패킷을'} 막고 있습니다.`,
    en: `The firewall of ${names} blocks ${isPort ? 'port ' : ''}${port}${zone ? ` in the zone ${zone}` : ''}.`,
  };
};

export const NETWORK = {
  'name.unknown': ({ machine, subject: host }) => ({
    ko: `${machine}에서 ${host} 이름이 해석되지 않습니다.`,
    en: `${machine} can't resolve the name ${host}.`,
    look: `getent hosts ${quote(host)}`,
  }),
  'name.other': ({ machine, subject: host, detail: holder }) => ({
    ko: `${machine}에서 ${host} 이름이 다른 머신인 ${holder}의 주소로 해석됩니다.`,
    en: `On ${machine}, the name ${host} leads to another machine, ${holder}.`,
    look: `getent hosts ${quote(host)}`,
  }),
  'route.none': ({ machine, subject: address }) => ({
    ko: `${machine}에 ${address} 주소로 가는 경로가 없습니다.`,
    en: `${machine} has no route to ${address}.`,
    look: `ip route get ${quote(address)}`,
  }),
  'route.gateway': ({ machine, subject: address, detail: gateway }) => ({
    ko: `${machine}에는 ${address} 주소로 직접 가는 경로가 없습니다. 패킷은 게이트웨이(${gateway})로 나가지만 목적지에 닿지 않습니다.`,
    en: `${machine} has no direct route to ${address}. The packets go to the gateway ${gateway}, and don't reach their destination.`,
    look: `ip route get ${quote(address)}; ip -br address`,
  }),
  'route.interface': ({ subject: address, detail: nic }) => ({
    ko: `세션은 ${nic} 인터페이스에 묶여 있지만, ${address} 주소로 가는 경로는 다른 인터페이스를 씁니다.`,
    en: `The session is bound to ${nic}, but the route to ${address} uses another interface.`,
    look: `ip route get ${quote(address)}`,
  }),
  'route.other-network': ({ machine, subject: address, detail: network }) => ({
    ko: `${machine}에서 ${address} 주소로 가는 패킷이 ${network} 네트워크로 나가지만, 이 주소는 다른 네트워크에 있습니다.`,
    en: `${machine} sends packets for ${address} into the network ${network}, but that address is on another network.`,
    look: `ip route get ${quote(address)}; ip -br address`,
  }),
  'link.unplugged': ({ machine, subject: nic }) => ({
    ko: `${machine}의 ${nic} 케이블이 빠져 있습니다.`,
    en: `The cable of ${nic} on ${machine} is unplugged.`,
    look: `ip link show ${quote(nic)}`,
  }),
  'link.down': ({ machine, subject: nic }) => ({
    ko: `${machine}의 ${nic} 인터페이스가 내려가 있습니다.`,
    en: `The interface ${nic} of ${machine} is down.`,
    look: `ip link show ${quote(nic)}`,
  }),
  'link.enslaved': ({ machine, subject: nic, detail: master }) => ({
    ko: `${machine}의 ${nic} 인터페이스는 ${master}의 포트이므로, 여기에 남은 주소는 동작하지 않습니다.`,
    en: `${nic} on ${machine} is a port of ${master}, so the address left on it doesn't work.`,
    look: `ip address show ${quote(nic)}`,
  }),
  'link.cut': ({ machine, subject: network, detail: address }) => ({
    ko: `${network} 네트워크에서 ${machine} 머신과 ${address} 사이의 패킷이 유실됩니다.`,
    en: `Packets between ${machine} and ${address} are lost on the network ${network}.`,
    look: `ping -c 1 ${quote(address)}`,
  }),
  'link.other-network': ({ machine, subject: nic, detail: network }) => ({
    ko: `그 주소는 ${machine}의 ${nic} 인터페이스에 있는데, 이 인터페이스는 ${network} 네트워크에 연결되어 있지 않습니다.`,
    en: `The address is on ${nic} of ${machine}, which is not plugged into the network ${network}.`,
    look: `virsh domiflist ${quote(machine)}`,
    lookOn: 'hypervisor',
  }),
  'network.inactive': ({ subject: network }) => ({
    ko: `가상 네트워크(${network})가 비활성 상태입니다.`,
    en: `The virtual network ${network} is not active.`,
    look: 'virsh net-list --all',
  }),
  'network.missing': ({ subject: network }) => ({
    ko: `이름이 ${network}인 가상 네트워크가 없습니다.`,
    en: `There is no virtual network ${network}.`,
    look: 'virsh net-list --all',
  }),
  'address.unused': ({ subject: address, detail: network }) => ({
    ko: `${network} 네트워크에 ${address} 주소를 가진 실행 중인 머신이 없습니다.`,
    en: `No running machine on the network ${network} has the address ${address}.`,
    look: 'ip neigh',
  }),
  'address.duplicate': ({ machine, subject: address, detail: sender }) => ({
    ko: `${machine}에도 ${sender}의 주소(${address})가 있어서 응답이 돌아가지 않습니다.`,
    en: `${machine} also holds ${address}, the address of ${sender}, so no answer goes back.`,
    look: 'ip -br address',
  }),
  'address.no-way-back': ({ machine, subject: address, detail: sender }) => ({
    ko: `패킷은 ${machine}에 도착하지만, 응답이 ${sender}의 주소(${address})로 돌아갈 경로가 없습니다.`,
    en: `The packets arrive, but ${machine} has no working route back to ${sender} (${address}).`,
    look: `ip route get ${quote(address)}; ip -br address`,
  }),
  'address.halted': ({ machine, subject: address }) => ({
    ko: `${address} 주소를 가진 ${machine} 머신이 실행 중이 아닙니다.`,
    en: `${machine}, which has the address ${address}, is not running.`,
    look: 'virsh list --all',
    lookOn: 'hypervisor',
  }),
  'firewall.zone': ({ machine, subject: port, detail: zone }) => ({
    ...portClosed(port, machine, zone),
    look: `firewall-cmd --zone=${quote(zone)} --list-all`,
  }),
  'firewall.outgoing': ({ machine, subject: port }) => ({
    ko: `${machine}의 방화벽 정책이 나가는 ${port} 연결을 막습니다.`,
    en: `A firewall policy of ${machine} blocks outgoing ${port}.`,
    look: 'firewall-cmd --list-all-policies',
  }),
  'firewall.rule': ({ machine, subject: port }) => ({
    ko: `${machine}의 iptables 또는 nftables 규칙이 ${port} 패킷을 막습니다.`,
    en: `An iptables or nftables rule on ${machine} blocks ${port}.`,
    look: 'iptables -S; nft list tables',
  }),
  'firewall.panic': ({ machine }) => ({
    ko: `${machine}의 방화벽이 패닉 모드여서 모든 패킷을 버립니다.`,
    en: `The firewall of ${machine} is in panic mode and drops every packet.`,
    look: 'firewall-cmd --query-panic',
  }),
  'firewall.echo': ({ machine }) => ({
    ko: `${machine}의 커널이 ping을 무시하도록 설정되어 있습니다.`,
    en: `The kernel of ${machine} is set to ignore pings.`,
    look: 'sysctl net.ipv4.icmp_echo_ignore_all',
  }),
  'listener.none': ({ machine, subject: port }) => ({
    ko: `${machine}의 ${port} 포트에서 대기하는 프로그램이 없습니다.`,
    en: `Nothing on ${machine} listens on port ${port}.`,
    look: 'ss -tulnp',
  }),
  'listener.elsewhere': ({ machine, subject: port, detail: address }) => ({
    ko: `${machine}의 ${port} 포트는 다른 주소(${address})에서 대기합니다.`,
    en: `${machine} listens on port ${port} at another address, ${address}.`,
    look: 'ss -tulnp',
  }),
  'listener.other': ({ machine, subject: port, detail: program }) => ({
    ko: `${machine}의 ${port} 포트는 다른 프로그램(${program})이 쓰고 있습니다.`,
    en: `Port ${port} of ${machine} belongs to another program, ${program}.`,
    look: 'ss -tulnp',
  }),
  'listener.unregistered': ({ machine, subject: program }) => ({
    ko: `${machine}의 rpcbind에 ${program} 서비스가 등록되어 있지 않습니다.`,
    en: `${program} is not registered with rpcbind on ${machine}.`,
    look: 'rpcinfo -p',
  }),
  'listener.version': ({ machine }) => ({
    ko: `${machine}의 NFS 서버가 요청한 프로토콜 버전을 제공하지 않습니다.`,
    en: `The NFS server on ${machine} doesn't offer the requested protocol version.`,
    look: 'rpcinfo -p',
  }),
} satisfies Partial<Wordings>;
