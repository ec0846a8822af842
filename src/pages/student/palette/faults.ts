import type { PublicView } from '../../../engine/views/view';
import type { Messages } from '../../messages/en';
import { act } from '../../shared/state/actions';
import { clusterNetwork } from '../../shared/state/cluster';
import type { MenuItem } from '../../shared/ui/PopupMenu';

/** What the palette can break with one line. */
export function faultItems(view: PublicView, words: Messages): MenuItem[] {
  const network = clusterNetwork(view);
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');
  const half = guests.slice(0, Math.floor(guests.length / 2)).map(({ name }) => name);
  const running = guests.filter(({ power }) => power === 'running');
  const items: MenuItem[] = running.map((machine, index) => ({
    label: words.faults.powerOff(machine.name),
    danger: true,
    act: () => act.power(machine.name, 'off'),
    ...(index === 0 && { heading: words.power.off }),
  }));
  items.push(
    ...running.map((machine, index) => ({
      label: words.faults.crash(machine.name),
      danger: true,
      act: () => act.power(machine.name, 'crash'),
      ...(index === 0 && { heading: words.power.crash }),
    })),
  );
  if (network) {
    items.push({
      heading: network,
      label: words.faults.split,
      note: words.faults.splitHint(half.join(', ')),
      act: () => act.fault({ kind: 'split', network, island: half }),
    });
  }
  items.push({ label: words.faults.heal, act: () => act.fault({ kind: 'heal' }) });
  return items;
}
