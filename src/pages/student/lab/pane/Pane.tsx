import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react';
import { useMessages } from '../../../messages';
import { RevealButton } from '../../classroom/RevealButton';
import { useReveal } from '../../classroom/use-reveal';
import { UnderTerminals } from '../../dock/UnderTerminals';
import { focusColumn } from '../scrolling';
import { paneMessages } from './messages';
import { closePane, openPane, useIsPaneOpen, useOpenPane } from './open-pane';
import './lab-pane.css';

interface Props {
  readonly id: string;
  readonly title: string;
  readonly children: ReactNode;
}

/** A hint, a card or a finding under the terminals, while it is the open one. */
export function Pane({ id, ...props }: Props) {
  if (!useIsPaneOpen(id)) return null;

  return (
    <UnderTerminals>
      <Contents {...props} />
    </UnderTerminals>
  );
}

function Contents({ title, children }: Omit<Props, 'id'>) {
  const t = useMessages(paneMessages);
  const opening = useOpenPane();
  const { isHeldBack, reveal } = useReveal(opening);
  const box = useRef<HTMLElement>(null);

  // A pane that comes by itself leaves the keyboard where the student is typing.
  useEffect(() => {
    if (opening.opener) box.current?.focus();
  }, [opening]);

  const close = () => {
    closePane();
    if (opening.opener?.isConnected) opening.opener.focus();
    else focusColumn();
  };

  const closeOnEscape = (event: KeyboardEvent) => {
    if (event.key === 'Escape') close();
  };

  return (
    <section ref={box} className="help-pane" tabIndex={-1} aria-label={title} onKeyDown={closeOnEscape}>
      <header>
        <h2>{title}</h2>
        <button type="button" className="quiet-button" aria-label={t.close} title={t.close} onClick={close}>
          ×
        </button>
      </header>
      {isHeldBack && !opening.opener ? <RevealButton onReveal={reveal} /> : children}
    </section>
  );
}

interface OpenerProps {
  readonly pane: string;
  readonly onOpen?: () => void;
  readonly children: ReactNode;
}

/** Opens a pane. While that is open, only the keyboard sees this button, as its way there. */
export function PaneOpener({ pane, onOpen, children }: OpenerProps) {
  const button = useRef<HTMLButtonElement>(null);

  // A pane ends with its subject, such as an open goal. It would otherwise come back unasked when a fault opens that again.
  useEffect(() => {
    const own = button.current;
    return () => {
      if (!own?.isConnected && useOpenPane.getState().id === pane) closePane();
    };
  }, [pane]);

  return (
    <button
      ref={button}
      type="button"
      className="quiet-button pane-opener"
      aria-expanded={useIsPaneOpen(pane)}
      onClick={({ currentTarget }) => {
        openPane(pane, currentTarget);
        onOpen?.();
      }}
    >
      {children}
    </button>
  );
}
