import type { LabView } from '../../../engine/view';
import { entryOf } from '../../../kernel/records';
import type { LabMode } from '../../../lab/grading/display';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { chooseMode, useLabModes } from '../../shared/state/lab-modes';
import { useSession } from '../../shared/state/session';
import { labMessages } from './messages';

const MODES = ['guided', 'challenge'] as const;

export function useMode({ id, hasChallenge }: LabView): LabMode {
  return useLabModes((modes) => (hasChallenge && entryOf(modes, id) === 'challenge' ? 'challenge' : 'guided'));
}

/** Whether the work since the lab's start or last reset still counts as a challenge. */
export const useIsChallenge = ({ id }: LabView): boolean =>
  useSession(({ view }) => entryOf(view.marks, id)?.attempt === 'challenge');

export function switchMode({ id }: LabView, mode: LabMode): void {
  chooseMode(id, mode);
  // Otherwise a reload would return to the mode of the link that opened the lab.
  if (location.hash.includes('&mode=')) history.replaceState(null, '', location.href.replace(/&mode=\w*/, ''));
}

export function ModeSwitch({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const current = useMode(lab);
  const isChallenge = useIsChallenge(lab);
  const hasWork = useSession(({ view: { undo } }) => undo !== null && undo.label !== 'reset');
  const choose = (mode: LabMode) => {
    if (mode === current || (mode === 'guided' && isChallenge && hasWork && !confirm(t.leaveChallenge))) return;
    switchMode(lab, mode);
  };
  return (
    <fieldset className="segmented" aria-label={t.mode}>
      {MODES.map((mode) => (
        <button
          type="button"
          key={mode}
          aria-pressed={mode === current}
          title={t.modeAbout[mode]}
          onClick={() => choose(mode)}
        >
          {t.modes[mode]}
        </button>
      ))}
    </fieldset>
  );
}

/** Above the challenge text: says if this attempt no longer counts as a challenge, and offers a new one. */
export function AttemptNote({ lab }: { lab: LabView }) {
  const t = useMessages(labMessages);
  const mode = useMode(lab);
  if (useIsChallenge(lab) || mode !== 'challenge') return null;
  return (
    <p className="attempt-note">
      {t.countsAsGuided}{' '}
      <button type="button" className="quiet-button" onClick={act.reset}>
        {t.startOver}
      </button>
    </p>
  );
}
