import { loadConfig } from '../../corosync/problems';
import { entryOf } from '../../kernel/records';
import { isAddress } from '../../network/addresses';
import { holdsAddress } from '../../network/interfaces';
import { resolveHost } from '../../network/resolve';
import type { CorosyncNode, CorosyncState } from '../../world/corosync';
import type { Machine } from '../../world/machine';
import type { World } from '../../world/world';
import { machineOfNode } from '../facts/clusters';
import { type Cause, on } from './cause';
import { connectionCauses, machineDown } from './connection';
import { sbdStartCauses } from './sbd';

const COROSYNC_PORT = 5405;
const QNETD_PORT = 5403;

const machineOf = (world: World, { name, addresses }: CorosyncNode) =>
  machineOfNode(world, name ?? addresses['0'] ?? '');

/** Why a machine isn't a member together with the other nodes that run corosync. */
export function membershipCauses(world: World, machine: Machine): Cause[] {
  if (machine.power !== 'running') return [machineDown(world, machine)];
  const { corosync } = machine;
  const sbd = sbdStartCauses(world, machine);
  if (sbd.length > 0 && !machine.pacemaker) return sbd;
  if (!corosync) return [notStarted(world, machine, 'corosync')];
  const apart = corosync.settings.nodes.flatMap((node) => {
    const peer = machineOf(world, node);
    const isMissing = peer?.power === 'running' && !corosync.quorum.members.includes(node.nodeId);
    return isMissing && peer.corosync ? separation(world, machine, corosync, peer, peer.corosync) : [];
  });
  return apart.length > 0 || machine.pacemaker ? apart : [notStarted(world, machine, 'pacemaker')];
}

function notStarted(world: World, machine: Machine, daemon: string): Cause {
  const { name } = machine;
  const loaded = loadConfig(world, machine);
  if (daemon === 'corosync' && loaded.kind === 'problem') {
    const { message } = loaded.problem;
    return {
      kind: 'corosync-config',
      machine: name,
      text: {
        ko: `${name}의 corosync가 설정을 거부합니다: ${message}`,
        en: `corosync on ${name} rejects its configuration: ${message}`,
      },
      look: on(machine, 'corosync -t'),
    };
  }
  return {
    kind: 'cluster-stopped',
    machine: name,
    text: { ko: `${name}에서 ${daemon} 서비스가 실행되고 있지 않습니다.`, en: `${daemon} is not running on ${name}.` },
    look: on(machine, `systemctl status ${daemon}`),
    fix: on(machine, 'pcs cluster start'),
  };
}

/** Why two running daemons don't form a ring. */
function separation(world: World, machine: Machine, own: CorosyncState, peer: Machine, theirs: CorosyncState): Cause[] {
  const ways = [linkCauses(world, machine, own, peer, theirs), linkCauses(world, peer, theirs, machine, own)];
  // A firewall lets answers in, so it only matters if neither side accepts new packets.
  const isOneWayOpen = ways.some((causes) => causes.length === 0);
  const network = ways.flat().filter(({ kind }) => kind !== 'port-closed' || !isOneWayOpen);
  if (network.length > 0) return network;
  const [a, b] = [machine.name, peer.name].sort();
  if (own.key !== theirs.key) {
    const text = {
      ko: `${a}, ${b} 노드의 corosync가 서로 다른 authkey를 사용합니다.`,
      en: `corosync uses different authkeys on ${a} and ${b}.`,
    };
    return [{ kind: 'authkey', machine: machine.name, text, look: on(machine, 'sha256sum /etc/corosync/authkey') }];
  }
  const shared = ({ settings: { clusterName, transport, crypto, nodes } }: CorosyncState) =>
    Object.entries({
      cluster_name: clusterName,
      transport,
      crypto,
      nodelist: nodes.map(({ nodeId }) => nodeId).sort(),
    });
  const [setting] = shared(own).find((entry, at) => JSON.stringify(entry) !== JSON.stringify(shared(theirs)[at])) ?? [];
  if (setting === undefined) return [];
  const text = {
    ko: `${a}, ${b} 노드의 corosync가 서로 다른 ${setting} 설정으로 실행 중입니다.`,
    en: `corosync runs with different ${setting} settings on ${a} and ${b}.`,
  };
  return [
    { kind: 'corosync-config', machine: machine.name, text, look: on(machine, 'cat /etc/corosync/corosync.conf') },
  ];
}

/** Empty if any link carries packets from one node to the other. */
function linkCauses(world: World, from: Machine, own: CorosyncState, to: Machine, theirs: CorosyncState): Cause[] {
  const { addresses = {} } = own.settings.nodes.find(({ nodeId }) => nodeId === theirs.nodeId) ?? {};
  const links = Object.entries(addresses).map(([link, host]): Cause[] => {
    const [address] = isAddress(host) ? [] : resolveHost(world, from.name, host);
    if (address === undefined || holdsAddress(world, to, address))
      return connectionCauses(
        world,
        from,
        host,
        entryOf(own.settings.totem.interfaces, link)?.port ?? COROSYNC_PORT,
        'udp',
      );
    const text = {
      ko: `${from.name}에서 ${host} 이름이 ${to.name}에 없는 주소(${address})로 해석됩니다.`,
      en: `On ${from.name}, ${host} resolves to ${address}, which ${to.name} doesn't have.`,
    };
    return [{ kind: 'wrong-address', machine: from.name, text, look: on(from, `getent hosts ${host}`) }];
  });
  return links.some((causes) => causes.length === 0) ? [] : links.flat();
}

/** Why a machine's partition has no quorum: the votes, and what keeps each missing voter away. */
export function quorumCauses(world: World, machine: Machine): Cause[] {
  const { corosync } = machine;
  if (!corosync || machine.power !== 'running') return membershipCauses(world, machine);
  const { quorate, totalVotes, expectedVotes, members } = corosync.quorum;
  if (quorate) return [];
  const votes: Cause = {
    kind: 'no-quorum',
    subject: corosync.settings.clusterName,
    machine: machine.name,
    text: {
      ko: `${machine.name} 쪽 파티션은 ${expectedVotes}표 중 ${totalVotes}표만 있어 쿼럼이 없습니다.`,
      en: `The partition of ${machine.name} has no quorum: it has ${totalVotes} of ${expectedVotes} votes.`,
    },
    look: on(machine, 'corosync-quorumtool'),
  };
  const missing = corosync.settings.nodes.flatMap((node) =>
    members.includes(node.nodeId) ? [] : (machineOf(world, node) ?? []),
  );
  return [
    votes,
    ...missing.flatMap((peer) => membershipCauses(world, peer)),
    ...quorumDeviceCauses(world, machine, corosync),
  ];
}

function quorumDeviceCauses(world: World, machine: Machine, { settings }: CorosyncState): Cause[] {
  const setting = (name: string) => settings.entries.find(({ key }) => key === `quorum.device.net.${name}`)?.value;
  const host = setting('host');
  if (host === undefined) return [];
  if (machine.qdevice) return connectionCauses(world, machine, host, Number(setting('port') ?? QNETD_PORT));
  return [{ ...notStarted(world, machine, 'corosync-qdevice'), fix: on(machine, 'systemctl start corosync-qdevice') }];
}
