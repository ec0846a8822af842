import type { Catalog } from '../../../../text/translated';
import { and, are, list, type Names } from '../name-lists';
import type { StorageStep } from './statement';

type Steps = Record<StorageStep, (name: string, machines: Names) => string>;

const en = {
  locksHeld: (waiting: Names, holders: Names) =>
    `${are(waiting, 'waits', 'wait')} for locks until ${are(holders)} fenced`,
  writesRefused: (machines: Names) =>
    machines.length > 1
      ? `${and(machines)} still run, but the disk refuses their writes`
      : `${and(machines)} still runs, but the disk refuses its writes`,
  fencedMount: (machines: Names) =>
    machines.length > 1
      ? `${and(machines)} were fenced: their mounts remain, but the disk refuses their writes`
      : `${and(machines)} was fenced: its mount remains, but the disk refuses its writes`,
  awaitsGrace: (clients: Names) => `${are(clients, 'waits', 'wait')} for the NFS server’s grace period`,
  pathLost: 'One path is down, and writes go on over another',
  localExport: (paths: Names, machine: string) => `Files in ${and(paths)} stay on ${machine} if NFS moves`,
  noAcl: (server: string, machines: Names) => `${server} has no ACL for ${and(machines)}`,
  oldName: (machines: Names) => `iscsid on ${and(machines)} uses the old name`,
  writesFail: (machines: Names, path: string) => `Writes to ${path} fail on ${and(machines)}`,
  ownsGroup: (machine: string, group: string) => `${machine} owns the volume group ${group}`,
  loggedIn: (machines: Names) =>
    machines.length > 2
      ? `${machines.length} machines are logged in over iSCSI`
      : `${are(machines)} logged in over iSCSI`,
  sessionsDown: (machines: Names) => `An iSCSI session is down on ${and(machines)}`,
  exports: (server: string, luns: number) =>
    luns === 0 ? `${server} has a target without LUNs` : `${server} exports ${luns === 1 ? '1 LUN' : `${luns} LUNs`}`,
  step: {
    none: () => 'No disk is shared or mirrored yet',
    mirror: (_, primaries) => (primaries.length > 0 ? `DRBD is Primary on ${and(primaries)}` : 'DRBD has no Primary'),
    partition: (disk) => `${disk} has an empty partition`,
    'physical-volume': (disk) => `${disk} has a physical volume, but no volume group`,
    group: (group) => `The volume group ${group} has no volume yet`,
    volume: (volume) => `The volume ${volume} has no file system yet`,
    'file-system': (volume) => `${volume} has a file system, and is not mounted`,
    mounted: (volume, machines) => `${volume} is mounted on ${and(machines)}, but not by the cluster`,
  } satisfies Steps as Steps,
};

export type StorageMessages = typeof en;

const ko: StorageMessages = {
  locksHeld: (waiting, holders) => `${list(holders)} 펜싱이 끝날 때까지 ${list(waiting)}에서 잠금을 기다립니다`,
  writesRefused: (machines) => `${list(machines)} 노드는 켜져 있지만 디스크가 쓰기를 거부합니다`,
  fencedMount: (machines) => `펜싱된 ${list(machines)} 노드에 마운트는 남아 있지만 디스크가 쓰기를 거부합니다`,
  awaitsGrace: (clients) => `${list(clients)}에서 NFS 서버의 유예 기간이 끝나기를 기다립니다`,
  pathLost: '경로 하나가 끊겨 다른 경로로 쓰고 있습니다',
  localExport: (paths, machine) => `NFS가 이동해도 ${list(paths)}의 파일은 ${machine}에 남습니다`,
  noAcl: (server, machines) => `${server}에 ${list(machines)}의 ACL이 없습니다`,
  oldName: (machines) => `${list(machines)}의 iscsid가 이전 이름을 사용합니다`,
  writesFail: (machines, path) => `${list(machines)}에서 ${path}에 쓰지 못합니다`,
  ownsGroup: (machine, group) => `${group} 볼륨 그룹의 소유자는 ${machine}입니다`,
  loggedIn: (machines) =>
    machines.length > 2
      ? `머신 ${machines.length}대가 iSCSI로 로그인했습니다`
      : `${list(machines)}에서 iSCSI로 로그인했습니다`,
  sessionsDown: (machines) => `${list(machines)}의 iSCSI 세션이 끊겼습니다`,
  exports: (server, luns) =>
    luns === 0 ? `${server}의 타깃에 LUN이 없습니다` : `${server}에서 LUN ${luns}개를 내보냅니다`,
  step: {
    none: () => '아직 공유하거나 복제하는 디스크가 없습니다',
    mirror: (_, primaries) =>
      primaries.length > 0 ? `${list(primaries)}에서 DRBD가 Primary입니다` : 'DRBD에 Primary가 없습니다',
    partition: (disk) => `${disk}에 빈 파티션이 있습니다`,
    'physical-volume': (disk) => `${disk}에 물리 볼륨은 있지만 볼륨 그룹이 없습니다`,
    group: (group) => `${group} 볼륨 그룹에 아직 볼륨이 없습니다`,
    volume: (volume) => `${volume} 볼륨에 아직 파일 시스템이 없습니다`,
    'file-system': (volume) => `${volume} 볼륨에 파일 시스템이 있고, 마운트되지는 않았습니다`,
    mounted: (volume, machines) => `${list(machines)}에서 ${volume} 볼륨을 클러스터와 별개로 마운트했습니다`,
  },
};

export const storageMessages: Catalog<StorageMessages> = { en, ko };
