import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import type { TerminalName } from '../../../shared/terminals/terminal-name';
import { Icon } from '../../../shared/ui/icons';
import { useChoices } from '../layout';
import { TERMINALS } from '../tabs';
import { toggleFullTerminal } from './actions';
import { COMMANDS } from './commands';
import { terminalsMessages } from './messages';
import { useSeveral } from './several';
import { toggleSeveral } from './toggle-several';

export function SeveralButton() {
  const { several } = useMessages(terminalsMessages);
  const isOn = useSeveral(({ terminals, isChoosing }) => isChoosing || terminals.length > 0);
  const isInCopy = useSession(({ view }) => view.playback?.isDebugging);
  return (
    <button
      type="button"
      className="pane-button several-button"
      aria-pressed={isOn}
      disabled={isInCopy}
      title={COMMANDS.several.keys}
      onClick={toggleSeveral}
    >
      {several}
    </button>
  );
}

export function MaximizeButton({ terminal }: { terminal: TerminalName }) {
  const t = useMessages(terminalsMessages);
  const isFull = useChoices(({ maximized }) => maximized === TERMINALS);
  const label = isFull ? t.restore : t.maximize;
  return (
    <button
      type="button"
      className="pane-button"
      aria-label={label}
      title={`${label} (${COMMANDS.maximize.keys})`}
      onClick={() => toggleFullTerminal(terminal)}
    >
      <Icon>
        <path d={isFull ? 'M2 6h4V2M14 6h-4V2M2 10h4v4M14 10h-4v4' : 'M2 6V2h4M14 6V2h-4M2 10v4h4M14 10v4h-4'} />
      </Icon>
    </button>
  );
}
