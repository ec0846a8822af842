import { useMessages } from '../../../messages';
import type { Chip } from '../chips';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { DETAIL } from '../room/detail';
import { isGuestResource } from './guests';
import { serviceMessages } from './messages';
import './services.css';

/** The guests that libvirt runs on a machine, except those that a resource stands for. */
export default function GuestChips({ machine, chips }: { machine: string; chips: readonly Chip[] }) {
  const { guest: t } = useMessages(serviceMessages);
  const { view, scene } = useDrawing();
  if (scene.isDetailed) return null;

  const guests = view.roles.guests.filter((guest) => guest.machine === machine);
  const resources = chips
    .flatMap((chip) => [chip, ...chip.members])
    .filter(({ resource }) => isGuestResource(resource));
  // A resource need not have its guest's name, so any other that runs is taken to stand for one of the rest.
  const unnamed = resources.filter(
    ({ label, state }) => state === 'started' && !guests.some(({ name }) => name === label),
  ).length;
  const others = guests.filter(({ name }) => !resources.some(({ label }) => label === name)).slice(unnamed);

  return others.map(({ name, state, isDuplicate }) => (
    <p
      key={name}
      className="server-chip"
      role="img"
      aria-label={`${t.name(name)}: ${t.state[state]}`}
      title={`${t.name(name)}: ${t.state[state]}`}
      data-guest={name}
      data-twice={isDuplicate || undefined}
      data-state={state === 'running' ? 'used' : 'idle'}
      data-detail={DETAIL.trouble}
    >
      <Glyph name={isDuplicate ? 'warning' : 'screen'} />
      <span>{name}</span>
    </p>
  ));
}
