import type { PublicView } from '../../../engine/view';
import type { Messages } from '../../messages/en';
import { act } from '../../shared/state/actions';
import { clusterNetwork } from '../../shared/state/cluster';
import type { MenuItem } from '../../shared/ui/PopupMenu';

/** The faults that the palette offers. */
export function faultItems(view: PublicView, t: Messages): MenuItem[] {
  const network = clusterNetwork(view);
  const guests = Object.values(view.machines).filter(({ kind }) => kind === 'guest');
  const half = guests.slice(0, Math.floor(guests.length / 2)).map(({ name }) => name);
  const running = guests.filter(({ power }) => power === 'running');
  const items: MenuItem[] = running.map((machine, index) => ({
    label: t.faults.powerOff(machine.name),
    danger: true,
    run: () => act.power(machine.name, 'off'),
    ...(index === 0 && { heading: t.power.off }),
  }));
  items.push(
    ...running.map((machine, index) => ({
      label: t.faults.crash(machine.name),
      danger: true,
      run: () => act.power(machine.name, 'crash'),
      ...(index === 0 && { heading: t.power.crash }),
    })),
  );
  if (network) {
    items.push({
      heading: network,
      label: t.faults.split,
      note: t.faults.splitHint(half.join(', ')),
      run: () => act.fault({ kind: 'split', network, island: half }),
    });
  }
  items.push({ label: t.faults.heal, run: () => act.fault({ kind: 'heal' }) });
  return items;
}
