import { useEffect } from 'react';
import { isErratum, isKind, isSyntaxNote } from '../../../course/errata/erratum';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { act } from '../../shared/state/actions';
import { closeErratum, useErratum } from '../../shared/state/erratum';
import { useSession } from '../../shared/state/session';
import { terminalOf } from '../../shared/terminals/pool';
import { RevealButton } from '../classroom/RevealButton';
import { useReveal } from '../classroom/use-reveal';
import { fixSteps } from './fix-steps';
import { errataMessages } from './messages';
import { Reason } from './Reason';
import './erratum-note.css';

/** The note below `machine`'s terminal. Its buttons type the correction without running it. */
export default function ErratumNote({ machine }: { machine: string }) {
  const t = useMessages(errataMessages);
  const { app } = useMessages();
  const translate = useTranslate();
  const present = useSession(({ view }) => view.machines);
  const { note } = useErratum();
  const { isHeldBack, reveal } = useReveal(note);
  // A longer correction has to outlast its own commands.
  const endsWithNextCommand = note !== null && note.fix.length <= 1;
  useEffect(() => {
    if (!endsWithNextCommand) return;
    const listener = terminalOf(machine).xterm.onData((data) => data === '\r' && closeErratum());
    return () => listener.dispose();
  }, [machine, endsWithNextCommand]);
  if (!note) return null;

  const type = (target: string, command: string) => {
    const last = note.fix.at(-1);
    if (last?.machine === target && last.command === command) closeErratum();
    act.type(target, command);
  };
  const close = () => {
    closeErratum();
    terminalOf(machine).focus();
  };

  const slide = isErratum(note) ? note.slide : undefined;
  const topic = isKind(note) ? note.title : slide;
  const erratumTitle = slide ? t.title : t.kindTitle;
  const title = isSyntaxNote(note) ? t.syntaxTitle : erratumTitle;
  return (
    <section className="erratum-note" tabIndex={-1} aria-label={title} data-erratum={note.id}>
      <header>
        <strong>{topic && !isHeldBack ? `${title}: ${translate(topic)}` : title}</strong>
        <button type="button" className="button" aria-label={slide ? t.close : t.closeNote} onClick={close}>
          ×
        </button>
      </header>
      <div role="status">{isHeldBack ? <RevealButton onReveal={reveal} /> : <Reason note={note} />}</div>
      {fixSteps(isHeldBack ? [] : note.fix).map(({ machines, command }) => (
        <div key={`${machines} ${command}`} className="erratum-step">
          {machines.map((target) => (
            <button
              key={target}
              type="button"
              className="button"
              aria-label={app.typeForMeOn(target)}
              disabled={!entryOf(present, target)}
              onClick={() => type(target, command)}
            >
              {target}#
            </button>
          ))}
          <code>{command}</code>
        </div>
      ))}
    </section>
  );
}
