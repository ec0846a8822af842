import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { diskMessages } from './messages';

/** The shared disks, for the picture as a list. */
export function DiskList() {
  const words = useMessages(diskMessages);
  const disks = useSession((session) => session.view.disks);
  if (disks.length === 0) return null;
  return (
    <>
      <h2>{words.disks}</h2>
      <ul>
        {disks.map(({ id, name, users }) => (
          <li key={id}>
            <button
              type="button"
              className="quiet-button"
              onClick={() => useSession.setState({ selection: { kind: 'disk', disk: id } })}
            >
              {words.disk(name)}
            </button>{' '}
            {users.map(({ machine, access }) => `${machine} ${words.access[access]}`).join(', ')}
          </li>
        ))}
      </ul>
    </>
  );
}
