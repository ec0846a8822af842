/** Why keepalived's routers fail a scenario. */
import { entryOf } from '../../kernel/records';
import { firewallVerdict } from '../../network/firewall';
import { isSysctlOn } from '../../network/sysctl';
import type { VrrpConfig } from '../../world/keepalived';
import type { Machine } from '../../world/machine';
import { type Cause, type CauseKind, on } from '../diagnosis/cause';
import { unitFacts } from '../facts/units';
import { socketsOf } from '../judge/listeners';
import type { StressSymptom } from '../stress/finding';
import type { Run } from '../stress/symptoms';
import { machinesOf } from '../stress/topology';

const CONFIG = '/etc/keepalived/keepalived.conf';

/** One machine's part in a virtual router, as it was before the fault. */
interface Router {
  readonly machine: Machine;
  readonly config: VrrpConfig;
}

interface Evidence extends Router {
  /** The same machine at the end of the scenario. */
  readonly after: Machine;
  /** The other routers that have one of its addresses. */
  readonly peers: readonly Router[];
  readonly symptom: StressSymptom;
  readonly run: Run;
}

type Suspect = { kind: CauseKind; ko: string; en: string; fix?: string } & Pick<Cause, 'cure'>;
type Detector = (evidence: Evidence) => Suspect | undefined;

const edit = (script: string) => `sed -i -E '${script}' ${CONFIG} && systemctl reload keepalived`;

const serverSockets = (machine: Machine, { observer }: Run) =>
  observer.baseline.topology.services.flatMap((service) => socketsOf(machine, service));

const noBackup: Detector = ({ machine, config, peers }) => {
  if (peers.length > 0) return undefined;
  return {
    kind: 'vrrp-no-backup',
    ko: `VRRP 인스턴스 ${config.name}의 주소를 맡을 keepalived가 ${machine.name}에서만 실행 중입니다.`,
    en: `Only ${machine.name} runs keepalived for the address of the VRRP instance ${config.name}.`,
  };
};

const notEnabled: Detector = ({ machine, after, run }) => {
  const units = new Set(['keepalived.service', ...serverSockets(machine, run).flatMap(({ unit }) => unit ?? [])]);
  const disabled = [...units].filter((unit) => !unitFacts(machine, unit).enabled);
  if (after.boot === machine.boot || disabled.length === 0) return undefined;
  return {
    kind: 'not-enabled',
    ko: `${machine.name}에서 부팅할 때 ${disabled.join(', ')} 유닛이 시작되지 않습니다.`,
    en: `${machine.name} doesn't start ${disabled.join(' and ')} at boot.`,
    fix: `systemctl enable ${disabled.join(' ')}`,
  };
};

const blockedAdverts: Detector = ({ after, config, peers, symptom }) => {
  const addressOf = ({ machine, config }: Router) =>
    config.source ?? machine.network.nics.find(({ name }) => name === config.device)?.addresses[0]?.address ?? '';
  const destination = config.peers.length > 0 ? addressOf({ machine: after, config }) : config.multicastGroup;
  const packet = { interface: config.device, destination, protocol: 'vrrp', port: 0 } as const;
  const isHeard = (peer: Router) => firewallVerdict(after, { ...packet, source: addressOf(peer) }) === 'accept';
  if (symptom.kind === 'not-rejoined' || after.power !== 'running' || peers.every(isHeard)) return undefined;
  return {
    kind: 'vrrp-blocked',
    ko: `${after.name}의 방화벽이 지금 또는 재부팅 후에 VRRP 광고를 차단합니다.`,
    en: `The firewall of ${after.name} blocks VRRP advertisements, now or after a reboot.`,
    fix: 'firewall-cmd --permanent --add-protocol=vrrp && firewall-cmd --add-protocol=vrrp',
  };
};

const otherRouterId: Detector = ({ machine, after, config, peers }) => {
  const { routerId } = after.keepalived?.instances.find(({ name }) => name === config.name)?.config ?? config;
  const master = peers.find((peer) => peer.config.priority >= config.priority && peer.config.routerId !== routerId);
  if (!master) return undefined;
  return {
    kind: 'vrrp-router-id',
    ko: `virtual_router_id가 ${machine.name}에서는 ${routerId}, ${master.machine.name}에서는 ${master.config.routerId}입니다. 그래서 서로의 광고를 무시합니다.`,
    en: `virtual_router_id is ${routerId} on ${machine.name}, but ${master.config.routerId} on ${master.machine.name}, so each ignores the other's advertisements.`,
    fix: edit(`s/virtual_router_id\\s+${routerId}\\b/virtual_router_id ${master.config.routerId}/`),
  };
};

