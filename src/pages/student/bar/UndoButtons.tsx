import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { stepName } from '../../shared/state/step-name';
import { Icon } from '../../shared/ui/icons';
import { useNarrow } from '../../shared/ui/use-narrow';

/** They appear together. Otherwise Redo would move under the pointer that has just pressed Undo. */
export function UndoButtons() {
  const t = useMessages();
  const language = useSettings((settings) => settings.language);
  const undo = useSession(({ view }) => (view.playback?.isDebugging ? view.playback.undo : view.undo?.label));
  const redo = useSession(({ view }) => (view.playback?.isDebugging ? view.playback.redo : view.redo));
  const isWatching = useSession(
    ({ view }) => view.past !== null || (view.playback !== null && !view.playback.isDebugging),
  );
  if (!undo && !redo && !isWatching) return null;

  const nameOf = (step: string) => stepName(step, t.terminal, language) ?? step;
  const undoEffect = isWatching ? t.undo.leave : undo && t.undo.what(nameOf(undo));
  const redoEffect = !isWatching && redo ? t.undo.redoWhat(nameOf(redo)) : undefined;

  return (
    <>
      <StepButton label={t.undo.action} effect={undoEffect} keys="Ctrl+Shift+Z" run={act.undo}>
        <path d="M5.5 3L2.5 6l3 3M2.5 6H10a3.5 3.5 0 0 1 0 7H7" />
      </StepButton>
      <StepButton label={t.undo.redo} effect={redoEffect} keys="Ctrl+Shift+Y" run={act.redo}>
        <path d="M10.5 3l3 3-3 3M13.5 6H6a3.5 3.5 0 0 0 0 7h3" />
      </StepButton>
    </>
  );
}

interface StepButtonProps {
  readonly label: string;
  /** What a press would do, if anything. */
  readonly effect: string | undefined;
  readonly keys: string;
  readonly run: () => void;
  /** The icon that stands for the label in a narrow window. */
  readonly children: ReactNode;
}

function StepButton({ label, effect, keys, run, children }: StepButtonProps) {
  const isNarrow = useNarrow();

  // A disabled button would lose the focus at its last step.
  return (
    <button
      type="button"
      className="bar-button"
      aria-label={label}
      aria-disabled={!effect}
      title={`${effect ?? label} (${keys})`}
      onClick={effect ? run : undefined}
    >
      {isNarrow ? <Icon>{children}</Icon> : label}
    </button>
  );
}
