import { entryOf } from '../../../../kernel/records';
import type { DiskAccess, DiskView } from '../../../../views/disk-view';
import { useMessages } from '../../../messages';
import { diskLabel, keysText, rivalWriters, troubleText } from '../../disks/disk-state';
import { diskMessages } from '../../disks/messages';
import { Control } from '../Control';
import { classes, useDrawing } from '../drawing';
import { diskName } from '../labels';
import type { Unit } from '../layout/arrangement';
import { writersOf } from '../scene/stores';
import { DETAIL } from './detail';
import { roomMessages } from './messages';
import { Tag, type TagProps } from './Tag';

const TONES: Record<Exclude<DiskAccess, 'attached'>, TagProps['tone']> = {
  mounted: 'storage',
  guest: 'storage',
  waiting: 'warn',
  refused: 'warn',
  bounced: 'bad',
  lost: 'bad',
};

export function Cylinder() {
  return (
    <svg className="cylinder" viewBox="0 0 20 22" aria-hidden="true">
      <path d="M1 4.5a9 3.5 0 0 1 18 0v13a9 3.5 0 0 1-18 0z" />
      <path d="M1 4.5a9 3.5 0 0 0 18 0M1 11a9 3.5 0 0 0 18 0" />
    </svg>
  );
}

/** The disks in an array. */
export function Disks({ unit }: { unit: Unit }) {
  return unit.disks?.map((disk) => <Disk key={disk.id} disk={disk} />);
}

/** A disk's name and state. A click opens its facts. */
export function Disk({ disk, width }: { disk: DiskView; width?: number }) {
  const t = useMessages(diskMessages);
  const room = useMessages(roomMessages);
  const { view, scene, subject, actions } = useDrawing();
  const label = [diskLabel(disk, t), troubleText(view, disk, t)].filter(Boolean).join('. ');
  const rivals = rivalWriters(view, disk).length;
  const lost = disk.damage?.lost?.length;
  const writers = writersOf(disk);
  const unfenced = writers.find((name) => entryOf(view.machines, name)?.fence?.hasMissed);
  const risk = rivals > 0 ? room.writers(rivals) : unfenced && room.unfencedWriter(unfenced);
  const hasTrouble = Boolean(risk || disk.damage);
  const isInUse = writers.length > 0;
  const isOffline = disk.server === '';
  const use = isOffline ? room.offline : writers.length === 1 && room.oneWriter(writers.join());
  // Beside a disk that is in use, the idle ones are the subject of Storage.
  const isIdle = !hasTrouble && disk.keys.length === 0 && disk.users.every(({ access }) => access === 'attached');
  const isAside = isIdle && view.disks.some((each) => writersOf(each).length > 0);
  const { selectDisk, selectPart } = actions;
  // The picture of storage has the disk's contents already, so its facts there are brief.
  const select = scene.hasStacks
    ? selectPart && ((id: string) => selectPart(id, id))
    : isAside
      ? undefined
      : selectDisk;
  return (
    <Control
      className={classes('disk', isInUse && 'is-in-use', isOffline && 'is-offline', hasTrouble && 'is-at-risk')}
      // A button is named by what it shows, which varies with the room, and is described by its title.
      aria-label={select ? undefined : label}
      title={label}
      data-detail={hasTrouble ? DETAIL.timer : isInUse || disk.keys.length > 0 ? DETAIL.resource : DETAIL.role}
      data-counted={disk.name}
      onClick={select && (() => select(disk.id))}
    >
      <Cylinder />
      <span>
        <b>{diskName(view, disk.name, width)}</b>{' '}
        {hasTrouble && (scene.isDetailed || unfenced) && (
          // Its words give way one by one, before the disk itself does.
          <strong data-detail={DETAIL.timer}>
            · {risk && disk.damage && <span data-detail={DETAIL.timer}>{risk}, </span>}
            {disk.damage ? t.damaged : risk}
          </strong>
        )}
        {scene.isDetailed && !hasTrouble && use && <small data-detail={DETAIL.step}>{use}</small>}
        {scene.isDetailed && !!lost && <small data-detail={DETAIL.resourceState}>{room.overwritten(lost)}</small>}
        {(scene.isDetailed || subject === 'fencing') &&
          disk.keys.map((key) => (
            <small
              key={`${key.owner} ${key.key}`}
              className={classes(key.holdsReservation && 'is-holder')}
              data-detail={DETAIL.groupMember}
            >
              {key.owner} {keysText([key], t)}
            </small>
          ))}
      </span>
    </Control>
  );
}

/** The shared disks that a machine uses, or is kept from. */
export function DiskUse({ machine }: { machine: string }) {
  const t = useMessages(diskMessages);
  const { view } = useDrawing();
  const uses = view.disks.flatMap((disk) => {
    const access = disk.users.find((user) => user.machine === machine)?.access ?? 'attached';
    if (access === 'attached') return [];
    return {
      name: disk.name,
      access,
      tone: rivalWriters(view, disk).includes(machine) ? ('danger' as const) : TONES[access],
    };
  });

  return [...Map.groupBy(uses, ({ access, tone }) => `${access} ${tone}`)].map(([key, alike]) => {
    const { access, tone } = alike[0] as (typeof uses)[number];
    const isOrdinary = tone === 'storage';
    return (
      <Tag
        key={key}
        tone={tone}
        detail={isOrdinary ? 'aside' : 'fault'}
        glyph="disk"
        isEssential={TONES[access] !== 'storage' && access !== 'waiting'}
      >
        <span data-detail={isOrdinary ? undefined : DETAIL.role}>{alike.map(({ name }) => name).join(', ')}: </span>
        {t.access[access]}
      </Tag>
    );
  });
}
