import { useEffect, useState } from 'react';
import { useMessages } from '../../messages';
import { onShowTerminal } from '../../shared/state/actions';
import { useSession } from '../../shared/state/session';
import { TerminalPanel } from '../../shared/terminals/TerminalPanel';
import { PanelBoundary } from '../../shared/ui/PanelBoundary';
import { useIsTimeShown } from '../../student/dock/time-shown';
import { Scrubber } from '../../student/timeline/Scrubber';
import { TopologyPanel } from '../../student/topology/TopologyPanel';
import { embedMessages } from '../messages';
import { options } from './address';
import { Bar } from './Bar';
import { frameMessages } from './messages';
import { Notice } from './Notice';
import { useStartProblem } from './start';
import './embed.css';

export function EmbeddedCluster() {
  const t = useMessages(embedMessages);
  const engineProblem = useSession(({ trouble }) => (trouble?.kind === 'engine' ? trouble.message : null));
  const problem = useStartProblem() ?? engineProblem;
  const isPreparing = useSession(({ preparing }) => preparing);

  if (problem !== null)
    return (
      <div className="embed-message" role="alert">
        <strong>{t.failed}</strong>
        <p>{problem}</p>
      </div>
    );

  if (!isPreparing) return <Panels />;

  return (
    <div className="embed-message" role="status">
      <span className="spinner" />
      {t.starting}
    </div>
  );
}

function Panels() {
  const t = useMessages(frameMessages);
  const [view, setView] = useState(options.get('view') ?? 'both');
  const machine = useSession(({ activeMachine }) => activeMachine);
  const isTimeShown = useIsTimeShown();
  const hasTerminal = view !== 'topology';

  // The topology offers each machine's terminal.
  useEffect(() => onShowTerminal(() => setView((shown) => (shown === 'topology' ? 'both' : shown))), []);

  return (
    <main className="embed">
      <div className="embed-panels">
        {/* Run buttons need it even while it is hidden. */}
        <div className="embed-terminal" hidden={!hasTerminal}>
          <PanelBoundary key={machine}>
            <TerminalPanel machine={machine} visible={hasTerminal} wayOut={t.wayOut} />
          </PanelBoundary>
        </div>
        {view !== 'terminal' && (
          <div className="embed-topology">
            <div className="scrubbed-stage">
              <PanelBoundary>
                <TopologyPanel />
                {isTimeShown && <Scrubber />}
              </PanelBoundary>
            </div>
          </div>
        )}
      </div>
      <Notice />
      {/* Last, though shown first: the terminal keeps Tab for itself, so all controls must be on one side of it. */}
      <Bar hasTerminal={hasTerminal} />
    </main>
  );
}
