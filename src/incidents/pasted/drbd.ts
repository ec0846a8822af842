/** Reads /proc/drbd and the text of `drbdadm status`. */

import type { Translated } from '../../text/translated';
import type { Line } from './lines';
import { say } from './messages';

/** A DRBD resource as one host sees it. */
export interface DrbdState {
  /** Where it was printed, if that is known. */
  readonly host?: string;
  readonly resource: string;
  readonly role: string;
  /** One for each volume. */
  readonly disks: string[];
  readonly connections: string[];
  /** Of the peers that are connected. */
  readonly peerRoles: string[];
  /** One for each volume of each peer. */
  readonly peerDisks: string[];
  /** Only DRBD 8 lists its resources in /proc/drbd. */
  readonly isFromProc?: boolean;
}

const PROC_DEVICE = /^(\d+): cs:(\w+) (?:ro|st):(\w+)\/(\w+) ds:(\w+)\/(\w*)/;
const PROC_DETAIL = /^(?:version: \d.*\(api:|srcversion: |GIT-hash: |Transports \(api|ns:\d+ nr:)/;
const RESOURCE = /^([\w.-]+) (?:node-id:\d+ )?role:(Primary|Secondary)\b/;
const DISK = /^(?:volume:\d+ )?(?:minor:\d+ )?disk:(\w+(?: client:yes)?)/;
const PEER = /^[\w.-]+ (?:node-id:\d+ )?(?=connection:|role:)(?:connection:(\w+) ?)?(?:role:(\w+))?/;
const PEER_DISK = /^(?:volume:\d+ )?(?:replication:\w+ )?peer-disk:(\w+(?: peer-client:yes)?)/;

const DISCONNECTED =
  /^(?:StandAlone|Connecting|WFConnection|Unconnected|Disconnecting|NetworkFailure|Timeout|BrokenPipe|ProtocolError|TearDown)$/;
const STALE = /^(?:Inconsistent|Outdated|Failed)$/;

const disksOf = ({ disks, peerDisks }: DrbdState) => [...disks, ...peerDisks];

const isStale = (state: DrbdState): boolean =>
  disksOf(state).some((disk) => STALE.test(disk) || (disk === 'Diskless' && state.isFromProc));

/** In DRBD 9, a client has no disk by design, and not every output says which node is one. */
const mayHaveLostDisk = (state: DrbdState): boolean => !state.isFromProc && disksOf(state).includes('Diskless');

const distinct = (words: readonly string[]) => [
  ...new Set(words.map((word) => word.replace(/ (?:peer-)?client:yes/, ' (client)'))),
];

export function describeDrbd({ host, resource, role, disks, connections, peerDisks }: DrbdState): Translated {
  const name = host ? `${host}: ${resource}` : resource;
  // Without a connection the peer's disk is unknown, which adds nothing.
  const known = distinct(peerDisks).filter((disk) => disk !== 'DUnknown');

  return say((t) => t.drbd(name, role, distinct(disks), distinct(connections).join(', '), known.join(', ')));
}

const isDisconnected = ({ connections }: DrbdState) => connections.some((each) => DISCONNECTED.test(each));

const isOnlyPrimary = (state: DrbdState) =>
  state.role === 'Primary' &&
  !isDisconnected(state) &&
  state.peerRoles.includes('Secondary') &&
  !state.peerRoles.includes('Primary');

/** What the outputs show to be wrong. They have no dates, so one replaces another only if both name the same host. */
export function drbdProblems(states: readonly DrbdState[]): Translated[] {
  const latest = [
    ...new Map(states.map((state, at) => [state.host ? `${state.host} ${state.resource}` : at, state])).values(),
  ];

  return [...Map.groupBy(latest, ({ resource }) => resource)].flatMap(([resource, views]) => {
    const disconnected = views.filter(isDisconnected);
    const primaries = disconnected.flatMap(({ host, role }) => (role === 'Primary' && host) || []);
    const inTurn = views.flatMap((view) => (isOnlyPrimary(view) && view.host) || []);
    const sound = views.filter((view) => !isDisconnected(view) && !isStale(view) && !mayHaveLostDisk(view));

    return [
      disconnected.length > 0 && say((t) => t.drbdDisconnected(resource)),
      primaries.length > 1 && say((t) => t.drbdPrimaries(resource, primaries.join(', '))),
      inTurn.length > 1 && say((t) => t.drbdInTurn(resource, inTurn.join(', '))),
      views.some(isStale) && say((t) => t.drbdStale(resource)),
      views.some(mayHaveLostDisk) && say((t) => t.drbdDiskless(resource)),
      sound.length === 0 &&
        disconnected.length > 0 &&
        disconnected.length < views.length &&
        say((t) => t.drbdConnectedElsewhere(resource)),
      sound.length > 0 && sound.length < views.length && say((t) => t.drbdUnordered(resource)),
    ].flatMap((text) => text || []);
  });
}

/** `lines` are the output of one command. `host` is where it ran, if that is known. */
export function readDrbd(lines: readonly Line[], host?: string): { states: DrbdState[]; used: Line[] } {
  const states: DrbdState[] = [];

  function read({ text }: Line, next?: Line): boolean {
    const [, minor, connection = '', ownRole = '', otherRole = '', ownDisk = '', otherDisk = ''] =
      PROC_DEVICE.exec(text) ?? [];
    const [, resource, role = ''] = RESOURCE.exec(text) ?? [];
    const [disk, peer, state] = [DISK.exec(text), PEER.exec(text), states.at(-1)];
    const [, peerDisk] = PEER_DISK.exec(text) ?? [];

    if (minor)
      states.push({
        host,
        resource: `drbd${minor}`,
        role: ownRole,
        disks: [ownDisk],
        connections: [connection],
        peerRoles: [otherRole],
        peerDisks: [otherDisk],
        isFromProc: true,
      });
    // Web pages lose the indentation, so only the next line tells a resource from its peer.
    else if (resource && DISK.test(next?.text ?? ''))
      states.push({ host, resource, role, disks: [], connections: [], peerRoles: [], peerDisks: [] });
    else if (state && disk) state.disks.push(disk[1] ?? '');
    else if (state && peer) {
      state.connections.push(peer[1] ?? 'Connected');
      if (peer[2]) state.peerRoles.push(peer[2]);
    } else if (state && peerDisk) state.peerDisks.push(peerDisk);
    else return PROC_DETAIL.test(text);

    return true;
  }

  const used = lines.filter((line, at) => read(line, lines[at + 1]));
  return { states, used: states.length > 0 ? used : [] };
}
