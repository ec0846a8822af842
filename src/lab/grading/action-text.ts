import type { Fault, FaultOf, PowerAction } from '../../faults/fault';
import { type Translated, translated } from '../../text/translated';
import type { ActionFile } from '../format/schema';
import { faultOf } from './actions';

const POWER: Readonly<Record<PowerAction, (machine: string) => Translated>> = {
  on: (machine) => translated(`${machine}의 전원을 켰습니다.`, `${machine} was powered on.`),
  off: (machine) => translated(`${machine}의 전원을 뽑았습니다.`, `${machine} lost its power.`),
  reset: (machine) => translated(`${machine}의 리셋 버튼을 눌렀습니다.`, `${machine} was reset.`),
  crash: (machine) => translated(`${machine}의 커널이 크래시했습니다.`, `The kernel of ${machine} crashed.`),
  shutdown: (machine) => translated(`${machine} 머신을 종료했습니다.`, `${machine} was shut down.`),
  reboot: (machine) => translated(`${machine} 머신을 재부팅했습니다.`, `${machine} was rebooted.`),
  freeze: (machine) => translated(`${machine}의 커널이 멈췄습니다.`, `The kernel of ${machine} hung.`),
  thaw: (machine) => translated(`${machine}의 커널이 다시 동작합니다.`, `The kernel of ${machine} resumed.`),
};

const SIGNALS = {
  kill: translated('죽였습니다', 'killed'),
  stop: translated('멈췄습니다', 'stopped'),
  continue: translated('재개했습니다', 'resumed'),
};

const DISKS = {
  fill: translated('가득 채웠습니다', 'filled up'),
  free: translated('비웠습니다', 'freed'),
  slow: translated('느리게 했습니다', 'slowed down'),
  fast: translated('원래 속도로 되돌렸습니다', 'restored to its normal speed'),
};

const FENCE_STATES = {
  fails: translated('실패하게', 'fail'),
  hangs: translated('응답하지 않게', 'hang'),
  works: translated('다시 동작하게', 'work again'),
};

function linkText({ from, to, cut, loss, delay, flap }: FaultOf<'link'>): Translated {
  const link =
    to === undefined
      ? translated(`${from}의 링크`, `The links of ${from} were`)
      : translated(`${from}에서 ${to}까지의 링크`, `The link from ${from} to ${to} was`);
  if (cut) return translated(`${link.ko}를 끊었습니다.`, `${link.en} cut.`);
  return loss || delay || flap
    ? translated(`${link.ko}를 불안정하게 했습니다.`, `${link.en} degraded.`)
    : translated(`${link.ko}를 복구했습니다.`, `${link.en} restored.`);
}

function faultText(fault: Fault): Translated {
  switch (fault.kind) {
    case 'power':
      return POWER[fault.action](fault.machine);
    case 'cable': {
      const { machine, nic, plugged } = fault;
      return translated(
        `${machine}의 ${nic} 케이블을 ${plugged ? '꽂았습니다' : '뽑았습니다'}.`,
        `The cable of ${nic} on ${machine} was ${plugged ? 'plugged in' : 'pulled'}.`,
      );
    }
    case 'link':
      return linkText(fault);
    case 'split': {
      const island = fault.island.join(', ');
      return translated(
        `${island} 머신을 나머지와 단절했습니다.`,
        `The network was split between ${island} and the rest.`,
      );
    }
    case 'process': {
      const { machine, name = fault.resource, action } = fault;
      return translated(
        `${machine}에서 ${name} 프로세스를 ${SIGNALS[action].ko}.`,
        `The process of ${name} on ${machine} was ${SIGNALS[action].en}.`,
      );
    }
    case 'disk': {
      const { ko, en } = DISKS[fault.action];
      return translated(`${fault.machine}의 디스크를 ${ko}.`, `The disk of ${fault.machine} was ${en}.`);
    }
    case 'fence': {
      const { ko, en } = FENCE_STATES[fault.state];
      return translated(`${fault.machine}의 펜싱이 ${ko} 했습니다.`, `Fencing of ${fault.machine} was made to ${en}.`);
    }
    case 'load':
      return translated(
        `${fault.machine}의 부하 평균을 바꿨습니다: ${fault.average}`,
        `The load average of ${fault.machine} was set to ${fault.average}.`,
      );
    case 'preset': {
      const name = [fault.preset, fault.machine].filter(Boolean).join(', ');
      return translated(`장애 시나리오를 실행했습니다: ${name}`, `A preset fault was injected: ${name}.`);
    }
    case 'heal':
      return translated('모든 장애를 해제했습니다.', 'All faults were cleared.');
  }
}

/** What an action did, as a sentence. Its `runs(…)` and `spare(…)` must be resolved. */
export function actionText(action: ActionFile): Translated {
  if ('wait' in action) return translated(`${action.wait}초를 기다렸습니다.`, `${action.wait} s passed.`);
  if (!('run' in action)) return faultText(faultOf(action));
  const line = `${action.run.machine}# ${action.run.command.trim()}`;
  return translated(line, line);
}
