import type { ReactNode } from 'react';
import { useMessages } from '../../messages';
import { sessionActions, useSession } from '../../shared/state/session';
import { markUsed, useUsedNumber } from '../../shared/terminals/last-used';
import { type TerminalName, terminalKey, terminalLabel } from '../../shared/terminals/terminal-name';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { MachineTerminal } from './MachineTerminal';
import { TabMark } from './TabMark';
import { useOpenTerminals } from './terminals/open';
import { SeveralPlace } from './terminals/SeveralPlace';
import { useIsAmongSeveral } from './terminals/several';
import { TerminalsMenu } from './terminals/TerminalsMenu';
import './terminals/terminals.css';

function choose(name: TerminalName): void {
  markUsed(name);
  sessionActions.activateMachine(name.machine);
}

/** One terminal at a time, with a button for each. */
export function NarrowTerminals({ wayOut, children }: { wayOut?: string; children?: ReactNode }) {
  const t = useMessages();
  const machine = useSession((session) => session.activeMachine);
  const active = { machine, number: useUsedNumber(machine) };
  const names = useOpenTerminals();
  const shown = names.find((name) => terminalKey(name) === terminalKey(active)) ?? names[0] ?? active;
  const isAmongSeveral = useIsAmongSeveral(shown);
  return (
    <div className="small-terminals">
      <div className="small-terminals-bar">
        <nav className="small-tabs" aria-label={t.landmarks.terminals}>
          {names.map((name) => (
            <button type="button" key={terminalKey(name)} aria-pressed={name === shown} onClick={() => choose(name)}>
              <TabMark machine={name.machine} />
              {terminalLabel(name)}
            </button>
          ))}
        </nav>
        <TerminalsMenu terminal={shown} hasPanes={false} />
      </div>
      {children}
      {!isAmongSeveral && (
        <div className="small-terminal">
          <PanelBoundary key={terminalKey(shown)}>
            <MachineTerminal {...shown} visible wayOut={wayOut} />
          </PanelBoundary>
        </div>
      )}
      <SeveralPlace visible />
    </div>
  );
}
