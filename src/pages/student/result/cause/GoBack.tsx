import type { Command } from '../../../../analysis/diagnosis/cause';
import { useMessages } from '../../../messages';
import { TypedLine } from '../../../shared/cause/CauseCard';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { enterWorld } from '../../../shared/state/entry';
import { sessionActions } from '../../../shared/state/session';
import { showText } from '../../lab/result-view';
import { isSameCommand, useLosingLine } from './losing-line';
import { causeMessages } from './messages';

interface Props {
  /** The line that lost data. */
  readonly line: Command;
  /** The card's own line. */
  readonly blamed?: Command;
  readonly onDone: () => void;
}

/** Where data is gone: the way back to before the line that lost it. */
export function GoBack({ line, blamed, onDone }: Props) {
  const t = useMessages(causeMessages);
  const isQuoted = isSameCommand(line, blamed);

  const goBack = async () => {
    const undone = await enterWorld(() => engine().ask('loss.undo', { blamed: blamed ?? null }));
    onDone();
    if (!undone) return;

    // The result is about the work that was left.
    showText();

    const isSameLine = undone.machine === line.machine && undone.text === line.text.trim();
    const notice = isSameLine ? t.wentBack : t.wentFurtherBack;
    sessionActions.showNotice(notice(undone.machine, undone.text));
  };

  return (
    <>
      {!isQuoted && <p>{t.lostBy}</p>}
      {!isQuoted && <TypedLine line={line} />}
      <button type="button" className="button" onClick={() => void goBack().catch(showError)}>
        {t.goBack}
      </button>
    </>
  );
}

/** A broken guard tells the line long before the search has a card. */
export function GoBackWhileSearching() {
  const [line, forget] = useLosingLine();
  return line && <GoBack line={line} onDone={forget} />;
}
