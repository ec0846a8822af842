import type { IMarker } from '@xterm/xterm';
import { useEffect, useState } from 'react';
import { ENTRIES } from '../../../../course/contents';
import type { Card, CardLine } from '../../../../explain/card';
import { useMessages, useTranslate } from '../../../messages';
import { Sentence } from '../../../shared/cause/CauseCard';
import { CommandLine } from '../../../shared/markdown/CommandLine';
import { act } from '../../../shared/state/actions';
import { existingTerminal } from '../../../shared/terminals/pool';
import { reveal } from '../../lab/scrolling';
import { causeMessages } from './messages';
import { markLine } from './terminal-mark';

interface Props {
  readonly card: Card;
  /** What was seen, unless the card shows it. */
  readonly seen?: Card['seen'];
  /** Absent if there is no hint, or it is withheld. */
  readonly toggleRepair?: () => void;
  readonly showsRepair: boolean;
  /** The card has the button that goes back to before a line. */
  readonly canGoBack: boolean;
}

/** The last row of a student's card, and what it unfolds. */
export function CardActions({ card, seen, toggleRepair, showsRepair, canGoBack }: Props) {
  const { look, lines, reading, repair } = card;
  const t = useMessages(causeMessages);
  const translate = useTranslate();
  const [showsLook, setShowsLook] = useState(false);
  const showLine = useTerminalMark(lines[0]);
  const chapter = ENTRIES.find(({ id }) => id === reading);

  return (
    <>
      <div className="result-links">
        {(seen || look || showLine) && (
          <button
            type="button"
            className="quiet-button"
            aria-expanded={showsLook}
            onClick={() => setShowsLook(!showsLook)}
          >
            {t.look}
          </button>
        )}
        {toggleRepair && (
          <button type="button" className="quiet-button" aria-expanded={showsRepair} onClick={toggleRepair}>
            {t.showRepair}
          </button>
        )}
        {chapter && (
          <button type="button" className="quiet-button" onClick={() => act.lookUp(`#course=${chapter.id}`)}>
            {t.read(translate(chapter.title))}
          </button>
        )}
      </div>
      {showsLook && (
        <div ref={reveal}>
          <Sentence text={seen} />
          {look && <CommandLine {...look} />}
          {showLine && (
            <button type="button" className="quiet-button" onClick={showLine}>
              {t.showInTerminal}
            </button>
          )}
        </div>
      )}
      {showsRepair && repair && (
        <div data-repair>
          {repair.nudge?.en !== repair.text.en && <Sentence text={repair.nudge} />}
          {canGoBack && repair.undoBefore ? <p>{t.onlyBack}</p> : <Sentence text={repair.text} />}
          {[...repair.commands.entries()].map(([at, command]) => (
            <CommandLine key={at} {...command} />
          ))}
        </div>
      )}
    </>
  );
}

/** Highlights a line in its terminal. Returns a way to scroll to it, if the terminal still has it. */
function useTerminalMark(line: CardLine | undefined): (() => void) | undefined {
  const { machine = '', text = '' } = line?.entered ?? {};
  const xterm = existingTerminal(machine)?.xterm;
  const [marker, setMarker] = useState<IMarker>();

  useEffect(() => {
    const markers = xterm ? markLine(xterm, text) : [];
    setMarker(markers[0]);
    return () => {
      for (const each of markers) each.dispose();
    };
  }, [xterm, text]);

  if (!marker) return undefined;
  return () => {
    act.showTerminal(machine);
    if (!marker.isDisposed) xterm?.scrollToLine(Math.max(marker.line - 2, 0));
  };
}
