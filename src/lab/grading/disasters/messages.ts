import type { Translated } from '../../../text/translated';
import type { OrderFailure } from '../../../world/shop';
import type { DisasterKind } from '../../format/disaster-kinds';

const NAMES_SHOWN = 3;

const orders = (count: number) => `${count} ${count === 1 ? 'order' : 'orders'}`;
const some = (names: readonly string[]) =>
  `${names.slice(0, NAMES_SHOWN).join(', ')}${names.length > NAMES_SHOWN ? ', …' : ''}`;

/** What happens in a scenario. */
export const TITLES = {
  kill: (process: string, machine: string): Translated => ({
    ko: `${machine}의 ${process} 강제 종료`,
    en: `${process} is killed on ${machine}`,
  }),
  stop: (process: string, machine: string): Translated => ({
    ko: `${machine}의 ${process} 멈춤`,
    en: `${process} hangs on ${machine}`,
  }),
  power: (machine: string): Translated => ({ ko: `${machine} 전원 차단`, en: `${machine} loses its power` }),
  freeze: (machine: string): Translated => ({
    ko: `${machine} 머신이 멈췄다가 나중에 깨어남`,
    en: `${machine} freezes, and wakes later`,
  }),
  cable: (machine: string, nic: string, network: string): Translated => ({
    ko: `${machine}의 ${nic}(${network}) 케이블 분리`,
    en: `${machine} loses the cable of ${nic} (${network})`,
  }),
  switch: (network: string): Translated => ({
    ko: `${network} 네트워크의 스위치 고장`,
    en: `The switch of ${network} dies`,
  }),
  deadWithBmc: (machine: string): Translated => ({
    ko: `${machine} 머신과 BMC의 전원 동시 차단`,
    en: `${machine} dies together with its BMC`,
  }),
  frozenWithBmc: (machine: string): Translated => ({
    ko: `BMC가 응답하지 않는 ${machine} 머신이 멈췄다가 나중에 깨어남`,
    en: `${machine} freezes while its BMC is silent, and wakes later`,
  }),
  pdu: (address: string): Translated => ({ ko: `PDU ${address} 고장`, en: `The PDU at ${address} dies` }),
  disk: (machine: string, device: string): Translated => ({
    ko: `${machine}의 ${device} 디스크 고장`,
    en: `The disk ${device} of ${machine} dies`,
  }),
  systemDisk: (machine: string): Translated => ({
    ko: `${machine}의 시스템 디스크 고장`,
    en: `The system disk of ${machine} dies`,
  }),
  replication: (machine: string, isSudden: boolean): Translated => ({
    ko: `복제 링크가 끊기고 ${isSudden ? '곧바로' : '한참 뒤'} ${machine} 전원 차단`,
    en: `Replication is cut, and ${machine} loses its power ${isSudden ? 'a moment' : 'a while'} later`,
  }),
  blackout: { ko: '모든 머신의 전원이 나갔다가 들어옴', en: 'All machines lose their power, and get it back' },
  cutOffCopy: (keeper: string, machine: string, isSudden: boolean): Translated => ({
    ko: `${keeper}의 사본으로 가는 링크가 끊기고 ${isSudden ? '곧바로' : '한참 뒤'} ${machine} 전원 차단`,
    en: `The copy on ${keeper} is cut off, and ${machine} loses its power ${isSudden ? 'a moment' : 'a while'} later`,
  }),
  afterTakeover: ({ ko, en }: Translated, hadChores = false, isHeld = false): Translated => ({
    ko: `${ko}(페일오버와 ${hadChores ? '관리자의 ' : ''}복구를 한 번 거친 상태${isHeld ? ', 페일백은 막아 둠' : ''})`,
    en: `${en}, after an earlier takeover and ${hadChores ? "an administrator's " : ''}repair${isHeld ? ', with failback prevented' : ''}`,
  }),
  afterRestart: ({ ko, en }: Translated, standby: string): Translated => ({
    ko: `${standby} 머신이 꺼졌다 켜진 뒤 ${ko}`,
    en: `${en}, after ${standby} has been off and booted again`,
  }),
  whileOff: ({ ko, en }: Translated, machine: string): Translated => ({
    ko: `${machine} 머신이 꺼져 있는 동안 ${ko}`,
    en: `${en}, while ${machine} is off`,
  }),
  withRejoin: ({ ko, en }: Translated): Translated => ({
    ko: `${ko}, 이어서 관리자가 복구`,
    en: `${en}, and then an administrator restores the cluster`,
  }),
};

