import { type Cause, on } from '../diagnosis/cause';
import { clustersOf } from '../facts/clusters';
import { delayText } from '../recovery/messages';
import type { Run } from '../stress/symptoms';

/** An empty value restores the default. */
const RESETS: readonly (readonly [setting: RegExp, command: string])[] = [
  [/^(token|consensus)=.*/, 'pcs cluster config update totem $1='],
  [/^(transition-delay|dc-deadtime)=.*/, 'pcs property set $1='],
];

/** The timer that the cluster was still waiting for at the end of a scenario, or that made a recovery late. */
export function longTimers({ pending, observer }: Run): Cause[] {
  const [late] = observer.lateRecoveries.values();
  const wait = pending ?? late?.delay;
  if (!wait?.setting) return [];

  const { setting } = wait;
  const [cluster] = clustersOf(observer.baseline.world);
  const reset = RESETS.find(([pattern]) => pattern.test(setting));
  const commands = cluster && reset && [on(cluster.machine, setting.replace(...reset))];
  return [{ kind: 'long-timer', subject: setting, text: delayText(wait), ...(commands && { commands }) }];
}
