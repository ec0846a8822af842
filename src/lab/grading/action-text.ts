import type { Fault, FaultOf, PowerAction } from '../../faults/fault';
import type { Translated } from '../../text/translated';
import type { ActionFile } from '../format/schema';
import { faultOf } from './actions';

const POWER: Readonly<Record<PowerAction, (machine: string) => Translated>> = {
  on: (machine) => ({ ko: `${machine}의 전원을 켰습니다.`, en: `${machine} was powered on.` }),
  off: (machine) => ({ ko: `${machine}의 전원을 끊었습니다.`, en: `${machine} lost its power.` }),
  reset: (machine) => ({ ko: `${machine}의 리셋 버튼을 눌렀습니다.`, en: `${machine} was reset.` }),
  crash: (machine) => ({ ko: `${machine}에서 커널 패닉이 일어났습니다.`, en: `The kernel of ${machine} crashed.` }),
  shutdown: (machine) => ({ ko: `${machine} 머신을 종료했습니다.`, en: `${machine} was shut down.` }),
  reboot: (machine) => ({ ko: `${machine} 머신을 재부팅했습니다.`, en: `${machine} was rebooted.` }),
  freeze: (machine) => ({ ko: `${machine} 머신을 멈췄습니다.`, en: `${machine} was frozen.` }),
  pause: (machine) => ({ ko: `${machine} 머신을 일시 정지했습니다.`, en: `${machine} was paused.` }),
  thaw: (machine) => ({ ko: `${machine} 머신을 재개했습니다.`, en: `${machine} was resumed.` }),
};

const SIGNALS = {
  kill: { ko: '강제 종료했습니다', en: 'killed' },
  stop: { ko: '멈췄습니다', en: 'stopped' },
  continue: { ko: '재개했습니다', en: 'resumed' },
};

const DISKS = {
  fill: { ko: '가득 채웠습니다', en: 'filled up' },
  free: { ko: '비웠습니다', en: 'freed' },
  slow: { ko: '느리게 했습니다', en: 'slowed down' },
  fast: { ko: '원래 속도로 되돌렸습니다', en: 'restored to its normal speed' },
};

const FENCE_STATES = {
  fails: { ko: '실패하게', en: 'fail' },
  hangs: { ko: '응답하지 않게', en: 'hang' },
  works: { ko: '다시 동작하게', en: 'work again' },
};

function linkText({ from, to, cut, loss, delay, flap }: FaultOf<'link'>): Translated {
  const link =
    to === undefined
      ? { ko: `${from}의 링크`, en: `The links of ${from} were` }
      : { ko: `${from}에서 ${to}까지의 링크`, en: `The link from ${from} to ${to} was` };
  if (cut) return { ko: `${link.ko}를 끊었습니다.`, en: `${link.en} cut.` };
  return loss || delay || flap
    ? { ko: `${link.ko}를 불안정하게 했습니다.`, en: `${link.en} degraded.` }
    : { ko: `${link.ko}를 복구했습니다.`, en: `${link.en} restored.` };
}

function faultText(fault: Fault): Translated {
  switch (fault.kind) {
    case 'power':
      return POWER[fault.action](fault.machine);
    case 'cable': {
      const { machine, nic, plugged } = fault;
      return {
        ko: `${machine}의 ${nic} 케이블을 ${plugged ? '꽂았습니다' : '뽑았습니다'}.`,
        en: `The cable of ${nic} on ${machine} was ${plugged ? 'plugged in' : 'pulled'}.`,
      };
    }
    case 'cord':
      return {
        ko: `${fault.machine}의 PDU ${fault.pdu} 쪽 전원 코드를 ${fault.plugged ? '꽂았습니다' : '뽑았습니다'}.`,
        en: `The power cord from ${fault.machine} to PDU ${fault.pdu} was ${fault.plugged ? 'plugged in' : 'pulled'}.`,
      };
    case 'link':
      return linkText(fault);
    case 'split': {
      const island = fault.island.join(', ');
      return {
        ko: `${island} 머신과 나머지 머신 사이의 네트워크를 끊었습니다.`,
        en: `The network was split between ${island} and the rest.`,
      };
    }
    case 'process': {
      const { machine, name = fault.resource, action } = fault;
      return {
        ko: `${machine}에서 ${name} 프로세스를 ${SIGNALS[action].ko}.`,
        en: `The ${name} process on ${machine} was ${SIGNALS[action].en}.`,
      };
    }
    case 'disk': {
      const { ko, en } = DISKS[fault.action];
      return { ko: `${fault.machine}의 디스크를 ${ko}.`, en: `The disk of ${fault.machine} was ${en}.` };
    }
    case 'fence': {
      const { ko, en } = FENCE_STATES[fault.state];
      return { ko: `${fault.machine}의 펜싱이 ${ko} 했습니다.`, en: `Fencing of ${fault.machine} was made to ${en}.` };
    }
    case 'load':
      return {
        ko: `${fault.machine}의 부하 평균을 ${fault.average} 수준으로 바꿨습니다.`,
        en: `The load average of ${fault.machine} was set to ${fault.average}.`,
      };
    case 'preset': {
      const name = [fault.preset, fault.machine].filter(Boolean).join(', ');
      return { ko: `미리 정의된 장애를 일으켰습니다: ${name}`, en: `A preset fault was injected: ${name}.` };
    }
    case 'heal':
      return { ko: '모든 장애를 해제했습니다.', en: 'All faults were cleared.' };
  }
}

/** What an action did, as a sentence. Its `runs(…)` and `spare(…)` must be resolved. */
export function actionText(action: ActionFile): Translated {
  if ('wait' in action) return { ko: `${action.wait}초를 기다렸습니다.`, en: `${action.wait} s passed.` };
  if (!('run' in action)) return faultText(faultOf(action));
  const line = `${action.run.machine}# ${action.run.command.trim()}`;
  return { ko: line, en: line };
}
