/**
 * Every behaviour of an earlier release that the simulator still has, newest first, as in CMake's policies.
 *
 * Stored work must open and replay, so some worlds keep what a later release has corrected. This table alone decides which.
 * The simulator only asks `isWaived`, and the manual's list and the notice to users are made from these rows.
 */
import { withLabelEnforcement } from '../../kernel/label-enforcement';
import {
  EVERY_PLUG,
  FIRST_VIRTUAL_HOST,
  LENIENT_ADDRESSES,
  LENIENT_AGENTS,
  LENIENT_DRBD_PROBE,
  LOOSE_DIRECTIVES,
  LOOSE_DRBD_FILES,
  MD5_UNDER_SCRAM,
  MILD_DATA_LOSS,
  MILD_MULTIPATH,
  QDEVICE_STAYS_DOWN,
  SBD_SYNC_TIMEOUT,
  SYSTEM_URI_FOR_USERS,
} from '../../kernel/waivers';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import {
  ALL,
  type Condition,
  LABS,
  LABS_OR_LENIENT_AGENTS,
  RUNNING_SBD,
  RUNNING_SHORT_KEY,
  STOPPED_SBD,
  WITH_DRBD_RESOURCE,
  WITH_LIBVIRT_USERS,
  WITH_LOOSE_DRBD_FILE,
  WITH_ONCE_ACCEPTED_ADDRESS,
  WITH_PDU,
  WITH_PDU_OR_VCENTER,
  WITH_POSTGRESQL,
  WITH_QUORUM_DEVICE,
  WITH_SERVER,
  WITH_THE_ERROR,
} from './conditions';
import { CHRONY_ERRORS, COROSYNC_ERRORS, type OverlookedErrors, SSHD_ERRORS } from './overlooked-errors';

/** The ways in which a world comes from an earlier release. */
export type Occasion =
  /** That release saved it. */
  | 'saved'
  /** A daemon that was started then still runs in it, whichever release saved it last. */
  | 'running'
  /** It is built again to replay that release's input. */
  | 'replayed'
  /** On the way to such a start: a lab's `topology`, the solution of the lab that it follows, and its own set-up. */
  | 'site'
  | 'solution'
  | 'setUp';

/** The properties of a process table that are false for earlier input. */
export type InputRule =
  'continuesLines' | 'recoversEditors' | 'abandonsLines' | 'cachesWrites' | 'sparesHereDocuments' | 'splitsPvNames';

/** Changes whose code loads on demand. */
export interface Rebuilder {
  withEarlierDefaults(world: World): Promise<World>;
  withEarlierPrograms(world: World): Promise<World>;
}

export interface EarlierBehaviour {
  /** The manual and the library show it, so it never changes. */
  readonly name: string;
  /** The first release without it. */
  readonly release: string;
  /** One sentence for users, about what such a world does. */
  readonly text: Translated;
  readonly worlds: Readonly<Partial<Record<Occasion, Condition>>>;

  // A row has one of the following.
  /** The mark that such a world carries. */
  readonly waiver?: string;
  /** Each error that is found becomes a waiver of its own, so that later mistakes are still refused. */
  readonly errors?: OverlookedErrors;
  /** Holds only while that release's input is replayed. */
  readonly input?: InputRule;
  /** Changes the contents of a start world. */
  readonly rebuild?: (world: World, rebuilder: Rebuilder) => World | Promise<World>;
}

