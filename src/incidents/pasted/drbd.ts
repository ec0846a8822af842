/** Reads /proc/drbd and the text of `drbdadm status`. */

import type { Translated } from '../../text/translated';
import type { Line } from './lines';
import { say } from './messages';

/** One host's own side of a DRBD resource. */
interface DrbdState {
  readonly resource: string;
  readonly role: string;
  /** One for each volume. */
  readonly disks: string[];
  readonly connections: string[];
}

const PROC_DEVICE = /^(\d+): cs:(\w+) (?:ro|st):(\w+)\/\w+ ds:(\w+)\//;
const PROC_DETAIL = /^(?:version: \d.*\(api:|srcversion: |GIT-hash: |Transports \(api|ns:\d+ nr:)/;
const RESOURCE = /^([\w.-]+) (?:node-id:\d+ )?role:(Primary|Secondary)\b/;
const DISK = /^(?:volume:\d+ )?(?:minor:\d+ )?disk:(\w+)/;
const PEER = /^[\w.-]+ (?:node-id:\d+ )?(?:connection:(\w+)|role:\w+)/;
const PEER_DISK = /^(?:volume:\d+ )?(?:replication:\w+ )?peer-disk:\w+/;

/** `lines` are the output of one command. `host` is where it ran, if that is known. */
export function readDrbd(lines: readonly Line[], host?: string): { sentences: Translated[]; used: Line[] } {
  const states: DrbdState[] = [];

  function read({ text }: Line, next?: Line): boolean {
    const [, minor, connection = '', ownRole = '', ownDisk = ''] = PROC_DEVICE.exec(text) ?? [];
    const [, resource, role = ''] = RESOURCE.exec(text) ?? [];
    const [disk, peer, state] = [DISK.exec(text), PEER.exec(text), states.at(-1)];

    if (minor) states.push({ resource: `drbd${minor}`, role: ownRole, disks: [ownDisk], connections: [connection] });
    // Web pages lose the indentation, so only the next line tells a resource from its peer.
    else if (resource && DISK.test(next?.text ?? '')) states.push({ resource, role, disks: [], connections: [] });
    else if (state && disk) state.disks.push(disk[1] ?? '');
    else if (state && peer) state.connections.push(peer[1] ?? 'Connected');
    else return PROC_DETAIL.test(text) || PEER_DISK.test(text);

    return true;
  }

  const used = lines.filter((line, at) => read(line, lines[at + 1]));
  const sentences = states.map(({ resource, role, disks, connections }) =>
    say((t) =>
      t.drbd(host ? `${host}: ${resource}` : resource, role, [...new Set(disks)], [...new Set(connections)].join(', ')),
    ),
  );
  return { sentences, used: states.length > 0 ? used : [] };
}
