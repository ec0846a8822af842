import { asTranslated, type Translated } from '../../text/translated';
import type { DisasterKind } from './disaster-kinds';
import type { PromiseFile } from './promise-schema';
import type { PromisedFault } from './promised-faults';
import type { SearchKind } from './search-kinds';
import { selectorName } from './selector-name';

export const FAULT_NAMES: Readonly<Record<PromisedFault | DisasterKind | SearchKind, Translated>> = {
  'power-off': { ko: '전원 차단', en: 'power loss' },
  reset: { ko: '리셋', en: 'reset' },
  reboot: { ko: '재부팅', en: 'reboot' },
  freeze: { ko: '머신 멈춤', en: 'freeze' },
  panic: { ko: '커널 패닉', en: 'kernel panic' },
  standby: { ko: '스탠바이', en: 'standby' },
  link: { ko: '링크 단절', en: 'cut link' },
  uplink: { ko: '케이블 분리', en: 'pulled cable' },
  isolate: { ko: '노드 고립', en: 'isolated node' },
  split: { ko: '네트워크 분할', en: 'network split' },
  'storage-path': { ko: '스토리지 경로 단절', en: 'cut storage path' },
  'quorum-device': { ko: '쿼럼 장치 중단', en: 'lost quorum device' },
  kill: { ko: '리소스 강제 종료', en: 'killed resource' },
  corosync: { ko: 'corosync 강제 종료', en: 'killed corosync' },
  'fence-outage': { ko: '펜싱 실패', en: 'failing fence device' },
  restart: { ko: '모든 머신 재시작', en: 'restart of all machines' },
  hang: { ko: '웹 서버 멈춤', en: 'hung web server' },
  'kill-database': { ko: '데이터베이스 강제 종료', en: 'killed database' },
  switch: { ko: '스위치 고장', en: 'dead switch' },
  bmc: { ko: 'BMC 고장', en: 'dead BMC' },
  pdu: { ko: 'PDU 고장', en: 'dead PDU' },
  disk: { ko: '디스크 고장', en: 'dead disk' },
  replication: { ko: '복제 단절 뒤 전원 차단', en: 'power loss after replication is cut' },
  blackout: { ko: '전체 정전', en: 'blackout' },
};

/** A Korean clause ends differently in the middle of a sentence and at its end. */
interface Claim {
  readonly joining: Translated;
  readonly final: Translated;
}

const ALL = new Intl.ListFormat('en');
const ANY = new Intl.ListFormat('en', { type: 'disjunction' });

const ALL_GOALS: Translated = { ko: '구성이', en: 'your setup' };
const SOME_GOALS: Translated = { ko: '구성 중 테스트한 부분이', en: 'the tested part of your setup' };

const withArticle = (name: string) => `${/^[aeiou]/.test(name) ? 'an' : 'a'} ${name}`;

/** A mount is named by its directory, and any other resource without its class and parameters. */
function serviceName(selector: string): Translated {
  const name = selectorName(selector);
  const directory = /^\S*Filesystem .*\bdirectory=(\S+)/.exec(name)?.[1];
  if (directory) return { ko: `${directory} 파일 시스템`, en: `the filesystem on ${directory}` };

  return asTranslated(name.replace(/ .*/, '').replace(/^(systemd|service|ocf|heartbeat):(\S+:)?/, ''));
}

function claimsOf(promise: PromiseFile): Claim[] {
  const { keepsWrites, staysUp, keepsQuorum, succeeds, keepsGoals } = promise;
  const [served, oneHolder, fencedBy] = [promise.served, promise.oneHolder, promise.fencedBy].map((selector) =>
    selector ? serviceName(selector) : undefined,
  );
  const claim = (en: string, start: string, joining: string, final: string): Claim => ({
    joining: { ko: `${start}${joining}, `, en },
    final: { ko: `${start}${final}.`, en },
  });
  const isSame = promise.oneHolder === promise.served;
  const goals = keepsGoals === 'all' ? ALL_GOALS : SOME_GOALS;
  const claims = [
    served && claim(`${served.en} still answers`, `${served.ko} 서비스가 `, '응답하고', '응답합니다'),
    oneHolder &&
      claim(
        `${isSame ? 'it' : oneHolder.en} runs on one node only`,
        `${isSame ? '' : `${oneHolder.ko} 서비스가 `}한 곳에서만 `,
        '실행되고',
        '실행됩니다',
      ),
    keepsWrites && claim('no confirmed write is lost', '완료된 쓰기가 ', '보존되고', '보존됩니다'),
    promise.keepsOrders &&
      claim(
        'customers can order and lose no order',
        '고객이 주문을 잃지 않고 계속 ',
        '주문할 수 있고',
        '주문할 수 있습니다',
      ),
    staysUp &&
      claim(
        `${ALL.format(staysUp)} ${staysUp.length > 1 ? 'stay' : 'stays'} up`,
        `${staysUp.join(', ')} 노드가 `,
        '살아남고',
        '살아남습니다',
      ),
    keepsQuorum && claim('one partition has quorum', '한 파티션이 쿼럼을 ', '유지하고', '유지합니다'),
    fencedBy && claim(`${fencedBy.en} does the fencing`, `${fencedBy.ko} 장치로 `, '펜싱하고', '펜싱합니다'),
    succeeds && claim('the lab’s own checks pass', '확인용 명령이 ', '성공하고', '성공합니다'),
    keepsGoals && claim(`${goals.en} works again`, `장애가 끝나면 ${goals.ko} 다시 `, '동작하고', '동작합니다'),
  ];
  return claims.flatMap((each) => each || []);
}

/** For example "After a power loss or a freeze, web still answers.". */
export function promiseTitle(promise: PromiseFile): Translated {
  const { under = [], underBoth } = promise;
  const claims = claimsOf(promise).map(({ joining, final }, at, all) => (at < all.length - 1 ? joining : final));
  const faults = [...under.map((kind) => [kind]), ...(underBoth ? [underBoth] : [])];
  const korean = faults.map((kinds) => kinds.map((kind) => FAULT_NAMES[kind].ko).join(' + '));
  const english = faults.map((kinds) => kinds.map((kind) => withArticle(FAULT_NAMES[kind].en)).join(' together with '));
  return {
    ko: `${korean.join(', ')} 후에도 ${claims.map(({ ko }) => ko).join('')}`,
    en: `After ${ANY.format(english)}, ${ALL.format(claims.map(({ en }) => en))}.`,
  };
}