/** A tile's few words. */
export const OUTCOMES = {
  back: (seconds: number): Translated => ({ ko: `${seconds}초 만에 복구`, en: `back in ${seconds} s` }),
  backAfterPower: (seconds: number): Translated => ({
    ko: `전원 복구 ${seconds}초 뒤 재개`,
    en: `open ${seconds} s after power`,
  }),
  rescued: { ko: '관리자 조치 후 재개', en: 'reopened by hand' },
  withChores: ({ ko, en }: Translated): Translated => ({ ko: `${ko}, 수동 재합류`, en: `${en}, manual rejoin` }),
  noOutage: { ko: '중단 없음', en: 'no outage' },
  lost: (count: number): Translated => ({ ko: `주문 ${count}건 유실`, en: `${orders(count)} lost` }),
  closed: { ko: '계속 닫혀 있음', en: 'stayed closed' },
  late: (seconds: number): Translated => ({ ko: `${seconds}초 동안 닫힘`, en: `closed for ${seconds} s` }),
  torn: { ko: '파일 시스템 손상', en: 'file system damaged' },
  noList: { ko: '주문 조회 불가', en: 'no list of orders' },
  closedAlready: { ko: '이미 닫혀 있음', en: 'already closed' },
  notReplicating: { ko: '이미 복제 중단', en: 'already not replicating' },
  missingAlready: (count: number): Translated => ({
    ko: `이미 주문 ${count}건 없음`,
    en: `${orders(count)} already missing`,
  }),
  unjudged: { ko: '알 수 없음', en: 'can’t tell' },
};

const NO_WEB_SERVER = { ko: '웹 서버 없음', en: 'no web server to hit' };
const NO_MACHINE = { ko: '대상 머신 없음', en: 'no machine to hit' };

export const NOTHING_TO_HIT: Readonly<Record<DisasterKind, Translated>> = {
  kill: NO_WEB_SERVER,
  hang: NO_WEB_SERVER,
  'kill-database': { ko: '데이터베이스 없음', en: 'no database to hit' },
  'power-off': NO_MACHINE,
  freeze: NO_MACHINE,
  uplink: { ko: '끊을 케이블 없음', en: 'no cable to pull' },
  switch: { ko: '고객망만 사용', en: 'no switch of its own' },
  bmc: { ko: 'BMC 없음', en: 'no BMC to hit' },
  pdu: { ko: 'PDU 없음', en: 'no PDU to hit' },
  disk: { ko: '대상 디스크 없음', en: 'no disk to hit' },
  replication: { ko: '끊을 복제 없음', en: 'no replication to cut' },
  blackout: NO_MACHINE,
};

/** What the last customer met. */
export function turnedAway({ kind, machine, status }: Partial<OrderFailure> = {}): Translated {
  if (machine === undefined)
    return { ko: '쇼핑몰 주소에 응답하는 머신이 없었습니다.', en: "No machine answered at the shop's address." };

  if (kind === 'refused' || kind === 'prohibited')
    return { ko: `${machine} 머신이 연결을 거부했습니다.`, en: `${machine} refused the connection.` };
  if (kind === 'http-error')
    return {
      ko: `${machine} 머신이 HTTP ${status} 오류로 응답했습니다.`,
      en: `${machine} answered with HTTP ${status}.`,
    };
  if (kind === 'not-confirmed')
    return { ko: `${machine} 머신이 주문을 확정하지 않았습니다.`, en: `${machine} didn't confirm the order.` };

  return { ko: `${machine} 머신이 응답하지 않았습니다.`, en: `${machine} didn't answer.` };
}

