import { lazy, Suspense } from 'react';
import { mayBeUnsafe } from '../../../course/errata/unsafe-lines';
import { entryOf } from '../../../kernel/records';
import type { Failure, Success } from '../../../shell/tty';
import { useMessages } from '../../messages';
import { useErratum } from '../../shared/state/erratum';
import { useLocked } from '../../shared/state/locks';
import { useOwnView } from '../../shared/state/own-view';
import { useSession } from '../../shared/state/session';
import { useUsedNumber } from '../../shared/terminals/last-used';
import { TerminalPanel } from '../../shared/terminals/TerminalPanel';
import { useNarrow } from '../../shared/ui/use-narrow';
import { terminalsMessages } from './terminals/messages';

const FenceNotice = lazy(() => import('../topology/FenceNotice'));
const ErratumNote = lazy(() => import('../errata/ErratumNote'));
const CopyTerminal = lazy(() => import('../finale/CopyTerminal'));

function explain(outcome: Failure | Success): void {
  if (outcome.why === 'failure' || mayBeUnsafe(outcome.line))
    void import('../errata/explain').then(({ explainOutcome }) => explainOutcome(outcome));
}

interface Props {
  readonly machine: string;
  /** Which of the machine's terminals. */
  readonly number?: number;
  readonly visible: boolean;
  /** How to leave it by keyboard, outside the workspace. */
  readonly wayOut?: string;
}

/** A machine's terminal as a lab shows it: locked, replaced by that of a copy, or with its notices. */
export function MachineTerminal({ machine, number = 1, visible, wayOut }: Props) {
  const isHost = useSession(({ view }) => entryOf(view.machines, machine)?.kind === 'hypervisor');
  const isDebugging = useSession(({ view }) => view.playback?.isDebugging);
  const isUsed = useUsedNumber(machine) === number;
  const isActive = useSession(({ activeMachine }) => activeMachine === machine) && isUsed;
  const isErratumShown = useErratum(({ note }) => note !== null);
  const fence = useOwnView(({ machines }) => entryOf(machines, machine)?.fence);
  // On a wide screen the picture beside the terminal says so.
  const isNarrow = useNarrow();
  const { hostLocked } = useMessages().terminal;
  const { notInCopy } = useMessages(terminalsMessages);
  if (useLocked('host') && isHost) return <p className="empty locked-note">{hostLocked}</p>;
  if (isDebugging && number > 1) return <p className="terminal-elsewhere">{notInCopy(machine)}</p>;

  const notices = (hasOffer: boolean) => (
    <>
      {isErratumShown && isActive && !hasOffer && <ErratumNote machine={machine} />}
      {fence && isNarrow && <FenceNotice fence={fence} />}
    </>
  );
  return (
    <Suspense>
      {isDebugging ? (
        <CopyTerminal machine={machine} visible={visible} />
      ) : (
        <TerminalPanel
          machine={machine}
          number={number}
          visible={visible}
          onOutcome={explain}
          notices={notices}
          wayOut={wayOut}
        />
      )}
    </Suspense>
  );
}
