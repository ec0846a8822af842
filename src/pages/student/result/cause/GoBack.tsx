import type { Command } from '../../../../analysis/diagnosis/cause';
import { getMessages, useMessages } from '../../../messages';
import { TypedLine } from '../../../shared/cause/CauseCard';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { enterWorld } from '../../../shared/state/entry';
import { sessionActions } from '../../../shared/state/session';
import { showText } from '../../lab/result-view';
import { causeMessages } from './messages';
import { TakenBackNote } from './TakenBackNote';
import { isSameCommand, useWayBack, type WayBack } from './way-back';

interface Props {
  readonly way: WayBack;
  /** The card's own line. */
  readonly blamed?: Command;
  readonly onDone: () => void;
}

/** The way back to before a line that lost data, or that nothing repairs. */
export function GoBack({ way: { line, isLoss }, blamed, onDone }: Props) {
  const t = useMessages(causeMessages);
  const isQuoted = isSameCommand(line, blamed);

  const goBack = async () => {
    const undone = await enterWorld(() =>
      isLoss ? engine().ask('loss.undo', { blamed: blamed ?? null }) : engine().ask('line.undo', { line }),
    );
    onDone();
    if (!undone) return;

    // The result is about the work that was left.
    showText();

    const isSameLine = undone.machine === line.machine && undone.text === line.text.trim();
    const notice = isSameLine ? 'wentBack' : 'wentFurtherBack';
    sessionActions.showNotice(() => getMessages(causeMessages)[notice](undone.machine, undone.text));
  };

  return (
    <>
      {!isQuoted && isLoss && <p>{t.lostBy}</p>}
      {!isQuoted && <TypedLine line={line} />}
      <button type="button" className="button" onClick={() => void goBack().catch(showError)}>
        {t.goBack}
      </button>
      <TakenBackNote line={line} />
    </>
  );
}

/** A broken guard tells the line long before the search has a card. */
export function GoBackWhileSearching() {
  const [way, forget] = useWayBack();
  return way && <GoBack way={way} onDone={forget} />;
}
