import { setting } from '../../../servers/iscsid/settings';
import { diskState } from '../../../servers/iscsid/sysfs';
import { portalText } from '../../../servers/lio/sockets';
import type { Session } from '../../../world/iscsi';
import type { NodeRecord } from './database';

export const indented = (lines: readonly string[], tabs = 1): string[] => lines.map((line) => '\t'.repeat(tabs) + line);
export const heading = (title: string, width = title.length): string[] => ['*'.repeat(width), title, '*'.repeat(width)];
const placeOf = ({ portal, tag }: NodeRecord) => `${portalText(portal)},${tag}`;

/** Records by target and portal, each of which is named once. */
function tree<T extends NodeRecord>(
  records: readonly T[],
  suffix: string,
  portals: readonly string[],
  leaf: (record: T) => string[],
): string[] {
  const targets = [...new Set(records.map(({ target }) => target))];
  return targets.flatMap((target) => [
    `Target: ${target}${suffix}`,
    ...records
      .filter((record) => record.target === target)
      .flatMap((record, at, own) => {
        const isNamed = at > 0 && placeOf(own[at - 1] as T) === placeOf(record);
        return [
          ...(isNamed ? [] : portals.map((kind) => `\t${kind}: ${placeOf(record)}`)),
          ...indented(leaf(record), 2),
        ];
      }),
  ]);
}

export function nodeLines(records: readonly NodeRecord[], level: number): string[] {
  return level === 0
    ? records.map((record) => `${placeOf(record)} ${record.target}`)
    : tree(records, '', ['Portal'], ({ iface }) => [`Iface Name: ${iface}`]);
}

/** `hasDaemon`: two of the states are iscsid's to tell. */
function interfaceLines({ iface, initiator, wire, settings, sid, state }: Session, hasDaemon: boolean): string[] {
  const told = (up: string, down: string) => (hasDaemon ? (wire ? up : down) : 'Unknown');
  return [
    ...heading('Interface:'),
    `Iface Name: ${iface}`,
    'Iface Transport: tcp',
    `Iface Initiatorname: ${initiator}`,
    `Iface IPaddress: ${wire?.from.address ?? '[default]'}`,
    `Iface HWaddress: ${settings['iface.hwaddress'] ?? 'default'}`,
    `Iface Netdev: ${settings['iface.net_ifacename'] ?? 'default'}`,
    `SID: ${sid}`,
    `iSCSI Connection State: ${told('LOGGED IN', 'TRANSPORT WAIT')}`,
    `iSCSI Session State: ${state}`,
    `Internal iscsid Session State: ${told('NO CHANGE', 'REOPEN')}`,
  ];
}

function parameterLines(session: Session, showsSecrets: boolean): string[] {
  const value = (name: string) => setting(session, `session.${name}`) || '<empty>';
  return [
    ...heading('Timeouts:'),
    `Recovery Timeout: ${value('timeo.replacement_timeout')}`,
    `Target Reset Timeout: ${value('err_timeo.tgt_reset_timeout')}`,
    `LUN Reset Timeout: ${value('err_timeo.lu_reset_timeout')}`,
    `Abort Timeout: ${value('err_timeo.abort_timeout')}`,
    ...heading('CHAP:'),
    ...['username', 'password', 'username_in', 'password_in'].map(
      (name) => `${name}: ${name.startsWith('password') && !showsSecrets ? '********' : value(`auth.${name}`)}`,
    ),
    ...heading('Negotiated iSCSI params:'),
    ...Object.entries(session.negotiated).map((pair) => pair.join(': ')),
  ];
}

function diskLines(session: Session): string[] {
  return [
    ...heading('Attached SCSI devices:', 24),
    `Host Number: ${session.host}\tState: running`,
    ...[...session.disks]
      .sort((one, other) => one.lun - other.lun)
      .flatMap((disk) => [
        `scsi${session.host} Channel 00 Id 0 Lun: ${disk.lun}`,
        `\tAttached scsi disk ${disk.device}\t\tState: ${diskState(session, disk)}`,
      ]),
  ];
}

export function sessionLines(
  sessions: readonly Session[],
  level: number,
  hasDaemon: boolean,
  showsSecrets: boolean,
): string[] {
  if (level === 0)
    return sessions.map((session) => `tcp: [${session.sid}] ${placeOf(session)} ${session.target} (non-flash)`);
  return tree(sessions, ' (non-flash)', ['Current Portal', 'Persistent Portal'], (session) =>
    [interfaceLines(session, hasDaemon), parameterLines(session, showsSecrets), diskLines(session)]
      .slice(0, level)
      .flat(),
  );
}
