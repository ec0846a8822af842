import type { IMarker } from '@xterm/xterm';
import { useEffect, useState } from 'react';
import { ENTRIES } from '../../../../course/contents';
import type { Card, CardLine } from '../../../../explain/card';
import { useMessages, useTranslate } from '../../../messages';
import { act } from '../../../shared/state/actions';
import { existingTerminal } from '../../../shared/terminals/pool';
import { labMessages } from '../../lab/messages';
import { causeMessages } from './messages';
import { markLine } from './terminal-mark';

interface Props {
  readonly card: Card;
  readonly showMore?: () => void;
}

/** The last row of a student's card. */
export function CardActions({ card: { lines, reading }, showMore }: Props) {
  const t = useMessages(causeMessages);
  const { nextHint } = useMessages(labMessages);
  const translate = useTranslate();
  const showLine = useTerminalMark(lines[0]);
  const chapter = ENTRIES.find(({ id }) => id === reading);

  return (
    <div className="result-links">
      {showMore && (
        <button type="button" className="quiet-button" onClick={showMore}>
          {nextHint}
        </button>
      )}
      {showLine && (
        <button type="button" className="quiet-button" onClick={showLine}>
          {t.showInTerminal}
        </button>
      )}
      {chapter && (
        <button type="button" className="quiet-button" onClick={() => act.lookUp(`#course=${chapter.id}`)}>
          {t.read(translate(chapter.title))}
        </button>
      )}
    </div>
  );
}

/** Highlights a line in its terminal. Returns a way to scroll to it, if the terminal still has it. */
function useTerminalMark(line: CardLine | undefined): (() => void) | undefined {
  const { machine = '', text = '' } = line?.entered ?? {};
  const wanted = line?.text ?? '';
  const xterm = existingTerminal(machine)?.xterm;
  const [marker, setMarker] = useState<IMarker>();

  useEffect(() => {
    const markers = xterm ? markLine(xterm, text, wanted) : [];
    setMarker(markers[0]);
    return () => {
      for (const each of markers) each.dispose();
    };
  }, [xterm, text, wanted]);

  if (!marker) return undefined;
  return () => {
    act.showTerminal(machine);
    if (!marker.isDisposed) xterm?.scrollToLine(Math.max(marker.line - 2, 0));
  };
}