const dropsPackets: Detector = ({ machine, config, symptom }) => {
  if (config.accepts || symptom.kind !== 'unreachable') return undefined;
  return {
    kind: 'vrrp-no-accept',
    ko: `vrrp_strict 또는 no_accept 설정 때문에 ${machine.name} 노드가 가상 IP로 오는 패킷을 버립니다.`,
    en: `Because of vrrp_strict or no_accept, ${machine.name} drops the packets for its virtual IP.`,
    fix: edit('s/vrrp_strict|no_accept//'),
  };
};

const cannotBind: Detector = ({ after, config, peers, run }) => {
  const bound = peers
    .flatMap((peer) => serverSockets(peer.machine, run))
    .find((socket) => config.addresses.some(({ address }) => address === socket.address));
  const isServerDown = after.power === 'running' && serverSockets(after, run).length === 0;
  if (!bound?.unit || !isServerDown || isSysctlOn(after, 'net/ipv4/ip_nonlocal_bind')) return undefined;
  return {
    kind: 'nonlocal-bind',
    ko: `${after.name}에 net.ipv4.ip_nonlocal_bind가 영구적으로 설정되어 있지 않아, ${bound.address} 주소가 없는 동안에는 ${bound.process} 서버를 시작할 수 없습니다.`,
    en: `net.ipv4.ip_nonlocal_bind is not set permanently on ${after.name}, so ${bound.process} can't start while the node lacks ${bound.address}.`,
    fix: `echo 'net.ipv4.ip_nonlocal_bind = 1' > /etc/sysctl.d/90-nonlocal-bind.conf && sysctl --system && systemctl start ${bound.unit}`,
  };
};

/** The router stays master although its server was killed. */
const weakTracking: Detector = ({ machine, after, config, peers, run }) => {
  const server = run.faults.find((fault) => fault.kind === 'kill')?.resource;
  const instance = after.keepalived?.instances.find(({ name }) => name === config.name);
  if (server === undefined || instance?.state !== 'MASTER' || serverSockets(after, run).length > 0) return undefined;

  const checks = config.tracks.filter(({ kind }) => kind !== 'interface');
  if (checks.length === 0)
    return {
      kind: 'vrrp-tracking',
      ko: `${machine.name}의 VRRP 인스턴스 ${config.name}에서 ${server} 서버를 추적하지 않아, 서버가 종료되어도 주소를 넘기지 않습니다.`,
      en: `The VRRP instance ${config.name} on ${machine.name} doesn't track ${server}, so it keeps the address when that dies.`,
      cure: {
        ko: '모든 라우터에서 서버를 확인하는 `vrrp_script`를 정의하고, 인스턴스의 `track_script`에 넣습니다.',
        en: "On every router, define a `vrrp_script` that checks the server, and list it in the instance's `track_script`.",
      },
    };

  const lead = config.priority - Math.max(...peers.map((peer) => peer.config.priority));
  const weak = checks.find(({ weight }) => weight !== 0 && Math.abs(weight) <= lead);
  if (!weak || peers.length === 0) return undefined;
  return {
    kind: 'vrrp-tracking',
    ko: `${machine.name}에서 ${weak.name} 검사의 weight(${weak.weight})로는 백업과의 우선순위 차이(${lead})를 뒤집을 수 없습니다.`,
    en: `On ${machine.name}, the weight of ${weak.name} (${weak.weight}) is too small to undo its lead of ${lead} in priority.`,
    fix: edit(`s/weight\\s+${weak.weight}\\b/weight -${lead + 10}/`),
  };
};

const DETECTORS = [noBackup, notEnabled, otherRouterId, blockedAdverts, dropsPackets, cannotBind, weakTracking];

const shareAddress = (one: VrrpConfig, other: VrrpConfig) =>
  one.addresses.some(({ address }) => other.addresses.some((each) => each.address === address));

export function routerCauses(symptom: StressSymptom, run: Run): Cause[] {
  const { topology, world } = run.observer.baseline;
  const routers = machinesOf(topology, world).flatMap((machine) =>
    (machine.keepalived?.instances ?? []).map(({ config }) => ({ machine, config })),
  );

  return routers.flatMap(({ machine, config }) => {
    const after = entryOf(run.world.machines, machine.name) ?? machine;
    const peers = routers.filter((other) => other.machine !== machine && shareAddress(config, other.config));
    const suspects = DETECTORS.flatMap((detect) => detect({ machine, config, after, peers, symptom, run }) ?? []);
    return suspects.map(({ ko, en, fix, ...cause }) => ({
      ...cause,
      machine: machine.name,
      text: { ko, en },
      ...(fix && { fix: on(machine, fix) }),
    }));
  });
}
