import type { PlacementView } from '../../../../views/placement/placement-view';
import { useMessages } from '../../../messages';
import { placementMessages } from './messages';

interface Props {
  readonly placement: PlacementView;
  readonly action: 'start' | 'stop';
  readonly resource: string;
}

/** A resource's place among those that have started or stopped. It stays when the transition is over. */
export function Turn({ placement: { turns }, action, resource }: Props) {
  const t = useMessages(placementMessages);
  const turn = 1 + (turns?.[action].indexOf(resource) ?? -1);
  if (turn === 0) return null;

  return (
    <span className="turn" data-action={action} role="img" aria-label={t.turnOf[action](resource, turn)}>
      {turn}
    </span>
  );
}
