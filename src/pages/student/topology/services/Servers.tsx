import type { MachineView } from '../../../../views/cluster-view';
import { useMessages } from '../../../messages';
import { DiskRails } from '../../disks/DiskRails';
import type { Row } from '../arrange';
import { useDrawing } from '../drawing';
import { SmallCard } from '../MachineCard';
import { Rail } from '../Rail';
import { serviceMessages } from './messages';
import { ServerTag } from './ServerTag';
import { serverText } from './service-text';
import './services.css';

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
            <Rail row={row}>{({ machine }) => <ServerTag service="qnetd" server={server} machine={machine} />}</Rail>
          )}
          {server.roles?.includes('arbitrator') && hasBooth && (
            <Rail row={row}>
              {({ machine }) => <ServerTag service="arbitrator" server={server} machine={machine} />}
            </Rail>
          )}
          <DiskRails row={row} disks={view.disks.filter((disk) => disk.server === server.name)} />
          {isLast && <SmallCard machine={server} note={serverText(view, server, t)} />}
        </div>
      ))}
    </>
  );
}
