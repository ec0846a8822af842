import type { ServiceState } from '../../analysis/judge/observe';
import { statusText } from '../../analysis/judge/status';
import { joined, type Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { actionText } from './action-text';
import { complaintOf, observeRun } from './client';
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

function experienceOf(state: ServiceState): Translated[] {
  const { service, outages } = state;
  const complaint = complaintOf(state);
  if (complaint) return [joined({ ko: `${service.id}:`, en: `${service.id}:` }, complaint)];
  if (outages.length === 0) return [];
  const seconds = (outages.reduce((sum, { from, to }) => sum + to - from, 0) / 1000).toFixed(1);
  return [
    {
      ko: `${service.id}: ${seconds}초 동안 중단되었다가 복구되었습니다.`,
      en: `${service.id}: It was down for ${seconds} s, and works again.`,
    },
  ];
}

export async function evidenceOf({ actions, scenario, moments }: Attempt): Promise<Evidence> {
  const { services } = observeRun(moments);
  const client = services.filter(({ service }) => !service.isDisabled).flatMap(experienceOf);
  // The judge doesn't follow a disabled service, so it can't vouch for one.
  const wereAllWatched = services.length > 0 && services.every(({ service }) => !service.isDisabled);
  return {
    done: [...actions.map(actionText), ...(scenario ? [scenario] : [])],
    client: client.length === 0 && wereAllWatched ? [NO_OUTAGE] : client,
    status: await statusText(moments.at(-1) as World),
  };
}
