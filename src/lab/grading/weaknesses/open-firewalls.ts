/** Whether a firewall that runs lets a stranger reach ports that nothing needs. */
import { withPermanentFirewall } from '../../../analysis/review/machines/after-boot';
import { inPrefix } from '../../../network/addresses';
import { firewallVerdict, type Packet } from '../../../network/firewall';
import { routeTo } from '../../../network/routes';
import { translated } from '../../../text/translated';
import type { Machine } from '../../../world/machine';
import type { Nic } from '../../../world/network';
import type { Search } from './weakness';

/** An address that no lab uses, so trusting one's peers or their subnet is allowed. */
const STRANGER = '203.0.113.77';
/** No simulated server uses these. They are only a sample: a range between two of them goes unnoticed. */
const UNUSED_PORTS = [23, 1019, 4747, 14_747, 61_747];

const packetsTo = ({ name, addresses }: Nic): Packet[] =>
  (['tcp', 'udp'] as const).flatMap((protocol) =>
    UNUSED_PORTS.map((port) => ({
      interface: name,
      source: STRANGER,
      destination: addresses[0]?.address ?? '',
      protocol,
      port,
    })),
  );

/** A firewall that is off is a weakness of its own. */
const admits = (machine: Machine, packet: Packet): boolean =>
  Boolean(machine.network.firewall) && firewallVerdict(machine, packet) === 'accept';

export const openFirewalls: Search = async ({ world, observation }) => {
  const servesClients = ({ addresses }: Nic) =>
    addresses.some((own) => observation.addresses.some(({ address }) => inPrefix(address, own.address, own.prefix)));
  return Object.values(world.machines).flatMap((machine) => {
    const { name, power, network } = machine;
    if (power !== 'running' || !network.firewall) return [];
    // A private link for heartbeats or storage may be trusted.
    const uplink = routeTo(world, machine, STRANGER)?.nic;
    const exposed = network.nics.filter((nic) => nic.name === uplink?.name || servesClients(nic));
    const rebooted = withPermanentFirewall(machine);
    const packet = exposed.flatMap(packetsTo).find((each) => admits(machine, each) || admits(rebooted, each));
    if (!packet) return [];
    const port = `${packet.port}/${packet.protocol}`;
    return {
      id: 'firewall-open',
      machines: [name],
      text: translated(
        `${name}의 방화벽이 지금 또는 재부팅 뒤에 ${packet.interface}에서 필요 없는 ${port} 포트를 누구에게나 허용합니다.`,
        `The firewall of ${name} lets anybody reach the unneeded port ${port} on ${packet.interface}, now or after a reboot.`,
      ),
      advice: translated(
        '`trusted` 영역이나 넓은 포트 범위를 쓰지 말고 필요한 서비스만 엽니다.',
        'Open only the services that are needed, instead of using the zone `trusted` or a wide range of ports.',
      ),
    };
  });
};
