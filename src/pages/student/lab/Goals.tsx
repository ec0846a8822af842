import { useState } from 'react';
import type { Goal } from '../../../engine/ports';
import type { LabView } from '../../../engine/view';
import { useMessages } from '../../messages';
import { GoalCount } from './GoalCount';
import { GoalRow } from './GoalRow';
import { withoutHeldTicks } from './goal-state';
import { labMessages } from './messages';
import { pinnedGoals } from './pinned-goals';
import type { Skipped } from './steps/plan';
import { InterruptionNote } from './TickNote';

interface Props {
  readonly lab: LabView;
  readonly goals: readonly Goal[];
  /** Those that the text in view is about. */
  readonly relevant: readonly Goal[];
  /** Those that unfold, if they are more than the relevant ones. */
  readonly unfolding?: readonly Goal[];
  readonly skipped: Skipped | null;
  /** Otherwise the steps' bar shows the progress, and the count is mostly for a screen reader. */
  readonly showsCount?: boolean;
  /** All goals are shown until the student folds them. */
  readonly hasRoom?: boolean;
}

/** Pinned below the text: the goal to work on, with its advice and hints. The others unfold. */
export function Goals({
  lab,
  goals,
  relevant,
  unfolding = relevant,
  skipped,
  showsCount = false,
  hasRoom = false,
}: Props) {
  const t = useMessages(labMessages);
  const [isExpanded = hasRoom, setExpanded] = useState<boolean>();
  // A question stays while it has the focus, so that the reply to its answer can be read.
  const [inUse, setInUse] = useState<string>();

  const pinned = pinnedGoals(goals, relevant, lab);
  const others = unfolding.filter((goal) => !pinned.includes(goal));
  const shown = [...pinned, ...others.filter(({ id }) => isExpanded || id === inUse)];

  return (
    <section className="goals" aria-label={t.goals} data-expanded={isExpanded}>
      <div className="goals-head" data-shown={showsCount || others.length > 0}>
        <GoalCount lab={skipped ? withoutHeldTicks(lab) : lab} />
        {others.length > 0 && (
          <button
            type="button"
            className="quiet-button"
            aria-expanded={isExpanded}
            onClick={() => setExpanded(!isExpanded)}
          >
            {isExpanded ? t.collapse : pinned.length > 0 ? t.expand : t.goals}
          </button>
        )}
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: scrolled by keyboard */}
      <ul className="goal-list" tabIndex={0} aria-label={t.goals} hidden={shown.length === 0}>
        {goals.map((goal) => (
          <GoalRow key={goal.id} goal={goal} lab={lab} isShown={shown.includes(goal)} onUse={setInUse} />
        ))}
      </ul>
      <InterruptionNote lab={lab} skipped={skipped} shown={shown} />
    </section>
  );
}
