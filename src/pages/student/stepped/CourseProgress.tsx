import type { Part } from '../../../lab/steps/outline';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { MenuButton } from '../../shared/ui/MenuButton';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { useMarks } from '../classroom/grades';
import bar from '../lab/steps/steps.module.css';
import { type CourseStep, courseSteps } from './course-steps';
import { steppedMessages } from './messages';
import { ask } from './state';
import styles from './stepped.module.css';
import { useParts } from './use-parts';

const isPassed = ({ state }: CourseStep) => state === 'passed' || state === 'practised';

/** A segment for each step. It opens the list of steps. */
export function CourseProgress({ part }: { part: Part }) {
  const t = useMessages(steppedMessages);
  const translate = useTranslate();
  const steps = courseSteps(useParts(part), useMarks());
  const open = steps.findIndex(({ first }) => first.step === part.step);

  const choose = ({ first, begun }: CourseStep) => {
    if (!begun) ask({ kind: 'catchUp', to: first, offersStep: true });
    else if (begun.id !== part.id) void act.openLab(begun.id);
  };
  const itemOf = (step: CourseStep, at: number): MenuItem => ({
    label: `${at + 1}. ${translate(step.first.title)}`,
    icon: at === open && '▸',
    note: t.states[step.state],
    run: () => choose(step),
  });

  return (
    <MenuButton
      label={t.stepAt(open + 1, steps.length, steps.filter(isPassed).length)}
      title={t.steps}
      className={`${bar.progress} ${styles.progress}`}
      items={() => steps.map(itemOf)}
    >
      <span className={bar.segments}>
        {steps.map((step, at) => (
          <span key={step.first.id} data-state={isPassed(step) ? 'done' : 'open'} data-open={at === open} />
        ))}
      </span>
      {open + 1}/{steps.length} ▾
    </MenuButton>
  );
}
