import { useMessages } from '../../../messages';
import { useSession } from '../../../shared/state/session';
import { type TerminalName, terminalKey, terminalLabel } from '../../../shared/terminals/terminal-name';
import { TabMark } from '../TabMark';
import { useIsAmongSeveral } from './several';

/** The tab label: the machine's state, the terminal's name and a marker for unread output. */
export function TerminalTab({ name }: { name: TerminalName }) {
  const t = useMessages();
  const unseen = useSession((session) => session.unseen.has(terminalKey(name)));
  const isAmongSeveral = useIsAmongSeveral(name);
  return (
    <span className="terminal-tab" data-machine={name.machine} data-number={name.number} data-several={isAmongSeveral}>
      <TabMark machine={name.machine} />
      <span>{terminalLabel(name)}</span>
      {unseen && <span className="unseen-mark" role="img" aria-label={t.terminal.unseen} title={t.terminal.unseen} />}
    </span>
  );
}
