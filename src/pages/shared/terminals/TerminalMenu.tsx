import { useMessages } from '../../messages';
import { transferMessages } from '../transfer/messages';
import { useTransfer } from '../transfer/state';
import { chooseUploads } from '../transfer/upload';
import { PopupMenu } from '../ui/PopupMenu';
import { clipboardText, copyText } from './clipboard';
import { terminalOf } from './pool';

/** The terminal's context menu. */
export function TerminalMenu(props: { machine: string; at: { x: number; y: number }; close: () => void }) {
  const t = useMessages().terminal;
  const files = useMessages(transferMessages);
  const terminal = terminalOf(props.machine);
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
        { label: t.selectAll, run: () => terminal.xterm.selectAll() },
        { label: t.clear, run: () => terminal.xterm.clear() },
        { label: files.upload, run: () => chooseUploads(props.machine) },
        {
          label: files.download,
          run: () => useTransfer.setState({ shown: { kind: 'download', machine: props.machine } }),
        },
      ]}
    />
  );
}
