import { faultTitle, symptomText } from '../analysis/stress/messages';
import { joined, type Translated } from '../text/translated';
import type { Window } from './finding';
import type { Harm } from './harm';
import type { Action, Pair, SearchFault } from './schedule';

export function actionTitle(action: Action): Translated {
  switch (action.kind) {
    case 'repair':
      return repairTitle(action.of);
    case 'reset':
    case 'quorum-device-reset':
      return { ko: `${action.machine} 리셋`, en: `${action.machine} is reset` };
    case 'reboot':
      return { ko: `${action.machine} 재부팅`, en: `${action.machine} reboots` };
    case 'fence-outage':
      return { ko: `${action.machine}의 전원 제어 일시 장애`, en: `${action.machine}'s power control fails briefly` };
    case 'network-outage':
      return {
        ko: `${action.machine}의 ${action.network} 네트워크 일시 단절`,
        en: `${action.machine} briefly loses the network ${action.network}`,
      };
    case 'split': {
      const [one, other] = action.sides.map((side) => side.join(', '));
      return { ko: faultTitle(action).ko, en: `the network splits (${one} | ${other})` };
    }
    default:
      return faultTitle(action);
  }
}

function repairTitle(fault: SearchFault): Translated {
  switch (fault.kind) {
    case 'power-off':
    case 'quorum-device':
      return { ko: `${fault.machine} 전원 복구`, en: `${fault.machine} is switched on` };
    case 'freeze':
      return { ko: `${fault.machine} 동작 재개`, en: `${fault.machine} resumes` };
    case 'fence-outage':
      return { ko: `${fault.machine}의 전원 제어 복구`, en: `${fault.machine}'s power control works again` };
    default:
      return faultTitle({ kind: 'repair' });
  }
}

export function pairTitle({ first, second }: Pair): Translated {
  const [one, other] = [actionTitle(first), second && actionTitle(second)];
  return other ? { ko: `${one.ko} → ${other.ko}`, en: `${one.en}, then ${other.en}` } : one;
}

const BY_CHANCE = {
  ko: '펜싱 지연, 선출 결과, 모니터 시점 같은 우연에 따라 달라집니다.',
  en: 'It depends on chance: fence delays, elections or the phase of monitors.',
};

export const STAND_INS = {
  ko: '복사본의 에이전트, 펜스 장치, 부팅에 걸리는 시간은 가정한 값이므로 실제 구간은 다를 수 있습니다.',
  en: 'The copy assumes how long agents, fence devices and boots take, so the real window may differ.',
};

export function whenText(pair: Pair, window?: Window): Translated {
  const title = pairTitle(pair);
  const span = window && spanText(window);
  const text = span
    ? { ko: `${title.ko} (${span.ko}).`, en: `${title.en} ${span.en}.` }
    : { ko: `${title.ko}. 이 장애 하나로 충분합니다.`, en: `${title.en}. This fault alone is enough.` };
  return pair.chance ? joined(text, BY_CHANCE) : text;
}

function spanText({ fromMs, toMs }: Window): Translated {
  const [from, to] = [fromMs, toMs ?? 0].map((ms) => (ms / 1000).toFixed(1));
  if (toMs === null && fromMs === 0) return { ko: '시점과 무관', en: 'at any time' };
  if (toMs === null) return { ko: `첫 장애 후 ${from}초부터`, en: `${from} s or more later` };
  if (from === to) return { ko: `첫 장애 ${from}초 후`, en: `${from} s later` };
  return { ko: `첫 장애 ${from}~${to}초 후`, en: `${from} to ${to} s later` };
}

export function harmText(harm: Harm): Translated {
  if (harm.kind === 'lost-writes') return symptomText(harm);
  if (harm.kind === 'no-node-left')
    return { ko: '모든 노드가 동시에 펜싱되거나 중단됩니다.', en: 'Every node is fenced or down at the same time.' };
  if (harm.kind === 'stays-down')
    return {
      ko: `클러스터가 충분히 남아 있는데도 ${harm.service} 서비스가 5분이 지나도록 복구되지 않습니다.`,
      en: `${harm.service} stays down for five minutes or more, although enough of the cluster is left.`,
    };
  if (harm.kind === 'active-twice') return symptomText({ ...harm, kind: harm.kind });
  const machines = harm.machines.join(', ');
  return harm.kind === 'two-writers'
    ? {
        ko: `여러 노드가 ${harm.what}의 파일 시스템에 동시에 씁니다: ${machines}`,
        en: `Several nodes write to the file system on ${harm.what} at once: ${machines}.`,
      }
    : {
        ko: `${harm.what} 리소스가 여러 노드에서 동시에 승격됩니다: ${machines}`,
        en: `${harm.what} is promoted on several nodes at once: ${machines}.`,
      };
}
