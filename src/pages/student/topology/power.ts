import type { PowerAction } from '../../../engine/protocol';
import type { MachineView } from '../../../views/cluster-view';
import type { Messages } from '../../messages/en';
import { act } from '../../shared/state/actions';
import type { MenuItem } from '../../shared/ui/PopupMenu';

type Offered = Exclude<PowerAction, 'freeze' | 'pause' | 'thaw'>;

const ACTIONS: Partial<Record<MachineView['power'], readonly Offered[]>> = {
  off: ['on'],
  crashed: ['reset', 'off'],
  running: ['shutdown', 'reboot', 'off', 'reset', 'crash'],
};
const HARMFUL: readonly Offered[] = ['off', 'reset', 'crash'];

/** The power actions available in a machine's current state. */
export function powerItems(machine: MachineView, t: Messages): MenuItem[] {
  return (ACTIONS[machine.power] ?? ['off', 'reset']).map((action) => ({
    label: t.power[action],
    danger: HARMFUL.includes(action) && machine.power !== 'crashed',
    run: () => act.power(machine.name, action),
  }));
}
