import type { IMarker } from '@xterm/xterm';
import { useEffect, useState } from 'react';
import type { ShownLine } from '../../../../lab/grading/hint';
import { useMessages } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { existingTerminal } from '../../../shared/terminals/pool';
import styles from './hints.module.css';
import { hintMessages } from './messages';
import { markLine } from './terminal-mark';

/** A line of the student's that is the cause. While it is shown, it is marked in its terminal too. */
export function StudentLine({ line: { machine, text, word, entered } }: { line: ShownLine }) {
  const t = useMessages(hintMessages);
  const [marker, setMarker] = useState<IMarker>();
  const xterm = existingTerminal(entered.machine)?.xterm;
  useEffect(() => {
    const markers = xterm ? markLine(xterm, entered.text) : [];
    setMarker(markers[0]);
    return () => {
      for (const each of markers) each.dispose();
    };
  }, [xterm, entered.text]);

  const at = word === undefined ? -1 : text.lastIndexOf(word);
  const show = () => {
    act.showTerminal(entered.machine);
    if (marker && !marker.isDisposed) xterm?.scrollToLine(Math.max(marker.line - 2, 0));
  };
  return (
    <>
      <p className={styles.line} data-student-line>
        {machine}# {at < 0 ? text : text.slice(0, at)}
        {word !== undefined && at >= 0 && (
          <>
            <mark>{word}</mark>
            {text.slice(at + word.length)}
          </>
        )}
      </p>
      {marker && (
        <button type="button" className="quiet-button" onClick={show}>
          {t.showInTerminal}
        </button>
      )}
    </>
  );
}
