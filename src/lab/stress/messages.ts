import type { Translated } from '../format/schema';
import type { SinglePoint, Symptom } from './finding';
import type { Scenario, StressFault } from './scenarios';

const list = (names: readonly string[]) => names.join(', ');

export function scenarioTitle({ faults }: Scenario): Translated {
  if (faults.length === 0) return { ko: '장애 없음', en: 'No fault' };
  const titles = faults.map(faultTitle);
  return { ko: titles.map(({ ko }) => ko).join(' → '), en: titles.map(({ en }) => en).join(', then ') };
}

function faultTitle(fault: StressFault): Translated {
  switch (fault.kind) {
    case 'power-off':
      return { ko: `${fault.machine} 전원 차단`, en: `${fault.machine} loses power` };
    case 'freeze':
      return { ko: `${fault.machine} 멈춤`, en: `${fault.machine} freezes` };
    case 'isolate':
      return { ko: `${fault.machine} 네트워크 고립`, en: `${fault.machine} is isolated` };
    case 'split': {
      const sides = fault.sides.map(list).join(' | ');
      return { ko: `네트워크 분할: ${sides}`, en: `Split: ${sides}` };
    }
    case 'kill':
      return { ko: `${fault.resource} 강제 종료`, en: `${fault.resource} is killed` };
    case 'move':
      return {
        ko: `${fault.service} 강제 이동: ${fault.machine}`,
        en: `${fault.service} is forced onto ${fault.machine}`,
      };
    case 'storage-path':
      return {
        ko: `${fault.machine}–${fault.server} 스토리지 경로 단절 (${fault.network})`,
        en: `${fault.machine} loses its storage path to ${fault.server} (${fault.network})`,
      };
    case 'storage-server':
      return { ko: `스토리지 서버 ${fault.machine} 전원 차단`, en: `Storage server ${fault.machine} loses power` };
    case 'quorum-device':
      return { ko: `쿼럼 장치 ${fault.machine} 전원 차단`, en: `Quorum device ${fault.machine} loses power` };
    case 'cold-restart':
      return { ko: '전체 정전 후 재시작', en: 'Cold restart of everything' };
  }
}

export function symptomText(symptom: Symptom): Translated {
  switch (symptom.kind) {
    case 'not-running':
      return {
        ko: `${symptom.service} 서비스가 장애를 일으키기 전부터 동작하지 않습니다.`,
        en: `${symptom.service} is down before any fault.`,
      };
    case 'not-recovered':
      return { ko: `${symptom.service} 서비스가 복구되지 않습니다.`, en: `${symptom.service} doesn't come back.` };
    case 'unreachable': {
      const { service, machine, address, port } = symptom;
      const at = port === null ? address : `${address}:${port}`;
      return {
        ko: `${service} 서비스가 ${machine}에서 실행 중이지만 ${at}에 접속할 수 없습니다.`,
        en: `${service} runs on ${machine}, but a client gets no answer at ${at}.`,
      };
    }
    case 'cannot-start':
      return {
        ko: `${symptom.resource} 리소스를 ${symptom.machine}에서 시작할 수 없습니다.`,
        en: `${symptom.resource} can't start on ${symptom.machine}.`,
      };
    case 'cannot-stop':
      return {
        ko: `${symptom.resource} 리소스를 ${symptom.machine}에서 중지할 수 없습니다.`,
        en: `${symptom.resource} can't stop on ${symptom.machine}.`,
      };
    case 'not-fenced':
      return {
        ko: `연결이 끊긴 ${symptom.machine} 노드가 펜싱되지 않습니다.`,
        en: `${symptom.machine} is lost and never fenced.`,
      };
    case 'wrong-machine-fenced':
      return {
        ko: `${symptom.target} 노드를 펜싱하면 ${symptom.machine} 머신의 전원이 꺼집니다.`,
        en: `Fencing ${symptom.target} cuts the power of ${symptom.machine}.`,
      };
    case 'fence-race':
      return {
        ko: `${list(symptom.machines)} 노드가 거의 동시에 서로를 펜싱하므로 양쪽 모두 꺼질 수 있습니다.`,
        en: `The two sides race to fence each other, so both can lose power: ${list(symptom.machines)}.`,
      };
    case 'fence-loop':
      return {
        ko: `펜싱된 노드가 부팅한 뒤 상대편을 다시 펜싱합니다: ${list(symptom.machines)}`,
        en: `A fenced node boots and fences the other side in turn: ${list(symptom.machines)}.`,
      };
    case 'active-twice':
      return {
        ko: `여러 노드에서 동시에 활성화됩니다: ${symptom.what} (${list(symptom.machines)})`,
        en: `${symptom.what} is active on several nodes at once: ${list(symptom.machines)}.`,
      };
    case 'lost-writes':
      return {
        ko: `${symptom.service} 서비스에서 완료된 쓰기 ${symptom.written}건 중 ${symptom.lost}건이 사라집니다.`,
        en: `${symptom.service} loses ${symptom.lost} of ${symptom.written} confirmed writes.`,
      };
    case 'unfinished':
      return {
        ko: '작업량 한도를 넘어 시나리오를 끝내지 못했습니다. 끝나지 않는 스크립트가 있는지 확인합니다.',
        en: 'The scenario exceeded its work limit. Look for a script that never ends.',
      };
  }
}

export function singlePointText(point: SinglePoint): Translated {
  return point.kind === 'storage-server'
    ? {
        ko: `공유 디스크를 제공하는 iSCSI 타깃이 ${point.machine} 하나뿐입니다.`,
        en: `${point.machine} is the only iSCSI target for its disks.`,
      }
    : {
        ko: `${point.machine}에서 ${point.server}의 디스크로 가는 경로가 하나뿐입니다.`,
        en: `${point.machine} has only one path to the disks of ${point.server}.`,
      };
}
