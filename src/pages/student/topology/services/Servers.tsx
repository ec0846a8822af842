import type { MachineView } from '../../../../engine/views/view';
import { useMessages } from '../../../messages';
import { DiskRails } from '../../disks/DiskRails';
import type { Row } from '../arrange';
import { useDrawing } from '../drawing';
import { Glyph } from '../Glyph';
import { linkBetween } from '../links';
import { SmallCard } from '../MachineCard';
import { Rail } from '../Rail';
import { serviceMessages } from './messages';
import { serverText } from './service-text';
import './services.css';

const VOTE = {
  vote: ['is-good', 'check'],
  'no-vote': ['is-absent', 'dash'],
  disconnected: ['is-bad', 'cross'],
} as const;

/** The machines that serve the cluster, each in a box with its rails to the nodes. Their cards follow the last row. */
export default function Servers({
  row,
  servers,
  isLast,
}: {
  row: Row;
  servers: readonly MachineView[];
  isLast: boolean;
}) {
  const t = useMessages(serviceMessages);
  const { view } = useDrawing();
  const hasQdevice = row.columns.some(({ machine }) => machine.qdevice);
  const hasBooth = row.columns.some(({ machine }) => machine.leases);
  return (
    <>
      <DiskRails row={row} disks={view.disks.filter(({ server }) => !servers.some(({ name }) => name === server))} />
      {servers.map((server) => (
        <div className="server" key={server.name}>
          {server.roles?.includes('qnetd') && hasQdevice && (
            <Rail row={row}>
              {({ machine: { qdevice } }) =>
                qdevice && (
                  <span className={`rail-tag ${VOTE[qdevice.state][0]}`} title={qdevice.algorithm}>
                    <Glyph name={VOTE[qdevice.state][1]} />
                    <span>{t.qdevice[qdevice.state]}</span>
                  </span>
                )
              }
            </Rail>
          )}
          {server.roles?.includes('arbitrator') && hasBooth && (
            <Rail row={row}>
              {({ machine }) => {
                const isUp = server.leases && ['up', 'poor'].includes(linkBetween(view, machine, server).state);
                return (
                  machine.leases && (
                    <span className={isUp ? 'rail-tag' : 'rail-tag is-bad'}>
                      <Glyph name={isUp ? 'link' : 'cross'} />
                      <span>{t.booth}</span>
                    </span>
                  )
                );
              }}
            </Rail>
          )}
          <DiskRails row={row} disks={view.disks.filter((disk) => disk.server === server.name)} />
          {isLast && <SmallCard machine={server} note={serverText(view, server, t)} />}
        </div>
      ))}
    </>
  );
}
