import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { ShotView, WaitKind } from '../../../../views/mechanism-view';

/** `astray`: it hit another machine. `missed`: it hit none. `assumed`: the wait for the target's watchdog is over. */
export type ShotPhase =
  'requested' | 'delayed' | 'watchdog' | 'firing' | 'done' | 'assumed' | 'astray' | 'missed' | 'failed' | 'abandoned';

const WAITING: Partial<Record<WaitKind, ShotPhase>> = {
  'fence-delay': 'delayed',
  'fence-agent': 'firing',
  'self-fence': 'watchdog',
};

export function phaseOf({ mechanism, machines }: PublicView, { by, target, state, hit, device }: ShotView): ShotPhase {
  if (hit !== null && hit !== target) return 'astray';
  if (state === 'pending') {
    const wait = mechanism.waits.find(({ machine, subject }) => machine === by && subject === target);
    return (wait && WAITING[wait.kind]) ?? (hit === null ? 'requested' : 'firing');
  }
  if (state !== 'done') return hit === null ? state : 'done';
  if (entryOf(machines, target)?.fence?.hasMissed) return 'missed';
  return device === 'watchdog' ? 'assumed' : 'done';
}

/** The fencing of another node that cut this machine's power. */
export const strayShotAt = ({ mechanism }: PublicView, machine: string): ShotView | undefined =>
  mechanism.shots.find(({ hit, target }) => hit === machine && target !== machine);