export const EARLIER_BEHAVIOURS: readonly EarlierBehaviour[] = [
  {
    name: 'colons-in-pv-names',
    release: '1.4.0',
    text: {
      ko: 'pvmove와 lvcreate 등이 콜론이 든 장치 이름을 받아들이지만, 실제 명령은 콜론 뒤를 익스텐트 범위로 읽습니다.',
      en: 'Commands such as pvmove and lvcreate accept a device name with colons, while the real ones read the rest as a range of extents.',
    },
    worlds: { replayed: ALL },
    input: 'splitsPvNames',
  },
  {
    name: 'qdevice-stays-down',
    release: '1.4.0',
    text: {
      ko: '강제 종료된 corosync가 멈춘 채로 남지만, 실제 노드에서는 쿼럼 장치의 서비스가 corosync를 다시 시작합니다.',
      en: 'A killed corosync stays down, while on a real node the quorum device’s service starts it again.',
    },
    worlds: { setUp: WITH_QUORUM_DEVICE },
    waiver: QDEVICE_STAYS_DOWN,
  },
  {
    name: 'loose-drbd-files',
    release: '1.4.0',
    text: {
      ko: 'drbdadm이 두 번 나오는 섹션이나 설정, 그리고 다른 DRBD 버전의 옵션을 받아들입니다.',
      en: 'drbdadm accepts a section or setting that appears twice, and the options of another DRBD version.',
    },
    worlds: { saved: WITH_LOOSE_DRBD_FILE },
    waiver: LOOSE_DRBD_FILES,
  },
  {
    name: 'lenient-addresses',
    release: '1.4.0',
    text: {
      ko: 'Debian의 IPaddr가 nic 없이도 eth0 외의 인터페이스를 쓰고, apache 에이전트가 wget 없이도 루프백 밖의 상태 URL을 읽습니다.',
      en: 'Debian’s IPaddr needs no nic outside eth0, and the apache agent needs no wget for a status URL outside the loopback.',
    },
    worlds: { saved: WITH_ONCE_ACCEPTED_ADDRESS },
    waiver: LENIENT_ADDRESSES,
  },
  {
    name: 'every-plug',
    release: '1.3.0',
    text: {
      ko: '펜스 에이전트가 지정한 플러그를 모두 끄고 켜지만, 실제 에이전트 중에는 하나만 처리하는 것도 있습니다.',
      en: 'Fence agents switch every plug that they are given, while some real ones switch only one.',
    },
    worlds: { saved: WITH_PDU_OR_VCENTER, replayed: WITH_PDU_OR_VCENTER, site: WITH_PDU },
    waiver: EVERY_PLUG,
  },
  {
    name: 'mild-data-loss',
    release: '1.3.0',
    text: {
      ko: '전원이 끊기거나 두 노드가 한 디스크에 함께 써도 데이터를 실제보다 적게 잃습니다.',
      en: 'A power cut or a second writer destroys less data than on real machines.',
    },
    worlds: { saved: LABS, replayed: LABS, setUp: ALL },
    waiver: MILD_DATA_LOSS,
  },
  {
    name: 'lenient-drbd-probe',
    release: '1.3.0',
    text: {
      ko: 'DRBD 리소스가 클론이 아니어도 프로브에 성공합니다.',
      en: 'A DRBD resource passes its probe even if it is not a clone.',
    },
    worlds: { saved: LABS, replayed: LABS, solution: WITH_DRBD_RESOURCE, setUp: ALL },
    waiver: LENIENT_DRBD_PROBE,
  },
  {
    name: 'mild-multipath',
    release: '1.3.0',
    text: {
      ko: 'multipathd가 활성 볼륨의 디스크에는 맵을 만들지 않습니다.',
      en: 'multipathd makes no map over the disk of an active volume.',
    },
    worlds: { saved: LABS, replayed: LABS, setUp: ALL },
    waiver: MILD_MULTIPATH,
  },
  {
    name: 'first-virtual-host',
    release: '1.3.0',
    text: {
      ko: 'Apache가 주소가 정확히 일치하는 가상 호스트보다 먼저 나온 가상 호스트를 우선합니다.',
      en: 'Apache takes the first virtual host that fits, even if a later one has the exact address.',
    },
    worlds: { saved: LABS, replayed: ALL },
    waiver: FIRST_VIRTUAL_HOST,
  },
  {
    name: 'lenient-agents',
    release: '1.3.0',
    text: {
      ko: '실제 리소스 에이전트라면 실패할 일부 상황에서도 에이전트가 성공합니다.',
      en: 'Resource agents succeed in some states in which the real ones fail.',
    },
    worlds: { saved: LABS_OR_LENIENT_AGENTS, replayed: ALL, setUp: ALL },
    waiver: LENIENT_AGENTS,
  },
  {
    name: 'debian-arping',
    release: '1.3.0',
    text: {
      ko: 'Debian 머신에 arping이 처음부터 설치되어 있습니다.',
      en: 'Debian machines have arping from the start.',
    },
    worlds: { replayed: ALL },
    rebuild: (world, rebuilder) => rebuilder.withEarlierPrograms(world),
  },
  {
    name: 'uncached-writes',
    release: '1.3.0',
    text: {
      ko: '시스템 디스크나 GFS2에 방금 쓴 파일이 전원이 끊겨도 남습니다.',
      en: 'A fresh file on the system disk or on GFS2 survives a power cut.',
    },
    worlds: { replayed: ALL },
    input: 'cachesWrites',
  },
  {
    name: 'history-in-here-documents',
    release: '1.3.0',
    text: {
      ko: 'bash가 히어 도큐먼트 안에서도 !를 히스토리로 확장합니다.',
      en: 'bash expands ! from the history inside here-documents too.',
    },
    worlds: { replayed: ALL },
    input: 'sparesHereDocuments',
  },
  {
    name: 'no-editor-recovery',
    release: '1.2.0',
    text: {
      ko: '편집기가 복구 파일을 남기지 않습니다.',
      en: 'Editors leave no recovery files.',
    },
    worlds: { replayed: ALL },
    input: 'recoversEditors',
  },
  {
    name: 'line-after-interrupt',
    release: '1.2.0',
    text: {
      ko: 'Ctrl-C를 눌러도 그 줄의 나머지 명령이 실행됩니다.',
      en: 'The rest of a line runs after Ctrl-C.',
    },
    worlds: { replayed: ALL },
    input: 'abandonsLines',
  },
  {
    name: 'loose-directives',
    release: '1.1.1',
    text: {
      ko: '웹, 데이터베이스, 메일 서버가 철자나 형식이 틀린 일부 설정을 받아들입니다.',
      en: 'Web, database and mail servers accept some misspelt or malformed directives.',
    },
    worlds: { saved: WITH_SERVER, replayed: ALL },
    waiver: LOOSE_DIRECTIVES,
  },
  {
    name: 'chrony-errors',
    release: '1.1.1',
    text: {
      ko: '설정에 철자가 틀린 항목이 있어도 chronyd가 시작됩니다.',
      en: 'chronyd starts despite a misspelt directive.',
    },
    worlds: { saved: WITH_THE_ERROR },
    errors: CHRONY_ERRORS,
  },
  {
    name: 'sshd-errors',
    release: '1.1.1',
    text: {
      ko: '설정에 오류가 있어도 sshd가 시작됩니다.',
      en: 'sshd starts despite an error in its configuration.',
    },
    worlds: { saved: WITH_THE_ERROR },
    errors: SSHD_ERRORS,
  },
  {
    name: 'no-line-continuation',
    release: '1.1.0',
    text: {
      ko: '백슬래시로 끝나는 줄이 다음 줄을 기다리지 않고 바로 실행됩니다.',
      en: 'A typed line that ends in a backslash runs at once.',
    },
    worlds: { replayed: ALL },
    input: 'continuesLines',
  },
  {
    name: 'system-uri-for-users',
    release: '0.13.0',
    text: {
      ko: 'virsh가 root가 아닌 사용자도 기본적으로 qemu:///system에 연결합니다.',
      en: 'virsh connects every user to qemu:///system by default, and not only root.',
    },
    worlds: { saved: WITH_LIBVIRT_USERS },
    waiver: SYSTEM_URI_FOR_USERS,
  },
  {
    name: 'md5-under-scram',
    release: '0.12.1',
    text: {
      ko: 'PostgreSQL이 SCRAM 규칙에서도 MD5 암호를 받아들입니다.',
      en: 'PostgreSQL accepts an MD5 password under a SCRAM rule.',
    },
    worlds: { saved: WITH_POSTGRESQL },
    waiver: MD5_UNDER_SCRAM,
  },
  {
    name: 'corosync-errors',
    release: '0.8.0',
    text: {
      ko: '설정이나 키에 오류가 있어도 corosync가 시작됩니다.',
      en: 'corosync starts despite an error in its configuration or key.',
    },
    worlds: { saved: WITH_THE_ERROR, running: RUNNING_SHORT_KEY },
    errors: COROSYNC_ERRORS,
  },
  {
    name: 'unenforced-labels',
    release: '0.6.0',
    text: {
      ko: 'SELinux 파일 레이블이 접근을 막지 않습니다.',
      en: 'SELinux’s file labels deny no access.',
    },
    worlds: { replayed: ALL },
    rebuild: (world) => withLabelEnforcement(world, false),
  },
  {
    name: 'sbd-sync-timeout',
    release: '0.5.0',
    text: {
      ko: 'sbd가 쿼럼 장치의 sync_timeout을 자신의 워치독 타임아웃과 비교하지 않습니다.',
      en: 'sbd doesn’t compare a quorum device’s sync_timeout with its watchdog timeout.',
    },
    worlds: { saved: STOPPED_SBD, running: RUNNING_SBD },
    waiver: SBD_SYNC_TIMEOUT,
  },
  {
    name: 'no-build-defaults',
    release: '0.3.0',
    text: {
      ko: 'Pacemaker에 resource-stickiness=1 같은 배포판 기본값이 없습니다.',
      en: 'Pacemaker lacks its distribution’s defaults, such as resource-stickiness=1.',
    },
    worlds: { replayed: ALL },
    rebuild: (world, rebuilder) => rebuilder.withEarlierDefaults(world),
  },
];
