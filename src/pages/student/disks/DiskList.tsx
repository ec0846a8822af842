import { useMessages } from '../../messages';
import { sessionActions, useSession } from '../../shared/state/session';
import { diskMessages } from './messages';

/** The shared disks in the topology's list view. */
export function DiskList() {
  const t = useMessages(diskMessages);
  const disks = useSession((session) => session.view.disks);
  if (disks.length === 0) return null;
  return (
    <>
      <h2>{t.disks}</h2>
      <ul>
        {disks.map(({ id, name, users }) => (
          <li key={id}>
            <button
              type="button"
              className="quiet-button"
              onClick={() => sessionActions.select({ kind: 'disk', disk: id })}
            >
              {t.disk(name)}
            </button>{' '}
            {users.map(({ machine, access }) => `${machine} ${t.access[access]}`).join(', ')}
          </li>
        ))}
      </ul>
    </>
  );
}
