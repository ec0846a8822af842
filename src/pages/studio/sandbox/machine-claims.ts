import { lvmFacts } from '../../../analysis/facts/lvm';
import { type MachineFacts, worldFacts } from '../../../analysis/facts/world-facts';
import { SERVICE_PORTS } from '../../../lab/prover/mutants/equivalents';
import { quoteIfNeeded } from '../../../shell/bash/quote';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { changedFiles } from './changes';
import { type Claim, type Claims, celList, celMember, celText } from './claim';

/** Collects the claims about one machine. */
export function machineClaims(world: World, machine: Machine): Claim[] {
  const facts = worldFacts(world).machines[machine.name] as MachineFacts;
  const subject = `machines${celMember(machine.name)}`;
  const power = {
    name: 'running',
    holds: `${celText(machine.name)} in machines && ${subject}.running`,
    text: { ko: '머신이 켜져 있습니다.', en: 'The machine is running.' },
    opposite: { ko: '머신이 꺼져 있습니다.', en: 'The machine is off.' },
  };
  const claims = facts.running
    ? [
        power,
        ...system(subject, facts, machine),
        ...network(subject, facts, machine),
        ...iscsi(subject, facts),
        ...lvm(world, machine),
        ...(machine.kind === 'hypervisor' ? virtualNetworks(world) : []),
      ]
    : [];
  return claims.map((claim) => ({ ...claim, machine: machine.name }));
}

function* system(subject: string, { hostname, units, cluster, mounted, sbd }: MachineFacts, machine: Machine): Claims {
  yield {
    name: `hostname ${hostname}`,
    holds: `${subject}.hostname == ${celText(hostname)}`,
    text: { ko: `호스트 이름은 ${hostname}입니다.`, en: `The host name is ${hostname}.` },
  };
  for (const { name } of Object.values(machine.packages).filter(({ wanted }) => wanted))
    yield {
      name: `package ${name}`,
      holds: `${celText(name)} in ${subject}.packages`,
      command: `rpm -q ${quoteIfNeeded(name)}`,
      text: { ko: `${name} 패키지가 설치되어 있습니다.`, en: `The package ${name} is installed.` },
      opposite: { ko: `${name} 패키지가 없습니다.`, en: `The package ${name} is removed.` },
    };
  for (const [unit, { active, enabled }] of Object.entries(units)) {
    if (active)
      yield {
        name: `${unit} active`,
        holds: `${subject}.units${celMember(unit)}.active`,
        command: `systemctl is-active ${quoteIfNeeded(unit)}`,
        text: { ko: `${unit} 서비스가 실행 중입니다.`, en: `${unit} is running.` },
        opposite: { ko: `${unit} 서비스가 멈춰 있습니다.`, en: `${unit} is stopped.` },
      };
    if (enabled)
      yield {
        name: `${unit} enabled`,
        holds: `${subject}.units${celMember(unit)}.enabled`,
        command: `systemctl is-enabled ${quoteIfNeeded(unit)}`,
        text: { ko: `${unit} 서비스가 부팅할 때 시작됩니다.`, en: `${unit} starts at boot.` },
        opposite: { ko: `${unit} 서비스가 부팅할 때 시작되지 않습니다.`, en: `${unit} doesn't start at boot.` },
      };
  }
  if (cluster.configured)
    yield {
      name: `cluster ${cluster.name}`,
      holds: `${subject}.cluster.name == ${celText(cluster.name)} && ${subject}.cluster.nodes == ${celList(cluster.nodes)}`,
      text: {
        ko: `${cluster.name} 클러스터의 노드는 ${cluster.nodes.join(', ')}입니다.`,
        en: `The cluster ${cluster.name} consists of ${cluster.nodes.join(', ')}.`,
      },
    };
  if (sbd.timeout > 0)
    yield {
      name: 'sbd timeout',
      holds: `${subject}.sbd.timeout == ${sbd.timeout}`,
      text: {
        ko: `SBD의 워치독 타임아웃은 ${sbd.timeout}초입니다.`,
        en: `SBD's watchdog timeout is ${sbd.timeout} s.`,
      },
    };
  for (const device of mounted)
    yield {
      name: `mounted ${device}`,
      holds: `${celText(device)} in ${subject}.mounted`,
      text: { ko: `${device} 장치가 마운트되어 있습니다.`, en: `${device} is mounted.` },
      opposite: { ko: `${device} 장치가 마운트되어 있지 않습니다.`, en: `${device} isn't mounted.` },
      minor: cluster.running,
    };
}

