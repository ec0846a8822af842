/** Rules about iSCSI targets. */

import { isOn } from '../../../servers/lio/settings';
import { lioOf } from '../../../servers/lio/state';
import { mountOf, mountTable } from '../../../storage/mounts';
import type { Backstore } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import { on, onEach } from '../../diagnosis/cause';
import { targetFacts } from '../../facts/san';
import { unitFacts } from '../../facts/units';
import { listed, type Observation, type Rule, run } from '../rule';
import type { Login, San } from './san';

/** A check with one observation for each target that has a fault. */
const eachTarget = (text: (login: Login, all: Login[]) => Observation | false) => (san: San) =>
  [...Map.groupBy(san.logins, ({ target }) => target)].flatMap(([target, all]) => {
    const seen = text(all[0], all);
    return seen ? { subject: target, machines: [all[0].server.name], ...seen } : [];
  });

/** A check of each server that restores its targets from saveconfig.json. */
const eachServer = (isFaulty: (server: Machine) => boolean, text: (name: string) => Observation) => (san: San) => {
  const servers = san.logins.flatMap(({ target, server }) => (san.managedTargets.includes(target) ? [] : server));
  return [...new Set(servers)].filter(isFaulty).map(({ name }) => ({ subject: name, machines: [name], ...text(name) }));
};

/** The kind of memory that a backstore lives in, if it does. */
function memoryOf(server: Machine, { plugin, path }: Backstore): string | undefined {
  if (plugin === 'ramdisk') return plugin;
  const type = plugin === 'fileio' && path ? mountOf(mountTable(server), path)?.type : undefined;
  return type === 'tmpfs' || type === 'ramfs' ? type : undefined;
}

export const TARGET_RULES = {
  'target-not-saved': {
    reason: {
      ko: '타깃 서버는 재부팅한 뒤에 저장된 설정만 복원합니다.',
      en: 'After a reboot, the server restores only what was saved.',
    },
    source: 'targetcli(8), Usage',
    cure: run('targetcli saveconfig'),
    fix: ({ machines }) => onEach(machines, 'targetcli saveconfig'),
    check: eachServer(
      (server) => lioOf(server).targets.length > 0 && !targetFacts(server).saved,
      (name) => ({
        ko: `${name}에서 실행 중인 iSCSI 타깃 설정이 saveconfig.json에 저장된 것과 다릅니다.`,
        en: `The running iSCSI target configuration of ${name} is not the one in saveconfig.json.`,
      }),
    ),
  },
  'target-not-restored': {
    reason: {
      ko: '타깃 서버가 재부팅하면 모든 노드가 디스크를 잃습니다.',
      en: 'When the server reboots, every node loses its disks.',
    },
    source: 'targetcli(8), Quickstart',
    cure: run('systemctl enable target'),
    fix: ({ machines }) => onEach(machines, 'systemctl enable --now target'),
    check: eachServer(
      (server) => !['target', 'rtslib-fb-targetctl'].some((unit) => unitFacts(server, unit).enabled),
      (name) => ({
        ko: `${name}에서 iSCSI 타깃을 복원하는 target.service 유닛이 부팅할 때 시작되지 않습니다.`,
        en: `target.service, which restores the iSCSI targets of ${name}, isn't enabled at boot.`,
      }),
    ),
  },
  'target-disabled': {
    reason: {
      ko: '비활성화된 포털 그룹은 로그인을 받지 않습니다.',
      en: 'A disabled portal group accepts no login.',
    },
    source: 'targetcli(8), Configuring iSCSI: TPGs',
    cure: {
      ko: 'targetcli에서 포털 그룹을 `enable` 명령으로 켜고 설정을 저장합니다.',
      en: 'In targetcli, `enable` the portal group and save the configuration.',
    },
    check: eachTarget(
      ({ target, server, groups }, all) =>
        groups.length > 0 &&
        !groups.some(({ enabled }) => enabled) && {
          fix: [
            on(server, `targetcli iscsi/${target}/tpg1 enable && targetcli saveconfig`),
            ...all.map(({ initiator }) => on(initiator, 'systemctl restart iscsi')),
          ],
          ko: `${server.name}의 ${target} 타깃은 포털 그룹(TPG)이 모두 비활성화되어 있습니다.`,
          en: `Every portal group (TPG) of ${target} on ${server.name} is disabled.`,
        },
    ),
  },
  'open-target': {
    reason: {
      ko: '포털에 닿는 머신은 무엇이든 로그인해 클러스터의 디스크를 덮어쓸 수 있습니다.',
      en: "Any machine that reaches the portal can log in and overwrite the cluster's disks.",
    },
    source: 'targetcli(8), Configuring iSCSI: Authentication',
    cure: {
      ko: '노드마다 ACL을 만들고 `generate_node_acls=0`을 설정하거나, CHAP 인증을 요구합니다.',
      en: 'Create an ACL for each node and set `generate_node_acls=0`, or require CHAP.',
    },
    check: eachTarget(
      ({ target, server, groups }) =>
        groups.some(
          (group) =>
            group.enabled &&
            isOn(group, 'generate_node_acls') &&
            !isOn(group, 'demo_mode_write_protect') &&
            !isOn(group, 'authentication'),
        ) && {
          ko: `${server.name}의 ${target} 타깃이 인증 없이 모든 이니시에이터에 쓰기를 허용합니다(generate_node_acls=1, demo_mode_write_protect=0).`,
          en: `${target} on ${server.name} lets any initiator write without authentication (generate_node_acls=1, demo_mode_write_protect=0).`,
        },
    ),
  },
  'volatile-storage': {
    reason: {
      ko: '타깃 서버가 재부팅하면 디스크의 내용이 모두 사라집니다.',
      en: 'Everything on the disk is gone when the server reboots.',
    },
    source: 'targetcli(8), Backstores: Ramdisk',
    cure: {
      ko: '디스크에 있는 `block` 또는 `fileio` 백스토어를 사용합니다.',
      en: 'Use a `block` or `fileio` backstore on a disk.',
    },
    check: eachTarget(({ target, server, groups }) => {
      const exported = groups.flatMap(({ luns }) => luns.map(({ backstore }) => backstore));
      const volatile = lioOf(server).backstores.flatMap((backstore) => {
        const memory = exported.includes(backstore.id) && memoryOf(server, backstore);
        return memory ? `${backstore.name} (${memory})` : [];
      });
      if (volatile.length === 0) return false;
      return {
        ko: `${server.name}의 ${target} 타깃이 메모리에만 있는 백스토어를 내보냅니다: ${listed(volatile)}.`,
        en: `${target} on ${server.name} exports backstores that exist only in memory: ${listed(volatile)}.`,
      };
    }),
  },
} satisfies Record<string, Rule<San>>;
