import { useEffect, useState } from 'react';
import { createPortal } from 'react-dom';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { useSettings } from '../../shared/state/settings';
import { overrideFontSize, terminalOf } from '../../shared/terminals/pool';
import { presentedFontSize } from '../dock/screen';
import { KeyCast } from './KeyCast';
import { classroomMessages } from './messages';
import { usePresenting } from './presenting';
import { useRemote } from './remote';
import { ChapterSlide } from './slides/ChapterSlide';
import { useDeck } from './slides/use-deck';
import './presenter-mode.css';
import { entryOf } from '../../../kernel/records';

/** The page for a projector: large type, no hints, a chapter's slides, and a strip with the key-cast and the remote's position. */
export default function Presenter() {
  const { presenter: words, follow } = useMessages(classroomMessages);
  const [casting, setCasting] = useState(true);
  const [deck, lab] = [useDeck(), useRemote()];
  const remote = deck ?? lab;
  useLargeType();

  useEffect(() => {
    const pressed = (event: KeyboardEvent) => {
      const step = entryOf({ PageDown: remote.next, PageUp: remote.back }, event.key);
      if (!step || event.shiftKey || event.ctrlKey || document.querySelector('dialog[open]')) return;
      // In an editor or a pager the keys go to that program.
      if (terminalOf(useSession.getState().activeMachine).xterm.buffer.active.type === 'alternate') return;
      event.preventDefault();
      event.stopPropagation();
      if (!event.repeat) step();
    };
    addEventListener('keydown', pressed, { capture: true });
    return () => removeEventListener('keydown', pressed, { capture: true });
  }, [remote]);

  return createPortal(
    <>
      {deck && <ChapterSlide entry={deck.entry} slide={deck.slide} isDone={deck.isDone} />}
      <aside className="presenter" aria-label={words.title}>
        {casting ? <KeyCast /> : <span className="bar-space" />}
        <button type="button" className="bar-button" onClick={remote.back}>
          <kbd>PgUp</kbd> {follow.back}
        </button>
        <b role="status">
          {remote.at} / {remote.of}
        </b>
        <button type="button" className="bar-button" onClick={remote.next}>
          <kbd>PgDn</kbd> {words[remote.does]}
        </button>
        <button type="button" className="bar-button" aria-pressed={casting} onClick={() => setCasting(!casting)}>
          {words.keys}
        </button>
        <button type="button" className="button" onClick={() => usePresenting.setState(false)}>
          {words.leave}
        </button>
      </aside>
    </>,
    document.body,
  );
}

/** The stored font size does not change. */
function useLargeType(): void {
  const size = useSettings((settings) => settings.fontSize);
  useEffect(() => {
    const resize = () => overrideFontSize(presentedFontSize(size, innerWidth));
    resize();
    addEventListener('resize', resize);
    document.body.classList.add('presenting');
    return () => {
      removeEventListener('resize', resize);
      document.body.classList.remove('presenting');
      overrideFontSize(null);
    };
  }, [size]);
}
