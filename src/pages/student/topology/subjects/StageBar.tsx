import { createPortal } from 'react-dom';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { useStageSlot } from '../../dock/stage-slot';
import { subjectMessages } from './messages';
import { chooseStage, type Stage } from './use-stage';
import './stage-bar.css';

const SUBJECTS = ['cluster', 'storage', 'hypervisor'] as const;

/** Chooses the subject, and whether it is shown now or after a reboot. */
export function StageBar({ stage, isWide }: { stage: Stage; isWide: boolean }) {
  const t = useMessages(subjectMessages);
  const { slot } = useStageSlot();
  const host = useSession(({ view }) => Object.values(view.machines).find(({ kind }) => kind === 'hypervisor')?.name);
  const machine = (stage.subject === 'hypervisor' && host) || null;
  const bar = (
    <div className="stage-bar">
      <fieldset aria-label={t.subject}>
        {SUBJECTS.map((subject) => (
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
