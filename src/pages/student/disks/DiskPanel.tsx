import type { DiskAccess, LayerView } from '../../../engine/views/disk-view';
import { showSize, utilLinuxSize } from '../../../programs/kit/size';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { Explanation } from '../why/Explanation';
import { diskMessages } from './messages';

const TONES: Record<DiskAccess, string> = {
  attached: '',
  mounted: 'is-good',
  waiting: 'is-warn',
  fenced: 'is-bad',
  lost: 'is-bad',
};

/** What lies on a shared disk, and what each machine believes to lie there. */
export default function DiskPanel({ id }: { id: string }) {
  const words = useMessages(diskMessages);
  const disk = useSession((session) => session.view.disks.find((each) => each.id === id));
  if (!disk) return null;
  return (
    <Explanation
      className="disk-panel"
      title={words.disk(disk.name)}
      note={disk.server ? words.servedBy(disk.server) : words.unserved}
    >
      {disk.layers.length > 0 && <h3>{words.lies}</h3>}
      <Layers layers={disk.layers} />
      <h3>{words.sees}</h3>
      {disk.users.length === 0 && <p>{words.nobody}</p>}
      {disk.users.map(({ machine, access, key, holdsReservation, isStale, layers }) => (
        <div key={machine} className="disk-viewer" data-viewer={machine}>
          <strong>{machine}</strong> <span className={TONES[access]}>{words.access[access]}</span>
          {key !== null && ` · ${words.key} 0x${key}`}
          {holdsReservation && ` · ${words.holder}`}
          <Layers layers={layers} />
          {isStale && <p className="is-warn">{words.stale}</p>}
        </div>
      ))}
    </Explanation>
  );
}

function Layers({ layers }: { layers: readonly LayerView[] }) {
  const words = useMessages(diskMessages);
  if (layers.length === 0) return null;
  return (
    <ul className="disk-layers">
      {layers.map(({ name, size, content, mountedAt, isDirty, isDamaged, layers: inside }) => (
        <li key={name}>
          {name} <span className="disk-size">{showSize(size, utilLinuxSize)}</span>{' '}
          {content || (inside.length === 0 && words.blank)}
          {mountedAt && ` → ${mountedAt.join(' ')}`}
          {isDirty && <span className="is-warn"> {words.dirty}</span>}
          {isDamaged && <span className="is-bad"> {words.damaged}</span>}
          <Layers layers={inside} />
        </li>
      ))}
    </ul>
  );
}
