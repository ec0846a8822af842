import {
  type KeyboardEvent,
  lazy,
  type MouseEvent,
  type ReactNode,
  Suspense,
  useEffect,
  useRef,
  useState,
} from 'react';
import { entryOf } from '../../../kernel/records';
import type { Correction, Failure, KeyboardHint, Success } from '../../../shell/tty';
import { useMessages } from '../../messages';
import { act } from '../state/actions';
import { useLocked } from '../state/locks';
import { useOwnView } from '../state/own-view';
import { useTransfer } from '../transfer/state';
import { useUsedNumber } from './last-used';
import { keyboardMessages } from './messages';
import { terminalOf } from './pool';
import { WaitingLines } from './WaitingLines';

const TerminalMenu = lazy(async () => ({ default: (await import('./TerminalMenu')).TerminalMenu }));
const TouchKeys = lazy(async () => ({ default: (await import('./TouchKeys')).TouchKeys }));
const PasteDialog = lazy(async () => ({ default: (await import('./PasteDialog')).PasteDialog }));
const SearchBar = lazy(async () => ({ default: (await import('./SearchBar')).SearchBar }));
const TransferView = lazy(() => import('../transfer/TransferView'));

const touchScreen = matchMedia('(pointer: coarse)');

interface Props {
  readonly machine: string;
  /** Which of the machine's terminals. */
  readonly number?: number;
  readonly visible: boolean;
  /** Called when a command fails. */
  readonly onOutcome?: (outcome: Failure | Success) => void;
  /** What to show over the terminal. `hasOffer`: a corrected command is being offered. */
  readonly notices?: (hasOffer: boolean) => ReactNode;
  /** How to leave the terminal by keyboard, on a page without a lab. */
  readonly wayOut?: string;
}

export function TerminalPanel({ machine, number = 1, visible, onOutcome, notices, wayOut }: Props) {
  const terminal = terminalOf(machine, number);
  const isUsed = useUsedNumber(machine) === number;
  const areFaultsLocked = useLocked('faults');
  const t = useMessages();
  const keyboardHints = useMessages(keyboardMessages);
  const description = wayOut ?? t.terminal.wayOut;
  const panel = useRef<HTMLDivElement>(null);
  const power = useOwnView(({ machines }) => entryOf(machines, machine)?.power);
  const [pasting, setPasting] = useState<string | null>(null);
  const [offer, setOffer] = useState<Correction | KeyboardHint | null>(null);
  const [menu, setMenu] = useState<{ x: number; y: number } | null>(null);
  const [searches, setSearches] = useState(0);
  const [showsWayOut, setShowsWayOut] = useState(false);
  const isTransferring = useTransfer(({ shown }) => shown?.machine === machine) && isUsed;

  useEffect(() => {
    const element = panel.current;
    if (!element) return;
    terminal.confirmPaste = setPasting;
    terminal.search = () => setSearches((count) => count + 1);
    terminal.offer = (offered) => (offered && 'status' in offered ? onOutcome?.(offered) : setOffer(offered));
    terminal.attach(element);
    const observer = new ResizeObserver(() => terminal.fit());
    observer.observe(element);
    return () => observer.disconnect();
  }, [terminal, onOutcome]);

  useEffect(() => {
    terminal.xterm.textarea?.setAttribute('aria-description', description);
  }, [terminal, description]);

  useEffect(() => {
    terminal.setVisible(visible);
    return () => terminal.setVisible(false);
  }, [terminal, visible]);

  const openMenu = (event: MouseEvent) => {
    event.preventDefault();
    setMenu({ x: event.clientX, y: event.clientY });
  };
  // xterm would send Shift+F10 to the shell.
  const openMenuByKey = (event: KeyboardEvent) => {
    if (event.key !== 'ContextMenu' && !(event.key === 'F10' && event.shiftKey)) return;
    event.preventDefault();
    event.stopPropagation();
    const { left, top } = event.currentTarget.getBoundingClientRect();
    setMenu({ x: left + 24, y: top + 24 });
  };
  // Tab leads into the terminal but not out of it, so whoever presses it may be looking for the way out.
  const offerWayOut = ({ key }: KeyboardEvent) => {
    if (key === 'Tab' || key === 'Enter') setShowsWayOut(key === 'Tab');
  };
  const closeSearch = () => {
    setSearches(0);
    terminal.focus();
  };
  const finishPaste = (text: string | null) => {
    setPasting(null);
    if (text !== null) terminal.xterm.paste(text);
    terminal.focus();
  };

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the menu repeats what keys do
    <div
      className="terminal-panel"
      data-machine={machine}
      data-number={number}
      onContextMenu={openMenu}
      onKeyDownCapture={openMenuByKey}
    >
      <div className="terminal-slot" ref={panel} onKeyUpCapture={offerWayOut} />
      {/* A screen reader has it as the terminal's description. */}
      <div className="terminal-way-out" aria-hidden="true" hidden={!showsWayOut}>
        {description}
      </div>
      {power !== undefined && power !== 'running' && (
        <div className="terminal-notice" role="status">
          <span>
            {power === 'off' || power === 'crashed' ? t.terminal.off(machine) : t.terminal.notRunning(machine)}
          </span>
          {power === 'off' && !areFaultsLocked && (
            <button type="button" className="button" onClick={() => act.power(machine, 'on')}>
              {t.terminal.powerOn}
            </button>
          )}
        </div>
      )}
      <WaitingLines typist={terminal.typist} onDone={() => terminal.focus()} />
      {offer?.why === 'keyboard' && (
        <p className="terminal-keyboard-hint" role="status">
          {keyboardHints[offer.at]}
        </p>
      )}
      {offer !== null && offer.why !== 'keyboard' && (
        <div className="terminal-offer" role="status">
          <span>{t.terminal[offer.why]}</span>
          <button type="button" className="button" onClick={() => terminal.type(offer.line)}>
            <code>{offer.line}</code>
          </button>
        </div>
      )}
      <Suspense>
        {notices?.(offer !== null)}
        {visible && touchScreen.matches && <TouchKeys terminal={terminal} />}
        {menu && <TerminalMenu terminal={terminal} at={menu} close={() => setMenu(null)} />}
        {searches > 0 && <SearchBar xterm={terminal.xterm} request={searches} close={closeSearch} />}
        {pasting !== null && <PasteDialog text={pasting} onClose={finishPaste} />}
        {isTransferring && <TransferView />}
      </Suspense>
    </div>
  );
}
