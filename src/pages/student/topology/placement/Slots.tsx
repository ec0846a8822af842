import type { CapacityView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { placementMessages } from './messages';

function stateOf(slot: number, { size, used }: CapacityView): string {
  if (slot < size) return slot < used ? 'used' : 'free';

  return slot < used ? 'overloaded' : 'missing';
}

/** A node's capacity as slots. What a resource needs beyond them is overloaded if it runs there, or else missing. */
export function Slots({ machine, capacity }: { machine: string; capacity: CapacityView }) {
  const t = useMessages(placementMessages);
  const { name, size, used, refused } = capacity;
  const slots = Array.from({ length: Math.max(size, used, refused) }, (_, slot) => slot);

  return (
    <div className="slots" role="img" aria-label={t.capacity(machine, name, size, used)}>
      <span>
        {slots.map((slot) => (
          <i key={slot} data-slot={stateOf(slot, capacity)} />
        ))}
      </span>
      <small>
        {size} {name}
      </small>
    </div>
  );
}
