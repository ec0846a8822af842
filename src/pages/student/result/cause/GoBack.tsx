import { useEffect, useState } from 'react';
import type { Command } from '../../../../analysis/diagnosis/cause';
import { useMessages } from '../../../messages';
import { TypedLine } from '../../../shared/cause/CauseCard';
import { showError } from '../../../shared/state/actions';
import { engine } from '../../../shared/state/engine';
import { enterWorld } from '../../../shared/state/entry';
import { sessionActions } from '../../../shared/state/session';
import { showText } from '../../lab/result-view';
import { causeMessages } from './messages';

interface Props {
  /** The card's own line. */
  readonly blamed?: Command;
  /** It may offer a line that the card doesn't quote. */
  readonly isFirst: boolean;
}

/** Where data is gone: the way back to before the line that lost it. */
export function GoBack({ blamed, isFirst }: Props) {
  const t = useMessages(causeMessages);
  const [line, setLine] = useState<Command | null>(null);
  const { machine, text } = blamed ?? {};

  useEffect(() => {
    let isWanted = true;
    engine()
      .ask('loss.find', { blamed: machine && text ? { machine, text } : null })
      .then((found) => isWanted && setLine(found), showError);

    return () => {
      isWanted = false;
    };
  }, [machine, text]);

  const isQuoted = line?.machine === machine && line?.text === text;
  if (!line || !(isQuoted || isFirst)) return null;

  const goBack = async () => {
    const undone = await enterWorld(() => engine().ask('loss.undo', { blamed: blamed ?? null }));
    setLine(null);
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
