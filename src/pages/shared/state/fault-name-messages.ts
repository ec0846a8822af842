import type { Catalog } from '../../../text/translated';

/** The whole part of a fault's label that follows its machines, and its Korean. Labels are stored with the work, in English. */
const EFFECTS: readonly (readonly [RegExp, string])[] = [
  [/^power on$/, '전원 켜기'],
  [/^power off$/, '전원 끊기'],
  [/^power reset$/, '리셋'],
  [/^power crash$/, '커널 패닉'],
  [/^power shutdown$/, '종료'],
  [/^power reboot$/, '재부팅'],
  [/^power freeze$/, '머신 멈춤'],
  [/^power pause$/, '일시 정지'],
  [/^power thaw$/, '재개'],
  [/^cord to (PDU \S+) plugged in$/, '$1 전원 코드 꽂기'],
  [/^cord to (PDU \S+) unplugged$/, '$1 전원 코드 뽑기'],
  [/^(\S+) plugged in$/, '$1 케이블 꽂기'],
  [/^(\S+) unplugged$/, '$1 케이블 뽑기'],
  [/^cut$/, '링크 끊기'],
  [/^healed$/, '링크 복구'],
  [/^flapping (\S+) s$/, '플래핑 $1초'],
  [/^(\S+%) lost, (\S+ ms)$/, '패킷 손실 $1, 지연 $2'],
  [/^(\S+%) lost$/, '패킷 손실 $1'],
  [/^(\+\S+ ms)$/, '지연 $1'],
  [/^kill (.+)$/, '$1 강제 종료'],
  [/^stop (.+)$/, '$1 멈춤'],
  [/^continue (.+)$/, '$1 재개'],
  [/^disk fill$/, '디스크 가득 참'],
  [/^disk free$/, '디스크 공간 복구'],
  [/^disk slow$/, '느린 I/O'],
  [/^disk fast$/, '느린 I/O 해제'],
  [/^fence device fails$/, '펜싱 실패'],
  [/^fence device hangs$/, '펜싱 무응답'],
  [/^fence device works$/, '펜스 장치 복구'],
  [/^load (\S+)$/, '부하 $1'],
];

/** Undefined if the label of an undo step is not that of a fault. A command's has a prompt. */
function koreanFault(label: string): string | undefined {
  const [, machines, effect = ''] = /^([^#:]+): (.+)$/.exec(label) ?? [];
  if (machines === 'split') return `네트워크 분리: ${effect}`;

  const found = EFFECTS.find(([english]) => english.test(effect));
  return found && `${machines}: ${effect.replace(...found)}`;
}

export const faultNameMessages: Catalog<{ nameOf: typeof koreanFault }> = {
  en: { nameOf: () => undefined },
  ko: { nameOf: koreanFault },
};
