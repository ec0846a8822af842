import type { MachineView } from '../../../../views/cluster-view';
import type { DiskAccess, DiskView } from '../../../../views/disk-view';
import { useMessages } from '../../../messages';
import { DiskMark } from '../../disks/DiskMark';
import { diskLabel, keysHeldBy, keysText, rivalWriters, troubleText } from '../../disks/disk-state';
import { diskMessages } from '../../disks/messages';
import type { Row } from '../arrange';
import { Control } from '../Control';
import { classes, SIDE, useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { SmallCard } from '../MachineCard';
import { type Point, Wire, type WireProps, Wires } from '../mechanism/Wire';
import { serviceMessages } from './messages';
import { ServerTag } from './ServerTag';
import { serverText } from './service-text';
import './services.css';

type Look = Omit<WireProps, 'points'>;

const DISKS_MAX = 3;
const VOTE_LOOKS = {
  vote: { tone: 'storage', end: 'arrow' },
  'no-vote': { tone: 'plain', end: 'cross', isDashed: true },
  disconnected: { tone: 'bad', end: 'cross', isDashed: true },
} as const;
const DISK_LOOKS: Record<DiskAccess, Look | null> = {
  attached: null,
  mounted: { tone: 'storage', end: 'arrow', hasTraffic: true },
  guest: { tone: 'storage', end: 'arrow', hasTraffic: true },
  waiting: { tone: 'warn', isDashed: true },
  refused: { tone: 'bad', end: 'cross', isDashed: true },
  bounced: { tone: 'bad', end: 'cross', isDashed: true, hasTraffic: true, bounces: true },
  lost: { tone: 'bad', end: 'cross', isDashed: true },
};

/** Who uses a disk, is kept from it, or has a key on it. */
const activeUsers = ({ users, keys }: DiskView): string[] =>
  [
    ...new Set([
      ...users.flatMap(({ machine, access }) => (access === 'attached' ? [] : machine)),
      ...keys.map(({ owner }) => owner),
    ]),
  ].sort();

/** The machines that serve the cluster, to the right of it, with wires for the writes to a disk or for a vote. */
export default function SideServers({ row, servers }: { row: Row; servers: readonly MachineView[] }) {
  const t = useMessages(serviceMessages);
  const { more } = useMessages(diskMessages);
  const { view, column, actions, cardTop } = useDrawing();
  const disks = view.disks.toSorted((a, b) => activeUsers(b).length - activeUsers(a).length).slice(0, DISKS_MAX);
  const [first] = disks;
  const isVoter = ({ roles }: MachineView) => Number(roles?.includes('qnetd'));
  const { length } = row.columns;
  return (
    <>
      {/* The wires lead to whatever is at the top. */}
      <Wires>
        {row.columns.map(({ machine: { name, qdevice } }, at) => {
          const x = (at + 1 - length) * column - SIDE.gap - SIDE.inset;
          const y = 2 + (at / length) * 12;
          const endX = SIDE.width * (1 - (at + 1) / (length + 1));
          const points: Point[] = [
            [x, cardTop],
            [x, y],
            [endX, y],
            [endX, SIDE.top + 8],
          ];
          if (!first) return qdevice && <Wire key={name} points={points.reverse()} {...VOTE_LOOKS[qdevice.state]} />;
          const look = DISK_LOOKS[first.users.find(({ machine }) => machine === name)?.access ?? 'attached'];
          const isRival = rivalWriters(view, first).includes(name);
          return look && <Wire key={name} points={points} {...look} tone={isRival ? 'bad' : look.tone} />;
        })}
      </Wires>
      {disks.map((disk) => (
        <Disk key={disk.id} disk={disk} />
      ))}
      {view.disks.length > disks.length && (
        <Control className="disk disk-more" onClick={actions.showList}>
          {more(view.disks.length - disks.length)}
        </Control>
      )}
      {servers
        .toSorted((a, b) => isVoter(b) - isVoter(a))
        .map((server) => (
          <div className="server" key={server.name}>
            <SmallCard machine={server} note={serverText(view, server, t)} />
            {row.columns.map(({ machine }) => (
              <p className="server-client" key={machine.name}>
                {machine.name} <ServerTag service="qnetd" server={server} machine={machine} />
                <ServerTag service="arbitrator" server={server} machine={machine} />
              </p>
            ))}
          </div>
        ))}
    </>
  );
}

function Disk({ disk }: { disk: DiskView }) {
  const t = useMessages(diskMessages);
  const { view, actions } = useDrawing();
  const trouble = troubleText(view, disk, t);
  const label = diskLabel(disk, t);
  return (
    <Control
      className={classes('disk is-boxed', trouble && 'is-at-risk')}
      aria-label={label}
      title={label}
      onClick={actions.selectDisk && (() => actions.selectDisk?.(disk.id))}
    >
      <strong>
        <Glyph name="disk" /> {disk.name}
      </strong>
      {activeUsers(disk).map((name) => {
        const access = disk.users.find(({ machine }) => machine === name)?.access;
        const keys = keysHeldBy(disk, name);
        return (
          <span key={name} className={keys.some(({ holdsReservation }) => holdsReservation) ? 'is-holder' : undefined}>
            <DiskMark access={access} /> {name} {keysText(keys, t) || (access && t.access[access])}
          </span>
        );
      })}
      {trouble && <b>{trouble}</b>}
    </Control>
  );
}
