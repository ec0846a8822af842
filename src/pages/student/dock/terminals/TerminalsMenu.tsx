import { useMessages } from '../../../messages';
import { searchMessages } from '../../../shared/terminals/messages';
import { terminalOf } from '../../../shared/terminals/pool';
import { type TerminalName, terminalLabel } from '../../../shared/terminals/terminal-name';
import { Icon } from '../../../shared/ui/icons';
import { MenuButton, underHeading } from '../../../shared/ui/MenuButton';
import { applies, COMMANDS, type CommandName } from './commands';
import { terminalsMessages } from './messages';

const ITEMS: readonly CommandName[] = ['add', 'addBelow', 'moveBelow', 'moveRight', 'moveBack', 'close', 'several'];

/** The plus beside the tabs. It holds Type on several too, whose own button gives way to the tabs. */
export function TerminalsMenu({ terminal, hasPanes }: { terminal: TerminalName; hasPanes: boolean }) {
  const t = useMessages(terminalsMessages);
  const { title } = useMessages(searchMessages);
  // A phone has no keys for it, and an iPhone no context menu.
  const search = { label: title, run: () => terminalOf(terminal.machine, terminal.number).search() };
  const items = () =>
    ITEMS.filter((name) => applies(name, terminal, hasPanes)).map((name) => ({
      label: t[name],
      note: COMMANDS[name].keys,
      run: () => COMMANDS[name].run(terminal),
    }));
  return (
    <MenuButton
      label={t.menu}
      title={t.menu}
      className="pane-button"
      items={() => underHeading(terminalLabel(terminal), hasPanes ? items() : [...items(), search])}
    >
      <Icon>
        <path d="M8 3v10M3 8h10" />
      </Icon>
    </MenuButton>
  );
}
