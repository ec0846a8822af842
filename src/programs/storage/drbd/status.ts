import { type Side, sidesPerPeer, sizeOf, volumesOf } from '../../../storage/drbd/side';
import {
  connectionsOf,
  drbd8ConnectionState,
  hasQuorum,
  isDrbd9,
  statesOf,
  suspension,
} from '../../../storage/drbd/states';

const line = (indent: number, ...fields: (string | false | undefined)[]) =>
  `${' '.repeat(indent)}${fields.filter(Boolean).join(' ')}\n`;
const peerNameOf = ({ machine, connection }: Side) => (isDrbd9(machine) ? connection.peerName : 'peer');
const hasConnection = ({ machine, connection }: Side) => isDrbd9(machine) || connection.link !== undefined;

/** What is as it should be is left out, unless `verbose`. */
export function status(side: Side, verbose: boolean, statistics: boolean): string {
  const unusual = (field: string, value: string, usual?: string) => (verbose || value !== usual) && `${field}:${value}`;
  const areNumbered = verbose || volumesOf(side).some(({ resource }) => resource.volume);

  const deviceLines = (volume: Side) => {
    const { resource } = volume;
    const { counters } = resource;
    return [
      line(
        2,
        areNumbered && `volume:${resource.volume ?? 0}`,
        verbose && `minor:${resource.minor}`,
        `disk:${statesOf(resource).disk}`,
        verbose && resource.isClient && 'client:yes',
        !hasQuorum(resource) && 'quorum:no',
      ),
      statistics &&
        line(6, `size:${sizeOf(volume)} read:${counters.read} written:${counters.written} al-writes:8 bm-writes:0`),
      statistics && line(6, 'upper-pending:0 lower-pending:0 al-suspended:no blocked:no'),
    ];
  };

  const peerDeviceLines = (volume: Side) => {
    const { resource, connection } = volume;
    const { counters } = resource;
    const { sync } = connection;
    const { pdsk, repl } = statesOf(resource, connection);
    return [
      line(
        4,
        areNumbered && `volume:${resource.volume ?? 0}`,
        unusual('replication', repl, isDrbd9(side.machine) ? 'Established' : undefined),
        `peer-disk:${pdsk}`,
        verbose && connection.isPeerClient && 'peer-client:yes',
        sync && `done:${(100 * (1 - sync.left / sizeOf(volume))).toFixed(2)}`,
        unusual('resync-suspended', sync?.pausedBy ?? 'no', 'no'),
      ),
      statistics &&
        line(
          8,
          `received:${counters.received} sent:${counters.sent} out-of-sync:${resource.disk?.meta.outOfSync ?? 0} pending:0 unacked:0`,
        ),
    ];
  };

  const connectionLines = (face: Side) => {
    const { conn, peer } = statesOf(face.resource, face.connection);
    return [
      line(
        2,
        peerNameOf(face),
        unusual('connection', conn, 'Connected'),
        unusual('role', peer, 'Unknown'),
        statistics && 'congested:no',
      ),
      ...(face.connection.peer || verbose || statistics ? volumesOf(face).flatMap(peerDeviceLines) : []),
    ];
  };

  const { resource } = side;
  const lines = [
    line(0, resource.name, `role:${resource.role}`, unusual('suspended', suspension(resource), 'no')),
    statistics && verbose && line(4, 'write-ordering:flush'),
    ...volumesOf(side).flatMap(deviceLines),
    ...sidesPerPeer(side).filter(hasConnection).flatMap(connectionLines),
  ];
  return `${lines.filter(Boolean).join('')}\n`;
}

/** The objects of one volume that events2 tells of, each with its fields. */
export function objectsOf(side: Side): [object: string, fields: string[]][] {
  const { machine, resource } = side;
  const name = `name:${resource.name}`;
  const volume = `volume:${resource.volume ?? 0}`;
  const hosts = [machine.hostname, ...connectionsOf(resource).map(({ peerName }) => peerName)].sort();
  const peers = sidesPerPeer(side)
    .filter(hasConnection)
    .map((face) => ({
      ...statesOf(resource, face.connection),
      paused: face.connection.sync?.pausedBy ?? 'no',
      id: `${name} peer-node-id:${isDrbd9(machine) ? hosts.indexOf(face.connection.peerName) : 0} conn-name:${peerNameOf(face)}`,
    }));
  const object = (head: string, ...fields: string[]): [string, string[]] => [head, fields];
  return [
    object(`resource ${name}`, `role:${resource.role}`, `suspended:${suspension(resource)}`),
    ...peers.map(({ id, conn, peer }) => object(`connection ${id}`, `connection:${conn}`, `role:${peer}`)),
    object(`device ${name} ${volume} minor:${resource.minor}`, `disk:${statesOf(resource).disk}`),
    ...peers.map(({ id, repl, pdsk, paused }) =>
      object(`peer-device ${id} ${volume}`, `replication:${repl}`, `peer-disk:${pdsk}`, `resync-suspended:${paused}`),
    ),
  ];
}

/** The answers of the commands of these names. */
export function shortStates({ machine, resource }: Side) {
  const { role, peer, disk } = statesOf(resource);
  const all = connectionsOf(resource).map((connection) => statesOf(resource, connection));
  const dstate = [disk, ...all.map(({ pdsk }) => pdsk)].join('/');
  return isDrbd9(machine)
    ? { role, cstate: all.map(({ conn }) => conn).join('\n'), dstate }
    : { role: `${role}/${peer}`, cstate: drbd8ConnectionState(resource), dstate };
}
