import { useMessages } from '../../../messages';
import { mechanismMessages } from './messages';

/** The other nodes in a node's own membership, which is all that it knows of them. */
export function Peers({ names }: { names: string }) {
  const t = useMessages(mechanismMessages);
  return (
    <p className="card-peers">
      {t.sees} <strong>{names || t.nobody}</strong>
    </p>
  );
}
