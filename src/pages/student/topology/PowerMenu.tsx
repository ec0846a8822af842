import type { MachineView } from '../../../views/cluster-view';
import { useMessages } from '../../messages';
import { PopupMenu } from '../../shared/ui/PopupMenu';
import { powerItems } from './power';

interface PowerMenuProps {
  readonly machine: MachineView;
  readonly at: { x: number; y: number };
  readonly close: () => void;
}

export default function PowerMenu({ machine, at, close }: PowerMenuProps) {
  const t = useMessages();
  return <PopupMenu at={at} close={close} label={t.power.label(machine.name)} items={powerItems(machine, t)} />;
}
