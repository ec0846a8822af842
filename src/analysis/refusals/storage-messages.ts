import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import type { Wordings } from './wording';

export const STORAGE = {
  'record.missing': ({ machine }) => ({
    ko: `${machine}에 해당하는 노드 레코드가 없습니다. 레코드는 타깃을 검색(discovery)할 때 만들어집니다.`,
    en: `${machine} has no matching node record. Records are made by discovery.`,
    look: 'iscsiadm -m node',
  }),
  'target.unknown': ({ machine, subject: iqn }) => ({
    ko: `${machine}에 ${iqn} 타깃이 없습니다.`,
    en: `${machine} has no target ${iqn}.`,
    look: 'targetcli ls /iscsi',
  }),
  'target.portal': ({ subject: iqn, detail: portal }) => ({
    ko: `${iqn} 타깃에는 ${portal} 포털을 가진 활성 TPG가 없습니다.`,
    en: `The target ${iqn} has no enabled TPG with the portal ${portal}.`,
    look: 'targetcli ls /iscsi',
  }),
  'target.none-offered': ({ machine, subject: initiator }) => ({
    ko: `${machine}에 ${initiator} 이니시에이터에게 알려 줄 타깃이 없습니다.`,
    en: `${machine} offers no target to ${initiator}.`,
    look: 'targetcli ls /iscsi',
  }),
  'acl.missing': ({ machine, subject: initiator }) => ({
    ko: `${machine}의 타깃에 이니시에이터가 제시한 이름(${initiator})의 ACL이 없습니다.`,
    en: `The target on ${machine} has no ACL for ${initiator}, the name that the initiator presents.`,
    look: 'targetcli ls /iscsi',
  }),
  'lun.none': ({ machine, subject: initiator }) => ({
    ko: `로그인은 되지만 ${machine}에서 ${initiator} 이니시에이터에 매핑된 LUN이 없습니다.`,
    en: `The login is accepted, but ${machine} maps no LUN to ${initiator}.`,
    look: 'targetcli ls /iscsi',
  }),
  'password.chap': ({ machine, detail: user }) => ({
    ko: `CHAP 사용자(${user}) 또는 암호가 ${machine}의 타깃에 설정된 것과 다릅니다.`,
    en: `The CHAP user ${user} or its password is not what the target on ${machine} has.`,
    look: 'dmesg | tail',
  }),
  'password.chap-missing': ({ machine }) => ({
    ko: `${machine}의 타깃은 CHAP 인증을 요구하지만 이니시에이터가 인증하지 않습니다.`,
    en: `The target on ${machine} requires CHAP, and the initiator offers none.`,
    look: 'dmesg | tail',
  }),
  'password.chap-mutual': ({ machine }) => ({
    ko: `${machine}의 상호 CHAP 응답이 이니시에이터가 기대하는 것과 다릅니다.`,
    en: `The answer of ${machine} in mutual CHAP is not what the initiator expects.`,
    look: 'journalctl -u iscsid -n 5',
    lookOn: 'client',
  }),
  'password.chap-unwanted': ({ machine }) => ({
    ko: `이니시에이터는 CHAP 인증을 요구하지만 ${machine}의 타깃은 인증이 꺼져 있습니다.`,
    en: `The initiator insists on CHAP, but the target on ${machine} has authentication off.`,
    look: 'targetcli ls /iscsi',
  }),
  'export.denied': ({ machine, subject: path, detail: client }) => ({
    ko: `${machine}에서 ${path} 디렉터리를 ${client} 주소에 내보내지 않습니다.`,
    en: `${machine} doesn't export ${path} to ${client}.`,
    look: 'exportfs -v',
  }),
  'export.missing': ({ machine, subject: path, detail: client }) => ({
    ko: `${machine}에서 ${client} 주소에 내보낸 것 가운데 ${path} 디렉터리가 없습니다.`,
    en: `${path} is not among the directories that ${machine} exports to ${client}.`,
    look: 'exportfs -v',
  }),
  'mount-point.missing': ({ machine, subject: path }) => ({
    ko: `${machine}에 ${path} 디렉터리가 없습니다.`,
    en: `${machine} has no directory ${path}.`,
    look: `ls -ld ${quote(path)}`,
  }),
  'device.missing': ({ machine, subject: device }) => ({
    ko: `${machine}에 ${device} 블록 장치가 없습니다.`,
    en: `${machine} has no block device ${device}.`,
    look: 'lsblk -f',
  }),
  'device.busy': ({ machine, subject: device }) => ({
    ko: `${machine}의 ${device} 장치는 이미 다른 용도로 쓰이고 있습니다.`,
    en: `${device} on ${machine} is already in use.`,
    look: `lsblk ${quote(device)}`,
  }),
  'device.io': ({ machine, subject: device }) => ({
    ko: `${machine}에서 ${device} 장치의 I/O가 실패하거나 멈춰 있습니다.`,
    en: `I/O to ${device} fails or hangs on ${machine}.`,
    look: 'dmesg | tail',
  }),
  'filesystem.none': ({ subject: device }) => ({
    ko: `${device} 장치에 파일 시스템이 없습니다.`,
    en: `There is no file system on ${device}.`,
    look: `lsblk -f ${quote(device)}`,
  }),
  'filesystem.type': ({ subject: device, detail: type }) => ({
    ko: `${device} 장치의 내용은 ${type} 형식인데 다른 형식으로 마운트하려고 했습니다.`,
    en: `${device} holds ${type}, but the mount asks for another type.`,
    look: `blkid ${quote(device)}`,
  }),
  'filesystem.other': ({ subject: device, detail: type }) => ({
    ko: `${device} 장치의 내용은 ${type} 형식이며, 마운트할 수 있는 파일 시스템이 아닙니다.`,
    en: `${device} holds ${type}, which is not a mountable file system.`,
    look: `blkid ${quote(device)}`,
  }),
  'filesystem.driver': ({ machine, subject: type }) => ({
    ko: `${machine}의 커널이 ${type} 파일 시스템 형식을 알지 못합니다.`,
    en: `The kernel of ${machine} doesn't know the file system type ${type}.`,
    look: 'cat /proc/filesystems',
  }),
  'filesystem.helper': ({ machine, subject: program }) => ({
    ko: `${machine}에 NFS 마운트에 필요한 ${program} 프로그램이 없습니다.`,
    en: `${machine} lacks ${program}, which mounts NFS shares.`,
    look: `ls -l ${quote(program)}`,
  }),
  'filesystem.option': ({ subject: option, detail: type }) => ({
    ko: `${type} 파일 시스템에는 ${option} 마운트 옵션이 없습니다.`,
    en: `${type} has no mount option ${option}.`,
    look: 'dmesg | tail',
  }),
  'filesystem.damaged': ({ subject: device }) => ({
    ko: `${device} 장치의 파일 시스템이 손상되었습니다.`,
    en: `The file system on ${device} is damaged.`,
    look: 'dmesg | tail',
  }),
  'filesystem.duplicate': ({ machine }) => ({
    ko: `UUID가 같은 파일 시스템이 ${machine}에 이미 마운트되어 있습니다.`,
    en: `A file system with the same UUID is already mounted on ${machine}.`,
    look: 'lsblk -f',
  }),
  'filesystem.oversized': ({ subject: device }) => ({
    ko: `파일 시스템이 ${device} 장치보다 큽니다.`,
    en: `The file system is larger than its device, ${device}.`,
    look: 'dmesg | tail',
  }),
  'lock.no-dlm': ({ machine }) => ({
    ko: `${machine}에서 DLM이 실행 중이 아닙니다.`,
    en: `DLM is not running on ${machine}.`,
    look: 'dlm_tool status',
  }),
  'lock.cluster': ({ subject: table, detail: cluster }) => ({
    ko: `잠금 테이블(${table})의 클러스터 이름이 이 클러스터(${cluster})와 다릅니다.`,
    en: `The lock table ${table} names another cluster than this one, ${cluster}.`,
    look: 'dmesg | tail',
  }),
  'lock.quorum': ({ machine }) => ({
    ko: `${machine}의 DLM이 쿼럼을 기다리고 있습니다.`,
    en: `DLM on ${machine} is waiting for quorum.`,
    look: 'dlm_tool status',
  }),
  'lock.fencing': ({ machine }) => ({
    ko: `${machine}의 DLM이 장애 노드의 펜싱을 기다리고 있습니다.`,
    en: `DLM on ${machine} is waiting for a failed node to be fenced.`,
    look: 'dlm_tool ls',
  }),
  'lock.no-lvmlockd': ({ machine, subject: group }) => ({
    ko: `${group} 볼륨 그룹은 공유 볼륨 그룹인데 ${machine}에서 use_lvmlockd 설정이 꺼져 있습니다.`,
    en: `${group} is a shared volume group, but use_lvmlockd is off on ${machine}.`,
    look: 'lvmconfig --typeconfig full global/use_lvmlockd',
  }),
  'lock.not-started': ({ machine, subject: group }) => ({
    ko: `${machine}에서 ${group} 볼륨 그룹의 잠금 공간(lockspace)이 시작되지 않았습니다.`,
    en: `The lockspace of ${group} is not started on ${machine}.`,
    look: 'dlm_tool ls',
  }),
  'lock.held': ({ subject: volume }) => ({
    ko: `다른 노드가 ${volume} 볼륨에 충돌하는 잠금을 가지고 있습니다.`,
    en: `Another node holds a conflicting lock on ${volume}.`,
    look: 'lvmlockctl -i',
  }),
  'journal.none-free': ({ detail: count }) => ({
    ko: `파일 시스템의 저널 ${count}개를 모두 다른 노드가 쓰고 있습니다.`,
    en: `Each node needs a journal. The file system has ${count}, and none is free.`,
    look: 'dmesg | tail',
  }),
  'volume-group.unseen': ({ machine, subject: group }) => ({
    ko: `${machine}의 LVM이 읽는 장치에는 ${group} 볼륨 그룹이 없습니다.`,
    en: `None of the devices that LVM reads on ${machine} holds a volume group ${group}.`,
    look: 'pvs -a; lsblk',
  }),
  'volume-group.exported': ({ subject: group }) => ({
    ko: `${group} 볼륨 그룹이 내보낸(exported) 상태입니다.`,
    en: `The volume group ${group} is exported.`,
    look: `vgs ${quote(group)}`,
  }),
  'volume-group.partial': ({ machine, subject: group }) => ({
    ko: `${machine}에서 ${group} 볼륨 그룹의 물리 볼륨 일부가 보이지 않습니다.`,
    en: `A physical volume of ${group} is missing on ${machine}.`,
    look: 'pvs',
  }),
  'volume-group.duplicate': ({ machine, subject: group }) => ({
    ko: `${machine}에서 ${group} 볼륨 그룹의 물리 볼륨이 여러 장치에 중복되어 보입니다.`,
    en: `${machine} sees a physical volume of ${group} on several devices.`,
    look: 'pvs',
  }),
  'volume-group.no-volume': ({ subject: group, detail: volume }) => ({
    ko: `${group} 볼륨 그룹에 ${volume} 논리 볼륨이 없습니다.`,
    en: `The volume group ${group} has no logical volume ${volume}.`,
    look: `lvs ${quote(group)}`,
  }),
  'owner.foreign': ({ machine, subject: group, detail: owner }) => ({
    ko: `${group} 볼륨 그룹의 시스템 ID(${owner})가 ${machine}의 것이 아닙니다.`,
    en: `${group} belongs to the system ID ${owner}, which is not that of ${machine}.`,
    look: 'vgs --foreign -o +systemid; lvm systemid',
  }),
  'owner.unlisted': ({ machine, subject: volume }) => ({
    ko: `${machine}의 volume_list 설정이 ${volume} 볼륨을 허용하지 않습니다.`,
    en: `The volume_list of ${machine} doesn't include ${volume}.`,
    look: 'lvmconfig activation/volume_list',
  }),
} satisfies Partial<Wordings>;
