import { useMessages } from '../../messages';
import { transferMessages } from '../transfer/messages';
import { useTransfer } from '../transfer/state';
import { chooseUploads } from '../transfer/upload';
import { PopupMenu } from '../ui/PopupMenu';
import { clipboardText, copyText } from './clipboard';
import type { MachineTerminal } from './machine-terminal';
import { searchMessages } from './messages';

/** The terminal's context menu. */
export function TerminalMenu(props: { terminal: MachineTerminal; at: { x: number; y: number }; close: () => void }) {
  const t = useMessages().terminal;
  const files = useMessages(transferMessages);
  const search = useMessages(searchMessages);
  const { terminal } = props;
  const { machine } = terminal.name;
  const close = () => {
    props.close();
    terminal.focus();
  };
  const paste = async () => {
    const text = await clipboardText();
    if (text === null) terminal.confirmPaste('');
    else if (text) terminal.paste(text);
  };
  return (
    <PopupMenu
      at={props.at}
      close={close}
      items={[
        {
          label: t.copySelection,
          disabled: terminal.selection === '',
          run: () => void copyText(terminal.selection),
        },
        { label: t.pasteHere, run: () => void paste() },
        { label: search.title, note: 'Ctrl+Shift+F', run: () => terminal.search() },
        { label: t.selectAll, run: () => terminal.xterm.selectAll() },
        { label: t.clear, run: () => terminal.xterm.clear() },
        { label: files.upload, run: () => chooseUploads(machine) },
        {
          label: files.download,
          run: () => useTransfer.setState({ shown: { kind: 'download', machine } }),
        },
      ]}
    />
  );
}
