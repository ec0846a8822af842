import { useRef } from 'react';
import type { LabView } from '../../../engine/view';
import { awaitsGrading } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import type { Section } from '../../shared/markdown/blocks';
import { Blocks, Prose } from '../../shared/markdown/Prose';
import { useSession } from '../../shared/state/session';
import { GoalRow } from './GoalRow';
import { isChecking, isStepDone } from './goal-state';
import { labMessages } from './messages';
import { scrollToTop } from './scrolling';
import { firstUnread } from './unread';
import { useLeading } from './use-leading';
import './step-list.css';

/** How many commands may have followed the one that met a step's goals. */
const RECENT_COMMANDS = 10;

/** The lab's text. A step shows its goals at its end, is ticked when they are met, and then leads on to what follows. */
export function Steps({ lab, sections }: { lab: LabView; sections: readonly Section[] }) {
  const t = useMessages(labMessages);
  const steps = sections.map(({ goals: ids, blocks }) => {
    const goals = ids.flatMap((id) => lab.goals.find((goal) => goal.id === id) ?? []);
    return { goals, blocks, isDone: !awaitsGrading(lab) && isStepDone(goals, lab) };
  });
  // A later step's goals may hold by chance, so only the first open step stops the progress. An optional one doesn't.
  const blocked = steps.findIndex(({ goals, isDone }) => !isDone && goals.some(({ level }) => level === 'required'));
  const lastDone = steps.findLastIndex(({ isDone }, at) => isDone && (blocked < 0 || at < blocked));
  const current = steps.findIndex(({ goals }, at) => at > lastDone && goals.length > 0);
  const furthest = useRef<HTMLElement>(null);
  const unread = useSession(({ history }) => {
    const blocks = steps[lastDone]?.blocks;
    if (!blocks) return null;
    const typed = history.filter(({ kind }) => kind === 'command.typed').slice(-RECENT_COMMANDS);
    return firstUnread(
      blocks,
      typed.map(({ facts }) => String(facts.line)),
    );
  });
  useLeading(furthest, isChecking(lab) ? null : lastDone, unread);
  return (
    <Prose>
      {[...steps.entries()].map(([at, { goals, blocks, isDone }]) =>
        goals.length === 0 ? (
          <Blocks key={at} blocks={blocks} />
        ) : (
          <section
            key={at}
            ref={at === lastDone ? furthest : undefined}
            className="step"
            data-done={isDone}
            aria-current={at === current && !isChecking(lab) ? 'step' : undefined}
          >
            <Blocks blocks={blocks} />
            <ul className="goal-list" aria-label={t.stepGoals}>
              {goals.map((goal) => (
                <GoalRow key={goal.id} goal={goal} lab={lab} />
              ))}
            </ul>
            {at === lastDone && unread !== null && at < steps.length - 1 && (
              <button
                type="button"
                className="quiet-button"
                onClick={() => scrollToTop(furthest.current?.nextElementSibling)}
              >
                {t.nextStep}
              </button>
            )}
          </section>
        ),
      )}
    </Prose>
  );
}
