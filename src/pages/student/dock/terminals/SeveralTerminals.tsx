import type { CSSProperties } from 'react';
import { useMessages } from '../../../messages';
import { type TerminalName, terminalKey } from '../../../shared/terminals/terminal-name';
import { PanelBoundary } from '../../../shared/ui/PanelBoundary';
import { MachineTerminal } from '../MachineTerminal';
import { COMMANDS } from './commands';
import { terminalsMessages } from './messages';
import { toggleSeveral } from './toggle-several';

/** The terminals that get the same keys, one above the other, under a bar that says so. */
export function SeveralTerminals({ terminals, visible }: { terminals: readonly TerminalName[]; visible: boolean }) {
  const t = useMessages(terminalsMessages);
  const { wayOut } = useMessages().terminal;
  const state = t.typingOn(terminals.map(({ machine }) => machine));
  return (
    <section className="several" aria-label={t.several} style={{ '--count': terminals.length } as CSSProperties}>
      <div className="several-bar">
        <b role="status">{state}</b>
        <button type="button" title={COMMANDS.several.keys} onClick={toggleSeveral}>
          {t.stop}
        </button>
      </div>
      {terminals.map((name) => (
        <div key={terminalKey(name)} className="several-terminal">
          <PanelBoundary>
            {/* A screen reader says this on entering the terminal. */}
            <MachineTerminal {...name} visible={visible} wayOut={`${state}. ${wayOut}`} />
          </PanelBoundary>
        </div>
      ))}
    </section>
  );
}
