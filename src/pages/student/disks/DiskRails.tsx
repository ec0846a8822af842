import type { DiskView } from '../../../views/disk-view';
import { useMessages } from '../../messages';
import type { Row } from '../topology/arrange';
import { Control } from '../topology/Control';
import { useDrawing } from '../topology/drawing';
import { Rail } from '../topology/Rail';
import { DiskMark } from './DiskMark';
import { diskLabel, hasRivalWriters } from './disk-state';
import { diskMessages } from './messages';

/** Further disks are replaced by a count that opens the list. */
const SHOWN_MAX = 4;

/** One rail per shared disk, with a mark below each machine that sees it. */
export function DiskRails({ row, disks }: { row: Row; disks: readonly DiskView[] }) {
  const t = useMessages(diskMessages);
  const { view, actions } = useDrawing();
  const { selectDisk, showList } = actions;
  const shown = disks.slice(0, disks.length > SHOWN_MAX ? SHOWN_MAX - 1 : SHOWN_MAX);
  return (
    <>
      {shown.map((disk) => {
        const { id, name, users } = disk;
        const label = diskLabel(disk, t);
        return (
          <Control
            key={id}
            className={hasRivalWriters(view, disk) ? 'disk is-at-risk' : 'disk'}
            aria-label={label}
            title={label}
            onClick={selectDisk && (() => selectDisk(id))}
          >
            <Rail row={row} name={name} className="is-disk">
              {({ machine }) => {
                const user = users.find((each) => each.machine === machine.name);
                if (!user) return null;
                const note =
                  user.key === null ? user.access === 'mounted' && t.access.mounted : `${t.key} ${user.key.slice(-8)}`;
                return (
                  <span className="disk-user">
                    <DiskMark access={user.access} />
                    {note && (
                      <span className={user.holdsReservation ? 'disk-note is-holder' : 'disk-note'}>{note}</span>
                    )}
                  </span>
                );
              }}
            </Rail>
          </Control>
        );
      })}
      {disks.length > shown.length && (
        <Control className="disk disk-more" onClick={showList}>
          {t.more(disks.length - shown.length)}
        </Control>
      )}
    </>
  );
}
