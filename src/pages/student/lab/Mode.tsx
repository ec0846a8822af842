import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { LabMode } from '../../../lab/grading/display';
import { getMessages, useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { chooseMode, useLabModes } from '../../shared/state/lab-modes';
import { useSession } from '../../shared/state/session';
import type { MenuItem } from '../../shared/ui/PopupMenu';
import { labMessages } from './messages';
import { showText } from './result-view';

export function useMode({ id, hasChallenge }: LabView): LabMode {
  return useLabModes((modes) => (hasChallenge && entryOf(modes, id) === 'challenge' ? 'challenge' : 'guided'));
}

/** Whether the work since the lab's start or last reset still counts as a challenge. */
export const useIsChallenge = ({ id }: LabView): boolean =>
  useSession(({ view }) => entryOf(view.marks, id)?.attempt === 'challenge');

export function switchMode({ id }: LabView, mode: LabMode): void {
  chooseMode(id, mode);
  showText();
  // Otherwise a reload would return to the mode of the link that opened the lab.
  if (location.hash.includes('&mode=')) history.replaceState(null, '', location.href.replace(/&mode=\w*/, ''));
}

/** The switch between a lab and its challenge, for the lab's menu. */
export function challengeItem(lab: LabView): MenuItem {
  const t = getMessages(labMessages);
  const { marks, undo } = useSession.getState().view;
  const isOn = entryOf(useLabModes.getState(), lab.id) === 'challenge';
  const losesChallenge = entryOf(marks, lab.id)?.attempt === 'challenge' && undo !== null && undo.label !== 'reset';
  const toggle = () => {
    if (isOn && losesChallenge && !confirm(t.leaveChallenge)) return;
    switchMode(lab, isOn ? 'guided' : 'challenge');
  };
  return { label: t.challenge, note: t.challengeAbout, checked: isOn, run: toggle };
}

export function ModeLabel({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  return useMode(lab) === 'challenge' && <span className="goal-level">{t.challenge}</span>;
}

/** Above the challenge text: says if this attempt repeats a completed lab, or no longer counts as a challenge. */
export function AttemptNote({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const mode = useMode(lab);
  const mark = useSession(({ view }) => entryOf(view.marks, lab.id));
  if (mode !== 'challenge') return null;

  if (mark?.attempt === 'challenge') {
    if (!mark.done || mark.challenge) return null;

    return (
      <p className="attempt-note">
        {t.staysCompleted}{' '}
        <button type="button" className="quiet-button" onClick={() => challengeItem(lab).run()}>
          {t.showSteps}
        </button>
      </p>
    );
  }

  return (
    <p className="attempt-note">
      {t.countsAsGuided}{' '}
      <button type="button" className="quiet-button" onClick={act.reset}>
        {t.startOver}
      </button>
    </p>
  );
}