function* network(subject: string, { firewall, addresses, cluster }: MachineFacts, machine: Machine): Claims {
  const allows = (service: string, list: 'permanent' | 'runtime') => {
    const port = SERVICE_PORTS.get(service);
    const byName = `${celText(service)} in ${subject}.firewall.${list}`;
    return port ? `(${byName} || ${celText(port)} in ${subject}.firewall.${list}Ports)` : byName;
  };
  for (const service of firewall.permanent)
    yield {
      name: `firewall ${service} permanent`,
      holds: allows(service, 'permanent'),
      text: {
        ko: `방화벽이 ${service} 서비스를 영구히 허용합니다.`,
        en: `The firewall allows ${service} permanently.`,
      },
      opposite: {
        ko: `방화벽의 영구 설정에 ${service} 서비스가 없습니다.`,
        en: `The firewall's permanent rules don't allow ${service}.`,
      },
    };
  for (const service of firewall.runtime)
    yield {
      name: `firewall ${service}`,
      holds: allows(service, 'runtime'),
      text: { ko: `방화벽이 지금 ${service} 서비스를 허용합니다.`, en: `The firewall allows ${service} now.` },
    };
  for (const [list, ko, en] of [
    ['permanent', '영구히', 'permanently'],
    ['runtime', '지금', 'now'],
  ] as const)
    for (const port of firewall[`${list}Ports`]) {
      const [service] = [...SERVICE_PORTS].find(([, its]) => its === port) ?? [];
      yield {
        name: `firewall ${port} ${list}`,
        holds: service ? allows(service, list) : `${celText(port)} in ${subject}.firewall.${list}Ports`,
        text: { ko: `방화벽이 ${port} 포트를 ${ko} 허용합니다.`, en: `The firewall allows port ${port} ${en}.` },
      };
    }
  for (const [nic, each] of Object.entries(addresses))
    for (const address of each)
      yield {
        name: `address ${address}`,
        holds: `${celText(nic)} in ${subject}.addresses && ${celText(address)} in ${subject}.addresses${celMember(nic)}`,
        text: { ko: `${nic}에 ${address} 주소가 있습니다.`, en: `${nic} has the address ${address}.` },
        // The cluster may move addresses at any time.
        minor: cluster.running || Boolean(machine.keepalived),
      };
}

function* virtualNetworks(world: World): Claims {
  for (const [name, { active, autostart }] of Object.entries(worldFacts(world).networks)) {
    const subject = `${celText(name)} in networks && networks${celMember(name)}`;
    if (active)
      yield {
        name: `network ${name}`,
        holds: `${subject}.active`,
        text: { ko: `${name} 네트워크가 활성 상태입니다.`, en: `The network ${name} is active.` },
      };
    if (autostart)
      yield {
        name: `network ${name} autostart`,
        holds: `${subject}.autostart`,
        text: { ko: `${name} 네트워크가 자동으로 시작됩니다.`, en: `The network ${name} starts automatically.` },
      };
  }
}

function* iscsi(subject: string, { target, initiator }: MachineFacts): Claims {
  for (const name of target.names)
    yield {
      name: `target ${name}`,
      holds: `${celText(name)} in ${subject}.target.names`,
      text: { ko: `${name} 타깃이 있습니다.`, en: `The target ${name} exists.` },
    };
  // Students choose their own names for backstores.
  const luns = target.backstores.filter(({ exported }) => exported).length;
  const exportsLuns = `size(${subject}.target.backstores.filter(b, b.exported)) >= ${luns}`;
  if (luns > 0)
    yield {
      name: 'luns',
      holds: exportsLuns,
      text: { ko: `LUN을 ${luns}개 이상 내보냅니다.`, en: `The number of exported LUNs is at least ${luns}.` },
    };
  if (luns > 0 && target.saved)
    yield {
      name: 'target saved',
      holds: `${exportsLuns} && ${subject}.target.saved`,
      text: { ko: 'LUN이 타깃의 설정에 저장되어 있습니다.', en: "The LUNs are saved in the target's configuration." },
    };
  const disks = initiator.disks.length;
  if (disks > 0)
    yield {
      name: 'iscsi disks',
      holds: `size(${subject}.initiator.disks) >= ${disks}`,
      text: { ko: `iSCSI 디스크가 ${disks}개 이상 보입니다.`, en: `The number of iSCSI disks is at least ${disks}.` },
    };
  for (const name of Object.keys(target.acls))
    yield {
      name: `acl ${name}`,
      holds: `${celText(name)} in ${subject}.target.acls`,
      text: { ko: `${name}의 로그인을 허용합니다.`, en: `${name} may log in.` },
    };
  for (const name of initiator.targets)
    yield {
      name: `session ${name}`,
      holds: `${celText(name)} in ${subject}.initiator.targets`,
      text: { ko: `${name} 타깃에 로그인되어 있습니다.`, en: `The machine is logged in to ${name}.` },
      opposite: { ko: `${name} 타깃에서 로그아웃했습니다.`, en: `The machine is logged out of ${name}.` },
    };
}

