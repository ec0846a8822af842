import type { KeyboardEvent } from 'react';
import type { DiskAccess } from '../../../engine/views/disk-view';
import { useMessages } from '../../messages';
import { useSession } from '../../shared/state/session';
import { RAIL } from '../topology/rails';
import type { Scene } from '../topology/scene';
import { diskMessages } from './messages';
import './disks.css';

const CIRCLE = 'M0 -4.5a4.5 4.5 0 1 0 .01 0z';
const SHAPES: Record<DiskAccess, string> = {
  attached: CIRCLE,
  mounted: CIRCLE,
  waiting: 'M-4.5 -5h9L-4.5 5h9z',
  fenced: `${CIRCLE}M-3 3L3 -3`,
  lost: 'M-4 -4L4 4M4 -4L-4 4',
};
const CYLINDER = 'M-6 -4.5a6 2.4 0 0 1 12 0v9a6 2.4 0 0 1 -12 0zM-6 -4.5a6 2.4 0 0 0 12 0';
/** Horizontal offset of a disk from its server's column, which may hold an initiator mark too. */
const DISK_OFFSET = 17;
/** Longer disk names are truncated. Reservation keys are shown only if columns are at least KEY_WIDTH px apart. */
const NAME_MAX = 8;
const KEY_WIDTH = 46;

const asButton = (onActivate: () => void) => ({
  role: 'button',
  tabIndex: 0,
  onClick: onActivate,
  onKeyDown(event: KeyboardEvent) {
    if (event.key !== 'Enter' && event.key !== ' ') return;
    event.preventDefault();
    onActivate();
  },
});

/** Draws the shared disks below the networks. Each connects to its server's rail and to the machines that see it. */
export function DiskRail({ scene: { disks, columns, rails }, showList }: { scene: Scene; showList: () => void }) {
  const t = useMessages(diskMessages);
  const xOf = (name: string) => columns.find(({ machine }) => machine === name)?.x;
  const step = (columns[1]?.x ?? Number.POSITIVE_INFINITY) - (columns[0]?.x ?? 0);
  const right = (columns.at(-1)?.x ?? RAIL.label) + DISK_OFFSET;
  return (
    <g transform={`translate(0,${disks.top})`}>
      {disks.rows.map(({ disk, y }) => {
        const [x, rail] = [xOf(disk.server), rails.find(({ network }) => network === disk.network)];
        return (
          x !== undefined &&
          rail && <path key={disk.id} className="disk-line" d={`M${x} ${rail.y - disks.top}h${DISK_OFFSET}V${y}`} />
        );
      })}
      {disks.rows.map(({ disk: { id, name, server, users }, y }) => {
        const serverX = xOf(server);
        const ends = [
          ...users.flatMap(({ machine }) => xOf(machine) ?? []),
          ...(serverX === undefined ? [] : [serverX + DISK_OFFSET]),
        ];
        const label = [t.disk(name), ...users.map(({ machine, access }) => `${machine} ${t.access[access]}`)].join(
          ', ',
        );
        return (
          <g
            key={id}
            className="disk"
            transform={`translate(0,${y})`}
            aria-label={label}
            {...asButton(() => useSession.setState({ selection: { kind: 'disk', disk: id } }))}
          >
            <title>{label}</title>
            <rect className="disk-row" x={4} y={-10} width={right + 6} height={20} rx={4} />
            <text className="disk-name" x={10} y={4}>
              {name.length > NAME_MAX ? `${name.slice(0, NAME_MAX - 1)}…` : name}
            </text>
            {ends.length > 0 && <path className="disk-line" d={`M${Math.min(...ends)} 0H${Math.max(...ends)}`} />}
            {serverX !== undefined && (
              <path className="disk-body" transform={`translate(${serverX + DISK_OFFSET})`} d={CYLINDER} />
            )}
            {users.map(({ machine, access, key, holdsReservation }) => (
              <g key={machine} transform={`translate(${xOf(machine) ?? RAIL.label})`}>
                <path className={`disk-user is-${access}`} d={SHAPES[access]} />
                {key !== null && step >= KEY_WIDTH && (
                  <text className={`disk-key ${holdsReservation ? 'is-holder' : ''}`} y={17}>
                    {key.slice(-8)}
                  </text>
                )}
              </g>
            ))}
          </g>
        );
      })}
      {disks.more > 0 && (
        <text className="disk disk-name" x={10} y={disks.height - 6} {...asButton(showList)}>
          {t.more(disks.more)}
        </text>
      )}
    </g>
  );
}
