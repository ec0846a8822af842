import type { ServiceState } from '../../analysis/judge/observe';
import { statusText } from '../../analysis/judge/status';
import { watch } from '../../analysis/judge/watch';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { actionText } from './action-text';
import { complaintOf } from './client';
import type { Attempt } from './trial';

/** What happened in a trial that failed. */
export interface Evidence {
  /** Each action, with the machine that it hit. */
  readonly done: readonly Translated[];
  /** What the services' clients experienced. Empty without a service. */
  readonly client: readonly Translated[];
  /** `pcs status` in the copy at the moment of failure; null if no node runs Pacemaker. */
  readonly status: { readonly machine: string; readonly text: string } | null;
}

const NO_OUTAGE = { ko: '서비스 중단은 없었습니다.', en: 'No service was interrupted.' };

function durationText(ms: number): Translated {
  if (ms < 100) return { ko: '잠깐(0.1초 미만)', en: 'less than 0.1 s' };
  const seconds = (ms / 1000).toFixed(1);
  return { ko: `${seconds}초 동안`, en: `${seconds} s` };
}

function experienceOf(state: ServiceState): Translated[] {
  const { service, outages, missing } = state;
  const complaint = complaintOf(state);
  if (complaint) return [joined({ ko: `${service.id}:`, en: `${service.id}:` }, complaint)];
  // A verdict also asks that all of a service runs, which its clients may not notice.
  if (missing !== null)
    return [
      {
        ko: `${service.id} 서비스는 클라이언트에 응답하지만, ${missing} 리소스는 실행 중으로 볼 수 없는 상태입니다.`,
        en: `${service.id} answers its clients, but ${missing} doesn't count as running.`,
      },
    ];
  if (state.isUnverified)
    return [
      {
        ko: `${service.id} 서비스는 ping으로만 확인할 수 있어서, 클라이언트에 응답했는지는 알 수 없습니다.`,
        en: `${service.id} could only be pinged, so whether it answered its clients is unknown.`,
      },
    ];
  if (outages.some(({ isUnresolved }) => isUnresolved))
    return [
      {
        ko: `${service.id} 서비스가 중단되었고, 복구는 확인되지 않았습니다.`,
        en: `${service.id} went down, and wasn't seen to recover.`,
      },
    ];
  if (outages.length === 0) return [];
  const duration = durationText(outages.reduce((sum, { from, to }) => sum + to - from, 0));
  return [
    {
      ko: `${service.id} 서비스가 ${duration.ko} 중단되었다가 복구되었습니다.`,
      en: `${service.id} was down for ${duration.en}, and then recovered.`,
    },
  ];
}

export async function evidenceOf({ actions, scenario, summary, moments }: Omit<Attempt, 'result'>): Promise<Evidence> {
  const done = [...actions.map(actionText), ...(scenario ? [scenario] : [])];
  const status = await statusText(moments.at(-1) as World);
  // A disaster's result already tells what its customers saw, which a service's own clients might contradict.
  if (summary) return { done, client: [], status };

  const [first, ...later] = moments;
  const { services } = later.reduce((before, world) => watch(world, before), watch(first));
  const client = services.filter(({ service }) => !service.isDisabled).flatMap(experienceOf);
  // The judge doesn't follow a disabled service, so it can't vouch for one.
  const wereAllWatched = services.length > 0 && services.every(({ service }) => !service.isDisabled);
  return { done, client: client.length === 0 && wereAllWatched ? [NO_OUTAGE] : client, status };
}
