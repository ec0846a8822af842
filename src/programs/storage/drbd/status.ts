import { type Side, sizeOf } from '../../../storage/drbd/side';
import { hasQuorum, isDrbd9, oldConnectionState, statesOf, suspension } from '../../../storage/drbd/states';

const line = (indent: number, ...fields: (string | false | undefined)[]) =>
  `${' '.repeat(indent)}${fields.filter(Boolean).join(' ')}\n`;
const peerNameOf = ({ machine, resource }: Side) => (isDrbd9(machine) ? resource.peerName : 'peer');
const hasConnection = ({ machine, resource }: Side) => isDrbd9(machine) || resource.link !== undefined;

/** What is as it should be is left out, unless `verbose`. */
export function status(side: Side, verbose: boolean, statistics: boolean): string {
  const { resource } = side;
  const { name, minor, sync, counters } = resource;
  const { role, conn, peer, disk, pdsk, repl } = statesOf(resource);
  const unusual = (field: string, value: string, usual?: string) => (verbose || value !== usual) && `${field}:${value}`;
  const lines = [
    line(0, name, `role:${role}`, unusual('suspended', suspension(resource), 'no')),
    statistics && verbose && line(4, 'write-ordering:flush'),
    line(2, verbose && `volume:0 minor:${minor}`, `disk:${disk}`, !hasQuorum(resource) && 'quorum:no'),
    statistics &&
      line(6, `size:${sizeOf(side)} read:${counters.read} written:${counters.written} al-writes:8 bm-writes:0`),
    statistics && line(6, 'upper-pending:0 lower-pending:0 al-suspended:no blocked:no'),
    hasConnection(side) &&
      line(
        2,
        peerNameOf(side),
        unusual('connection', conn, 'Connected'),
        unusual('role', peer, 'Unknown'),
        statistics && 'congested:no',
      ),
  ];
  if (resource.peer || (hasConnection(side) && (verbose || statistics))) {
    const done = sync && `done:${(100 * (1 - sync.left / sizeOf(side))).toFixed(2)}`;
    lines.push(
      line(
        4,
        verbose && 'volume:0',
        unusual('replication', repl, isDrbd9(side.machine) ? 'Established' : undefined),
        `peer-disk:${pdsk}`,
        done,
        unusual('resync-suspended', sync?.pausedBy ?? 'no', 'no'),
      ),
      statistics &&
        line(
          8,
          `received:${counters.received} sent:${counters.sent} out-of-sync:${resource.disk?.meta.outOfSync ?? 0} pending:0 unacked:0`,
        ),
    );
  }
  return `${lines.filter(Boolean).join('')}\n`;
}

/** The objects that events2 tells of, each with its fields. */
export function objectsOf(side: Side): [object: string, fields: string[]][] {
  const { resource } = side;
  const { role, conn, peer, disk, pdsk, repl } = statesOf(resource);
  const name = `name:${resource.name}`;
  const toPeer = `${name} peer-node-id:${Number(isDrbd9(side.machine) && resource.peerName > side.machine.hostname)} conn-name:${peerNameOf(side)}`;
  return Object.entries({
    [`resource ${name}`]: [`role:${role}`, `suspended:${suspension(resource)}`],
    [`connection ${toPeer}`]: [`connection:${conn}`, `role:${peer}`],
    [`device ${name} volume:0 minor:${resource.minor}`]: [`disk:${disk}`],
    [`peer-device ${toPeer} volume:0`]: [
      `replication:${repl}`,
      `peer-disk:${pdsk}`,
      `resync-suspended:${resource.sync?.pausedBy ?? 'no'}`,
    ],
  }).filter(([object]) => hasConnection(side) || !object.includes(toPeer));
}

/** The answers of the commands of these names. */
export function shortStates({ machine, resource }: Side) {
  const { role, conn, peer, disk, pdsk } = statesOf(resource);
  const dstate = `${disk}/${pdsk}`;
  return isDrbd9(machine)
    ? { role, cstate: conn, dstate }
    : { role: `${role}/${peer}`, cstate: oldConnectionState(resource), dstate };
}