export const MESSAGES = {
  lost: (names: readonly string[]): Translated => ({
    ko: `확정된 주문 ${names.length}건이 쇼핑몰의 목록에서 사라졌습니다(${some(names)}).`,
    en: `The shop no longer listed ${orders(names.length)} that it had confirmed (${some(names)}).`,
  }),
  lostLastOrders: {
    ko: '바쁜 쇼핑몰에서처럼 장애 직전 순간에 확정된 주문입니다. 손으로 넣은 주문은 저장되고 복제될 시간이 있어 재현되지 않을 수 있습니다.',
    en: 'They were confirmed in the instant before the fault, as in a busy shop. An order that you place by hand may have time to be saved and copied.',
  },
  outAlready: (machines: readonly string[]): Translated => ({
    ko: `장애를 일으키기 전부터 이전 프라이머리(${machines.join(', ')})가 잠금 파일 때문에 합류하지 못하고 있었습니다.`,
    en: `Even before any fault, a lock file kept a former primary (${machines.join(', ')}) out.`,
  }),
  closed: (within: number, seen: Translated): Translated => ({
    ko: `${within}초가 지나도 주문할 수 없었습니다. ${seen.ko}`,
    en: `After ${within} s, customers still couldn't order. ${seen.en}`,
  }),
  late: (seconds: number, within: number): Translated => ({
    ko: `고객이 ${seconds}초를 기다렸습니다. 허용 시간은 ${within}초입니다.`,
    en: `Customers waited for ${seconds} s, and ${within} s are allowed.`,
  }),
  wokeAlone: (machine: string): Translated => ({
    ko: `${machine} 머신은 실제로 꺼진 적이 없어서, 클러스터와 단절된 채 깨어났습니다.`,
    en: `Nothing had really switched ${machine} off, so it woke, cut off from its cluster.`,
  }),
  torn: (machine: string): Translated => ({
    ko: `${machine} 머신이 마운트한 사이에 내용이 바뀐 디스크에 그대로 썼습니다. 주문은 캐시에만 온전히 남아 있습니다.`,
    en: `${machine} wrote to a disk that had changed under its mount. Only a cache still had the orders whole.`,
  }),
  noList: { ko: '고객이 주문 목록을 받지 못했습니다.', en: "Customers didn't get the list of their orders." },
  closedAlready: (seen: Translated): Translated => ({
    ko: `장애를 일으키기 전부터 주문할 수 없었습니다. ${seen.ko}`,
    en: `Customers couldn't order even before any fault. ${seen.en}`,
  }),
  fickle: {
    ko: '장애를 일으키기 전부터 첫 주문 뒤로는 주문을 받지 않았습니다.',
    en: 'Even before any fault, the shop took no order after the first.',
  },
  missingAlready: (names: readonly string[]): Translated => ({
    ko: `장애를 일으키기 전부터 확정된 주문 ${names.length}건이 목록에 없었습니다(${some(names)}).`,
    en: `Even before any fault, the shop didn't list ${orders(names.length)} that it had confirmed (${some(names)}).`,
  }),
  restless: {
    ko: '쇼핑몰이 닫혔다 열리기를 반복해서 판정하지 못했습니다.',
    en: 'The shop kept closing and opening, so the outcome is not judged.',
  },
  impossible: { ko: '이 장애는 시뮬레이션하지 못했습니다.', en: 'This fault could not be simulated.' },
  unfinished: { ko: '테스트를 끝내지 못했습니다.', en: 'The test could not be finished.' },
  notSimulated: (what: string): Translated => ({
    ko: `페일오버의 결과를 바꿀 수 있는 설정이 시뮬레이션되지 않아 판정하지 않았습니다: ${what}.`,
    en: `The outcome is not judged, because ${what} could decide a failover and is not simulated.`,
  }),
  unsafeWrites: (setting: string): Translated => ({
    ko: `\`${setting}\` 설정에서는 실제 머신이 확정된 주문을 잃을 수 있습니다. 이 손실은 시뮬레이션되지 않아 판정하지 않았습니다.`,
    en: `With \`${setting}\`, real machines can lose confirmed orders. That loss is not simulated, so the outcome is not judged.`,
  }),
  strandedLog: {
    ko: '`pg_wal`이 데이터와 함께 보존되는 스토리지에 있지 않아, 실제 PostgreSQL은 최근 커밋을 잃거나 시작하지 못합니다. 이 손실은 시뮬레이션되지 않아 판정하지 않았습니다.',
    en: "`pg_wal` isn't on storage that survives with the data, so a real PostgreSQL would lose its latest commits or refuse to start. That is not simulated, so the outcome is not judged.",
  },
  skippedSync: {
    ko: '파일 시스템이 이미 있는 디스크에서 DRBD의 첫 동기화를 건너뛰었으므로, 실제 피어에는 쓸 수 있는 사본이 없습니다. 이 상태는 시뮬레이션되지 않아 판정하지 않았습니다.',
    en: "DRBD's first resync was skipped on a disk that already had the file system, so a real peer would have no usable copy. That is not simulated, so the outcome is not judged.",
  },
  notReplicating: {
    ko: '장애를 일으키기 전부터 주문이 복제되지 않고 있었습니다.',
    en: 'Even before any fault, the orders were not being replicated.',
  },
  unneeded: {
    ko: '지금 실행 중인 쇼핑몰에는 이 장애를 일으킬 대상이 없습니다. 나머지 장애를 모두 견디면 점수를 받습니다.',
    en: 'As it runs now, the shop has nothing that this fault could hit. It earns its points once all the others are survived.',
  },
  kept: (trials: number): Translated => ({
    ko: `모두 ${trials}차례의 테스트에서 확정된 주문을 하나도 잃지 않았습니다.`,
    en: `In ${trials} ${trials === 1 ? 'trial' : 'trials'}, no confirmed order was lost.`,
  }),
  waited: (seconds: number): Translated => ({
    ko: `고객은 최대 ${seconds}초를 기다렸습니다.`,
    en: `Customers waited for ${seconds} s at most.`,
  }),
  rescued: (machine: string, command: string): Translated => ({
    ko: `쇼핑몰은 테스트가 관리자를 대신해 ${machine}에서 \`${command}\` 명령을 실행한 뒤에야 다시 열렸습니다. 다른 노드가 승격된 적이 없고 이 노드의 데이터가 최신이어서 안전한 조치입니다. 실제로는 사람이 올 때까지 고객이 기다립니다.`,
    en: `The shop stayed closed until the test, as an administrator, typed \`${command}\` on ${machine}. That is safe only because no other node was promoted, so this one has the latest data. Real customers would wait for a person.`,
  }),
  chores: {
    demotion: (machines: readonly string[]): Translated => ({
      ko: `이전 프라이머리(${machines.join(' 또는 ')})가 계속 프라이머리로 실행됩니다. 관리자가 중지하고 데이터베이스를 다시 복사할 때까지 스플릿 브레인 상태입니다.`,
      en: `A former primary (${machines.join(' or ')}) still runs as a second primary. That is a split brain, until an administrator stops it and copies the database again.`,
    }),
    rebuild: (machines: readonly string[]): Translated => ({
      ko: `이전 프라이머리(${machines.join(' 또는 ')})는 관리자가 데이터베이스를 다시 복사해 줄 때까지 합류하지 못합니다.`,
      en: `A former primary (${machines.join(' or ')}) stays out until an administrator copies the database to it again.`,
    }),
    start: (machines: readonly string[]): Translated => ({
      ko: `다시 부팅한 노드(${machines.join(', ')})는 관리자가 클러스터를 시작해 줄 때까지 합류하지 못합니다.`,
      en: `A node that has booted again (${machines.join(', ')}) stays out until an administrator starts its cluster.`,
    }),
  },
  unreplaced: (machine: string): Translated => ({
    ko: `${machine} 머신이 곧바로 돌아와야만 쇼핑몰이 다시 열립니다. 실제 서버는 부팅에 몇 분이 걸릴 수 있으므로, 이 테스트에서는 펜싱된 뒤에 꺼진 채로 두었습니다.`,
    en: `The shop reopens only if ${machine} is back at once. A real server can take minutes to boot, so here it stayed off after it was fenced.`,
  }),
  ignoredStop: (resources: string): Translated => ({
    ko: `${resources} 리소스는 중지에 실패해도 무시하도록(on-fail=ignore) 설정되어 있습니다. 이 테스트에서는 중지가 실패하지 않지만, 실제 머신에서는 리소스가 두 곳에서 실행되어 주문을 잃을 수 있습니다.`,
    en: `A failed stop of ${resources} is ignored (on-fail=ignore). No stop fails in this test, but on real machines the resource could run twice and lose orders.`,
  }),
  bmcAnswered: {
    ko: '전원이 나간 머신의 BMC는 계속 응답했습니다.',
    en: 'The BMC of a machine without power went on answering.',
  },
  failsBack: (machine: string): Translated => ({
    ko: `${machine} 머신이 돌아오자마자 서비스를 되찾으므로, 넘겨받은 머신에는 이 장애를 일으켜 보지 못했습니다.`,
    en: `${machine} takes the shop back as soon as it returns, so this was not tried on a machine that had taken over.`,
  }),
  waitedForPower: (seconds: number): Translated => ({
    ko: `쇼핑몰은 전원이 들어오고 ${seconds}초 뒤에 다시 열렸습니다.`,
    en: `The shop opened again ${seconds} s after the power had returned.`,
  }),
};
