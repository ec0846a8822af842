import { lazy, Suspense, useEffect, useRef, useState } from 'react';
import { entryOf } from '../../../kernel/records';
import { useMessages } from '../../messages';
import { act } from '../../shared/state/actions';
import { sessionActions, useSession } from '../../shared/state/session';
import { TouchKeys } from '../../shared/terminals/TouchKeys';
import { WaitingLines } from '../../shared/terminals/WaitingLines';
import { useTransfer } from '../../shared/transfer/state';
import { copyTerminals } from '../../shared/transfer/target';
import { CopyShell } from './copy-shell';
import { finaleMessages } from './messages';
import './finale.css';

const TransferView = lazy(() => import('../../shared/transfer/TransferView'));

const touchScreen = matchMedia('(pointer: coarse)');

/** Stands in for a machine's terminal while a failed test's copy is debugged. The user's own shell is left as it is. */
export default function CopyTerminal({ machine, visible }: { machine: string; visible: boolean }) {
  const t = useMessages(finaleMessages);
  const { notRunning } = useMessages().terminal;
  const host = useRef<HTMLDivElement>(null);
  const [shell, setShell] = useState<CopyShell | null>(null);
  const isRunning = useSession(({ view }) => entryOf(view.machines, machine)?.power === 'running');
  const text = useSession(({ textForCopy, activeMachine }) => (activeMachine === machine ? textForCopy : undefined));
  const isTransferring = useTransfer(({ shown }) => shown?.machine === machine);
  useEffect(() => {
    const opened = isRunning && host.current ? new CopyShell(host.current, machine) : null;
    setShell(opened);
    if (!opened) return;
    copyTerminals.set(machine, opened);
    return () => {
      copyTerminals.delete(machine);
      opened.close();
    };
  }, [machine, isRunning]);
  useEffect(() => {
    if (visible) shell?.focus();
  }, [visible, shell]);
  useEffect(() => {
    if (text === undefined || (isRunning && !shell)) return;
    shell?.type(text);
    sessionActions.queueForCopy(undefined);
  }, [text, shell, isRunning]);
  return (
    <div className="copy-terminal" data-machine={machine}>
      <p>
        {t.copyOf(machine)}
        <button type="button" onClick={() => act.watchTrial(null)}>
          {t.discard}
        </button>
      </p>
      <div className="terminal-host" ref={host} />
      {shell && <WaitingLines typist={shell.typist} onDone={() => shell.focus()} />}
      {!isRunning && <div className="terminal-notice">{notRunning(machine)}</div>}
      {shell && visible && touchScreen.matches && <TouchKeys terminal={shell} />}
      <Suspense>{isTransferring && <TransferView />}</Suspense>
    </div>
  );
}
