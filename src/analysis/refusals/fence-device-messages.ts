import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import type { Wordings } from './wording';

const SHOW_DEVICES = { look: 'pcs stonith config', lookOn: 'client' } as const;

const askBmc = (address: string, user: string) =>
  ({
    look: `ipmitool -I lanplus -H ${quote(address)} -U ${quote(user)} chassis power status`,
    lookOn: 'client',
  }) as const;

const ping = (address: string) => ({ look: `ping -c 1 ${quote(address)}`, lookOn: 'client' }) as const;

/** BMCs, PDUs and the hypervisor's fencing services. */
export const FENCE_DEVICES = {
  'address.unpowered': ({ machine, subject: address }) => ({
    ko: `${machine}의 전원 공급이 끊겨 BMC(${address})도 함께 꺼졌습니다.`,
    en: `The BMC at ${address} has lost its power together with ${machine}.`,
    ...ping(address),
  }),
  'address.not-bmc': ({ machine, subject: address }) => ({
    ko: `${address} 주소는 BMC가 아니라 ${machine} 머신의 주소입니다.`,
    en: `${address} is the address of ${machine} itself, not of a BMC.`,
    look: 'ip -br address',
  }),
  'address.not-pdu': ({ subject: address }) => ({
    ko: `${address} 주소의 장비는 PDU가 아닙니다.`,
    en: `The device at ${address} is not a PDU.`,
    ...SHOW_DEVICES,
  }),
  'listener.management': ({ subject: port, detail: address }) => ({
    ko: `${address} 주소의 장비는 ${port} 포트로 접속을 받지 않습니다. BMC는 623/udp, PDU는 23/tcp와 161/udp, vCenter는 443/tcp 포트를 씁니다.`,
    en: `The device at ${address} doesn't listen on ${port}. A BMC listens on 623/udp, a PDU on 23/tcp and 161/udp, and a vCenter on 443/tcp.`,
    ...SHOW_DEVICES,
  }),
  'listener.silent': ({ subject: address }) => ({
    ko: `${address} 주소까지는 닿지만 IPMI 요청에 응답하는 BMC가 없습니다.`,
    en: `${address} is reachable, but no BMC there answers IPMI requests.`,
    ...ping(address),
  }),
  'listener.ipmi-version': ({ subject: address }) => ({
    ko: `BMC(${address})는 IPMI 2.0(lanplus)에만 응답하는데, 요청은 IPMI 1.5(lan)로 보냈습니다.`,
    en: `The BMC at ${address} answers only IPMI 2.0 (lanplus), and the request used IPMI 1.5 (lan).`,
    ...SHOW_DEVICES,
  }),
  'listener.telnet': ({ subject: address }) => ({
    ko: `PDU(${address})는 telnet 접속만 받는데, SSH로 접속했습니다.`,
    en: `The PDU at ${address} accepts only telnet, and the agent used SSH.`,
    ...SHOW_DEVICES,
  }),
  'listener.multicast': ({ machine, subject: asked, detail: heard }) => ({
    ko: `요청은 멀티캐스트 주소 ${asked}에 보냈지만, ${machine}의 fence_virtd는 ${heard} 주소에서 기다립니다.`,
    en: `The request goes to the multicast address ${asked}, but fence_virtd on ${machine} listens on ${heard}.`,
    look: 'grep address /etc/fence_virt.conf',
  }),
  'listener.bridge': ({ machine, subject: bridge, detail: guest }) => ({
    ko: `${machine}의 fence_virtd는 ${bridge} 브리지에서만 요청을 받는데, ${guest}에는 그 브리지로 통하는 주소가 없습니다.`,
    en: `fence_virtd on ${machine} listens only on ${bridge}, where ${guest} has no address.`,
    look: 'grep interface /etc/fence_virt.conf',
  }),
  'account.bmc': ({ subject: user, detail: address }) => ({
    ko: `BMC(${address})에 ${user} 사용자가 없습니다.`,
    en: `The BMC at ${address} has no user ${user}.`,
    ...askBmc(address, user),
  }),
  'account.bmc-privilege': ({ subject: user, detail: address }) => ({
    ko: `BMC(${address})에 요청한 권한 수준으로는 상태만 읽을 수 있습니다. 전원을 제어하려면 operator 이상이어야 합니다.`,
    en: `The privilege level asked of the BMC at ${address} can only read. Power control needs operator or above.`,
    ...askBmc(address, user),
  }),
  'password.bmc': ({ subject: user, detail: address }) => ({
    ko: `제시한 암호가 BMC(${address})의 ${user} 사용자 암호와 다릅니다.`,
    en: `The password given is not that of ${user} on the BMC at ${address}.`,
    ...askBmc(address, user),
  }),
  'account.pdu': ({ subject: user, detail: address }) => ({
    ko: `PDU(${address})에 ${user} 사용자가 없습니다.`,
    en: `The PDU at ${address} has no user ${user}.`,
    ...SHOW_DEVICES,
  }),
  'password.pdu': ({ subject: user, detail: address }) => ({
    ko: `제시한 암호가 PDU(${address})의 ${user} 사용자 암호와 다릅니다.`,
    en: `The password given is not that of ${user} on the PDU at ${address}.`,
    ...SHOW_DEVICES,
  }),
  'password.community': ({ subject: address }) => ({
    ko: `PDU(${address})는 이 SNMP community 값으로 보낸 요청에 응답하지 않습니다.`,
    en: `The PDU at ${address} ignores requests with this SNMP community.`,
    ...SHOW_DEVICES,
  }),
  'account.community': ({ subject: address }) => ({
    ko: `이 SNMP community 값으로는 PDU(${address})의 상태만 읽을 수 있고, 콘센트는 제어할 수 없습니다.`,
    en: `This SNMP community can read the PDU at ${address}, but can't switch its outlets.`,
    ...SHOW_DEVICES,
  }),
  'address.not-vcenter': ({ subject: address }) => ({
    ko: `${address} 주소에는 vCenter가 없습니다.`,
    en: `There is no vCenter at ${address}.`,
    ...SHOW_DEVICES,
  }),
  'listener.https': ({ subject: address }) => ({
    ko: `vCenter(${address})에는 443 포트의 HTTPS로만 접속할 수 있습니다. ssl 또는 ssl_insecure 옵션이 필요합니다.`,
    en: `The vCenter at ${address} accepts logins only by HTTPS on port 443. The agent needs ssl or ssl_insecure.`,
    ...SHOW_DEVICES,
  }),
  'listener.api-path': ({ subject: address }) => ({
    ko: `vCenter(${address})의 API 경로는 /rest인데, api_path 값이 다릅니다.`,
    en: `The vCenter at ${address} has its API at /rest, and api_path names another place.`,
    ...SHOW_DEVICES,
  }),
  'host-key.certificate': ({ subject: address }) => ({
    ko: `vCenter(${address})의 인증서는 자체 서명된 것이어서, ssl_insecure 옵션이 없으면 에이전트가 거부합니다.`,
    en: `The vCenter at ${address} has a self-signed certificate, which the agent refuses without ssl_insecure.`,
    ...SHOW_DEVICES,
  }),
  'password.vcenter': ({ subject: address }) => ({
    ko: `vCenter(${address})의 사용자 이름 또는 암호가 다릅니다.`,
    en: `The vCenter at ${address} refuses this user name or password.`,
    ...SHOW_DEVICES,
  }),
  'guest.vcenter': ({ subject: guest, detail: address }) => ({
    ko: `vCenter(${address})에 이름이 ${guest}인 가상 머신이 없습니다.`,
    en: `The vCenter at ${address} has no guest named ${guest}.`,
    ...SHOW_DEVICES,
  }),
  'guest.virtualbox': ({ machine, subject: guest, detail: user }) => ({
    ko: `${machine}의 ${user} 계정에서는 VBoxManage에 ${guest} 가상 머신이 보이지 않습니다. 가상 머신은 계정마다 따로 등록됩니다.`,
    en: `VBoxManage on ${machine} lists no guest ${guest} for ${user}. Each account has its own guests.`,
    look: `su - ${quote(user)} -c 'VBoxManage list vms'`,
  }),
  'account.libvirt': ({ machine, subject: user, detail: guest }) => ({
    ko: `${machine}의 ${user} 계정으로는 virsh에서 ${guest} 가상 머신을 다룰 수 없습니다.`,
    en: `virsh on ${machine} doesn't let the account ${user} manage the guest ${guest}.`,
    look: `su - ${quote(user)} -c 'virsh list --all'`,
  }),
  'outlet.unknown': ({ subject: plug, detail: address }) =>
    /^\d+$/.test(plug)
      ? {
          ko: `PDU(${address})에 ${plug}번 콘센트가 없습니다.`,
          en: `The PDU at ${address} has no outlet ${plug}.`,
          ...SHOW_DEVICES,
        }
      : {
          ko: `PDU(${address})에 ${plug} 콘센트가 없습니다. 콘센트는 번호로 지정합니다.`,
          en: `The PDU at ${address} has no outlet ${plug}. Outlets go by their numbers.`,
          ...SHOW_DEVICES,
        },
} satisfies Partial<Wordings>;