function* lvm(world: World, machine: Machine): Claims {
  const vgs = `lvm(${celText(machine.name)}).vgs`;
  for (const [vg, facts] of Object.entries(lvmFacts({ world, machine }).vgs)) {
    const group = `${celText(vg)} in ${vgs}`;
    yield {
      name: `vg ${vg}`,
      holds: group,
      text: { ko: `${vg} 볼륨 그룹이 있습니다.`, en: `The volume group ${vg} exists.` },
    };
    const pvs = facts.pvs.length;
    if (pvs > 1)
      yield {
        name: `pvs ${vg}`,
        holds: `${group} && size(${vgs}${celMember(vg)}.pvs) >= ${pvs}`,
        text: {
          ko: `${vg} 볼륨 그룹의 물리 볼륨 ${pvs}개가 보입니다.`,
          en: `${pvs} physical volumes of ${vg} are found.`,
        },
      };
    for (const [lv, { filesystem, mib, filesystemMib }] of Object.entries(facts.lvs)) {
      const lvs = `${vgs}${celMember(vg)}.lvs`;
      const volume = `${group} && ${celText(lv)} in ${lvs}`;
      const name = `${vg}/${lv}`;
      yield {
        name: `lv ${name}`,
        holds: volume,
        text: { ko: `${name} 논리 볼륨이 있습니다.`, en: `The logical volume ${name} exists.` },
      };
      // A partition table or another extent size costs a little space.
      const least = Math.floor((filesystemMib || mib) * 0.97);
      yield {
        name: `size ${name}`,
        minor: filesystemMib === 0,
        holds: `${volume} && ${lvs}${celMember(lv)}.${filesystemMib ? 'filesystemMib' : 'mib'} >= ${least}`,
        text: filesystemMib
          ? {
              ko: `${name}의 파일 시스템은 ${least} MiB 이상입니다.`,
              en: `The file system on ${name} has at least ${least} MiB.`,
            }
          : { ko: `${name} 볼륨은 ${least} MiB 이상입니다.`, en: `${name} has at least ${least} MiB.` },
      };
      if (filesystem !== '')
        yield {
          name: `${filesystem} ${name}`,
          holds: `${volume} && ${lvs}${celMember(lv)}.filesystem == ${celText(filesystem)}`,
          text: { ko: `${name}의 파일 시스템은 ${filesystem}입니다.`, en: `${name} is formatted as ${filesystem}.` },
        };
    }
  }
}

/** Paths that only programs write, or whose content differs between runs. */
const GENERATED_PATHS =
  /^\/(?:proc|sys|dev|run|usr\/(?!local)\w+|var\/(?:lib|cache|spool)|etc\/target|etc\/lvm\/\w+)\/|shadow|authkey|\/\.ssh\/|(?:-|\.old)$/;
/** Bytes that aren't UTF-8 are kept as lone surrogates. */
const BINARY = /[\0\p{Cs}]/u;
/** Maximum number of changed lines to check per file. */
const LINES_MAX = 3;

/** Collects claims about changed files. A file that no command in `typed` names is probably a side effect. */
export function fileClaims(before: Machine, after: Machine, typed: string): Claim[] {
  const words = typed.split(/[\s<>;'"]+/).map((word) => word.replace(/^[.~]\//, ''));
  const installed = Object.keys(after.packages).length !== Object.keys(before.packages).length;
  return changedFiles(before, after).flatMap((change): Claim[] => {
    const { path } = change;
    const minor = !words.some(
      (word) => path === word || (path.endsWith(`/${word}`) && !Object.hasOwn(after.packages, word)),
    );
    const createdOrDeleted = change.before === undefined || change.after === undefined;
    if ((GENERATED_PATHS.test(path) && !words.includes(path)) || (minor && installed && createdOrDeleted)) return [];
    if (BINARY.test(`${change.before}${change.after}`)) return [];
    const file = `file(${celText(after.name)}, ${celText(path)})`;
    const about = { name: `file ${path}`, machine: after.name, minor };
    if (!change.after)
      return [
        {
          ...about,
          holds: `${file} == ''`,
          text: { ko: `${path} 파일이 없거나 비어 있습니다.`, en: `${path} is missing or empty.` },
        },
      ];
    // An account's number depends on the order in which accounts were made.
    const added = onlyIn(change.after, change.before).map((line) =>
      /^\/etc\/(passwd|group)$/.test(path) ? line.replace(/:\d+:(\d+:.*)?$/, ':') : line,
    );
    const removed = onlyIn(change.before, change.after);
    const lines = added.length > 0 ? added : removed;
    const holds = lines.map((line) => `${added.length > 0 ? '' : '!'}${file}.contains(${celText(line)})`).join(' && ');
    const quoted = lines.map((line) => `"${line}"`).join(', ');
    // Replacing or removing lines may be a repair, whose cure students must find.
    const text =
      removed.length > 0
        ? { ko: `${path} 파일이 올바르게 설정되어 있습니다.`, en: `${path} is set up correctly.` }
        : { ko: `${path} 파일에 ${quoted} 내용이 있습니다.`, en: `${path} contains ${quoted}.` };
    const searches = lines.map((line) => `grep -Fe ${quoteIfNeeded(line)} ${quoteIfNeeded(path)}`);
    const command = removed.length > 0 ? undefined : searches.join(' && ');
    return lines.length > 0 ? [{ ...about, holds, command, text }] : [];
  });
}

function onlyIn(text = '', other = ''): string[] {
  const found: string[] = [];
  for (const line of new Set(text.split('\n').map((each) => each.trim()))) {
    if (/^[^#].{0,200}$/.test(line) && !other.includes(line)) found.push(line);
    if (found.length === LINES_MAX) break;
  }
  return found;
}
