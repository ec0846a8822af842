import { useShallow } from 'zustand/react/shallow';
import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import type { StageLevel } from '../stage-level';
import { subjectMessages } from './messages';
import { subjectsOf } from './offered';
import { chooseStage, type Stage } from './use-stage';
import './stage-bar.css';

interface Props {
  readonly stage: Stage;
  readonly level: StageLevel;
  /** Nothing has been built on the machines. */
  readonly isBare: boolean;
}

/** Chooses the subject, and whether it is shown now or after a reboot. */
export function StageBar({ stage, level, isBare }: Props) {
  const t = useMessages(subjectMessages);
  const host = useSession(({ view }) => Object.values(view.machines).find(({ kind }) => kind === 'hypervisor')?.name);
  const machine = (stage.subject === 'hypervisor' && host) || null;
  const subjects = useSession(useShallow(({ view, history }) => subjectsOf(view, history, stage.subject, level)));
  const hasWork = useSession(({ view }) => view.hasWork);
  // Untouched machines have nothing to lose in a reboot.
  const isUntouched = subjects.length === 1 && isBare && !hasWork;
  const hasReboot = stage.reboot !== undefined || (stage.canReboot && level === 'details' && !isUntouched);
  if (subjects.length === 1 && !hasReboot) return null;

  return (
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
      {hasReboot && (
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
}
