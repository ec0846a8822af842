/** Statements about attempts to fence a node. None says who will win a race. */
import type { PublicView } from '../../../../engine/view';
import { entryOf } from '../../../../kernel/records';
import type { ShotView } from '../../../../views/mechanism-view';
import { phaseOf, type ShotPhase } from '../mechanism/shot-phase';
import type { Statement } from './statement';
import { machinesAwaiting } from './waits';

const shotsIn = (view: PublicView, phases: readonly ShotPhase[]) =>
  phases.flatMap((phase) =>
    view.mechanism.shots.flatMap((shot) => (phaseOf(view, shot) === phase ? { shot, phase } : [])),
  );

const rivalOf = ({ mechanism }: PublicView, shot: ShotView) =>
  mechanism.shots.find((other) => other !== shot && other.by === shot.target && other.target === shot.by);

/** A machine that is frozen keeps its request, and does nothing about it. */
const isUnderWay = ({ machines }: PublicView, { by, state }: ShotView) =>
  state === 'pending' && ['running', 'stopping'].includes(entryOf(machines, by)?.power ?? 'running');

export function pendingFencings(view: PublicView): Statement[] {
  const starved = machinesAwaiting(view, 'watchdog');
  const attempts = shotsIn(view, ['firing', 'delayed', 'watchdog', 'requested'])
    .filter(({ shot }) => isUnderWay(view, shot))
    .map(({ shot, phase }): Statement => {
      const { by, target } = shot;
      const wait = view.mechanism.waits.find(
        ({ kind, machine, subject }) => kind === 'fence-delay' && machine === by && subject === target,
      );
      const delayMs = wait ? wait.until - wait.since : 0;
      const isTargetRunning = entryOf(view.machines, target)?.power === 'running';
      return { kind: 'fencing', tone: 'warn', subject: [target], shot, phase, delayMs, isTargetRunning };
    });

  return [
    ...races(view),
    ...(starved.length > 0 ? [{ kind: 'watchdog', tone: 'warn', subject: starved } as const] : []),
    ...attempts,
  ];
}

const races = (view: PublicView): Statement[] =>
  view.mechanism.shots.flatMap((shot): Statement[] => {
    const rival = rivalOf(view, shot);
    if (!rival || !isUnderWay(view, shot) || !isUnderWay(view, rival) || shot.by > rival.by) return [];

    const waiting = [shot, rival].filter((each) => phaseOf(view, each) === 'delayed');
    const delayed = waiting.length === 1 ? waiting[0]?.by : undefined;
    return [{ kind: 'race', tone: 'warn', subject: [shot.by, rival.by], delayed }];
  });

/** The cause goes with the node that is unclean, because that is what the diagnosis was asked about. */
export function failedFencings(view: PublicView): Statement[] {
  const { issues, cause } = view.health;
  const unclean = issues.find(({ kind }) => kind === 'unclean')?.node;

  return shotsIn(view, ['failed']).map(({ shot }) => ({
    kind: 'fencing-failed',
    tone: 'warn',
    subject: [shot.target],
    shot,
    cause: shot.target === unclean ? cause : undefined,
  }));
}

export function finishedFencings(view: PublicView): Statement[] {
  const wins = view.mechanism.shots.flatMap((shot): Statement[] => {
    const rival = rivalOf(view, shot);
    const hasWon = rival && shot.hit === shot.target && phaseOf(view, rival) === 'abandoned';
    return hasWon ? [{ kind: 'race-won', tone: 'plain', subject: [shot.by], loser: rival.by }] : [];
  });
  const ended = shotsIn(view, ['done', 'assumed', 'abandoned']).map(
    ({ shot, phase }): Statement => ({ kind: 'fencing-over', tone: 'plain', subject: [shot.target], shot, phase }),
  );

  return [...wins, ...ended];
}
