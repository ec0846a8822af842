import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { interruptedGoals, tickOn } from './goal-state';
import { labMessages } from './messages';
import type { Skipped } from './steps/plan';

/** Why a goal has lost its tick, or has none yet although it holds. */
export function TickNote({ goal, lab }: { goal: Goal; lab: LabView }) {
  const t = useMessages(labMessages);
  const tick = tickOn(goal, lab);
  if (tick?.kind === 'early') return <p className="goal-reason">{t.holdsEarly}</p>;
  if (tick?.kind !== 'undone') return null;
  return (
    <p className="goal-undone" role="status">
      {tick.losesData ? t.lostBy(tick.machine) : t.undoneBy(tick.machine)} <code>{tick.line}</code>
    </p>
  );
}

interface Props {
  readonly lab: LabView;
  readonly skipped: Skipped | null;
  /** These goals speak for themselves. */
  readonly shown: readonly Goal[];
}

/** The ticks say what was achieved. While that differs from what would be graded now, this says so. */
export function InterruptionNote({ lab, skipped, shown }: Props) {
  const t = useMessages(labMessages);
  const { length } = interruptedGoals(lab).filter((goal) => !shown.includes(goal));

  return (
    <p className="interruption-note" role="status">
      {skipped && `${t.skipped(skipped.step, skipped.waiting)} `}
      {length > 0 && t.interrupted(length)}
    </p>
  );
}
