import type { DiskView } from '../../../views/disk-view';
import { useMessages } from '../../messages';
import type { Row } from '../topology/arrange';
import { Control } from '../topology/Control';
import { classes, useDrawing } from '../topology/drawing';
import { Rail } from '../topology/Rail';
import { DiskMark } from './DiskMark';
import { diskLabel, keysHeldBy, keysText, rivalWriters, troubleText } from './disk-state';
import { diskMessages } from './messages';

/** Further disks are replaced by a count that opens the list. */
const SHOWN_MAX = 4;

/** One rail per shared disk, with a mark below each machine that sees it. */
export function DiskRails({ row, disks }: { row: Row; disks: readonly DiskView[] }) {
  const t = useMessages(diskMessages);
  const { showList } = useDrawing().actions;
  const shown = disks.slice(0, disks.length > SHOWN_MAX ? SHOWN_MAX - 1 : SHOWN_MAX);
  return (
    <>
      {shown.map((disk) => (
        <DiskRail key={disk.id} row={row} disk={disk} />
      ))}
      {disks.length > shown.length && (
        <Control className="disk disk-more" onClick={showList}>
          {t.more(disks.length - shown.length)}
        </Control>
      )}
    </>
  );
}

function DiskRail({ row, disk }: { row: Row; disk: DiskView }) {
  const t = useMessages(diskMessages);
  const { view, actions } = useDrawing();
  const label = diskLabel(disk, t);
  const trouble = troubleText(view, disk, t);
  const writers = rivalWriters(view, disk);
  const otherKeys = disk.keys.filter(({ owner }) => !row.columns.some(({ machine }) => machine.name === owner));
  return (
    <Control
      className={classes('disk', trouble && 'is-at-risk')}
      aria-label={label}
      title={label}
      onClick={actions.selectDisk && (() => actions.selectDisk?.(disk.id))}
    >
      <Rail row={row} name={disk.name} className="is-disk">
        {({ machine }) => {
          const access = disk.users.find((each) => each.machine === machine.name)?.access;
          const keys = keysHeldBy(disk, machine.name);
          if (!access && keys.length === 0) return null;
          const isInUse = access === 'mounted' || access === 'guest' || access === 'bounced';
          const note = keysText(keys, t) || (isInUse && t.access[access]);
          const isHolder = keys.some(({ holdsReservation }) => holdsReservation);
          return (
            <span className="disk-user">
              {(access === 'bounced' || writers.includes(machine.name)) && (
                <span className={classes('disk-write', access === 'bounced' && 'is-bouncing')} />
              )}
              <DiskMark access={access} />
              {note && <span className={classes('disk-note', isHolder && 'is-holder')}>{note}</span>}
            </span>
          );
        }}
      </Rail>
      {otherKeys.map((key) => (
        <span key={`${key.owner} ${key.key}`} className="disk-remark">
          {key.owner} {keysText([key], t)}
        </span>
      ))}
      {trouble && <b className="disk-remark">{trouble}</b>}
    </Control>
  );
}
