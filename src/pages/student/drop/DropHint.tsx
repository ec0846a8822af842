import { useMessages } from '../../messages';
import { dropMessages } from './hint-messages';
import './drop.css';

/** Says what dropping the dragged files here would do. */
export default function DropHint({ over }: { over: HTMLElement }) {
  const t = useMessages(dropMessages);
  const { machine } = over.dataset;
  const { left, top, width, height } = over.getBoundingClientRect();
  return (
    <p className="drop-hint" style={machine ? { left, top, width, height } : undefined}>
      <strong>{machine ? t.terminal(machine) : t.page}</strong>
      {machine ? t.where : t.other}
    </p>
  );
}
