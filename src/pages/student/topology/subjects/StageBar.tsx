import { createPortal } from 'react-dom';
import { useShallow } from 'zustand/react/shallow';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { useStageSlot } from '../../dock/stage-slot';
import { subjectMessages } from './messages';
import { subjectsOf } from './offered';
import { chooseStage, type Stage } from './use-stage';
import './stage-bar.css';

interface Props {
  readonly stage: Stage;
  readonly isWide: boolean;
  /** Nothing has been built on the machines. */
  readonly isBare: boolean;
}

/** Chooses the subject, and whether it is shown now or after a reboot. */
export function StageBar({ stage, isWide, isBare }: Props) {
  const t = useMessages(subjectMessages);
  const { slot } = useStageSlot();
  const host = useSession(({ view }) => Object.values(view.machines).find(({ kind }) => kind === 'hypervisor')?.name);
  const machine = (stage.subject === 'hypervisor' && host) || null;
  const subjects = useSession(useShallow(({ view, history }) => subjectsOf(view, history, stage.subject)));
  const hasWork = useSession(({ view }) => view.hasWork);
  // Untouched machines have nothing to lose in a reboot.
  if (subjects.length === 1 && (!stage.canReboot || (isBare && !hasWork && !stage.reboot))) return null;
  const bar = (
    <div className="stage-bar">
      <fieldset aria-label={t.subject} hidden={subjects.length === 1}>
        {subjects.map((subject) => (
          <button
            type="button"
            key={subject}
            data-subject={subject}
            aria-pressed={subject === stage.subject}
            onClick={() => chooseStage({ subject })}
          >
            {t.subjects[subject]}
          </button>
        ))}
      </fieldset>
      {stage.canReboot && (
        <button
          type="button"
          role="switch"
          className="reboot-switch"
          aria-checked={!!stage.reboot}
          title={t.reboot.explanation}
          onClick={() => chooseStage({ reboot: stage.reboot ? undefined : { machine } })}
        >
          {t.reboot.title}
        </button>
      )}
    </div>
  );
  return slot && isWide ? createPortal(bar, slot) : bar;
}
