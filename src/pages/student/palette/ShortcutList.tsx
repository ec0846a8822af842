import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { searchMessages } from '../../shared/terminals/messages';
import { transferMessages } from '../../shared/transfer/messages';
import { Dialog } from '../../shared/ui/Dialog';
import { terminalCommands } from '../dock/terminals/commands';
import './command-palette.css';

/** The dialog that lists the keyboard shortcuts. */
export default function ShortcutList({ close }: { close: () => void }) {
  const t = useMessages().keys;
  const language = useSettings((settings) => settings.language);
  const keys: readonly (readonly [string, string])[] = [
    ['Ctrl+K · Ctrl+Shift+K', t.palette],
    ['?', t.list],
    ['Alt+0 … Alt+4', t.terminals],
    ...terminalCommands(language).map(({ keys, label }) => [keys, label] as const),
    ['Alt+L', t.lab],
    ['Alt+G', t.toTopology],
    ['Alt+M', t.fullStage],
    ['Alt+I', t.details],
    ['Alt+W', t.why],
    ['Tab · Enter', t.topology],
    ['Esc', t.close],
    ['Ctrl+F6', t.leave],
    ['Ctrl+Shift+Z', t.undo],
    ['Ctrl+Shift+Y', useMessages().undo.redo],
    ['Alt+P', t.pause],
    ['Alt+.', t.step],
    ['Ctrl+C', t.interrupt],
    ['Ctrl+Shift+C', t.copy],
    ['Ctrl+V · Shift+Insert', t.paste],
    ['Ctrl+Shift+F', useMessages(searchMessages).title],
    ['Alt+Backspace', t.eraseWord],
    ['Shift+F10', useMessages(transferMessages).menuKey],
  ];
  return (
    <Dialog title={t.title} close={close}>
      <dl className="key-list">
        {keys.map(([key, description]) => (
          <div key={key}>
            <dt>
              <kbd>{key}</kbd>
            </dt>
            <dd>{description}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
