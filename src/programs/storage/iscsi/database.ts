import { profileOf } from '../../../machine/distribution/profile';
import {
  exists,
  makeSymlink,
  parentPath,
  peekInode,
  removeDirectory,
  removeFileIfThere,
  writeFile,
} from '../../../machine/files';
import {
  DISCOVERY_FIELDS,
  fits,
  IFACE_FIELDS,
  NODE_FIELDS,
  readSettings,
  setting,
} from '../../../servers/iscsid/settings';
import { Status } from '../../../servers/iscsid/state';
import { samePortal } from '../../../servers/lio/sockets';
import type { Process } from '../../../shell/process';
import type { Session } from '../../../world/iscsi';
import type { Portal, Settings } from '../../../world/lio';
import type { Machine } from '../../../world/machine';
import { complaint, errorText } from './call';

// The initiator's records are files, and nothing else: what is edited or removed there counts. Writing throws FileError.

/** A target at one portal, by one interface. */
export type NodeRecord = Readonly<Pick<Session, 'target' | 'tag' | 'portal' | 'iface' | 'settings'>>;

const rootOf = (machine: Machine) => profileOf(machine).iscsi.database;
export const versionOf = (machine: Machine): string => profileOf(machine).iscsi.version;

function entries(machine: Machine, path: string): string[] {
  const folder = peekInode(machine, path);
  return folder?.kind === 'directory' ? Object.keys(folder.entries) : [];
}

/** A record as it is shown, with or without its secrets, or as its file has it. */
export function recordLines(
  machine: Machine,
  fields: Readonly<Settings>,
  settings: Settings,
  form: 'masked' | 'open' | 'file',
): string[] {
  const lines = Object.entries({ ...fields, ...settings })
    .filter(([, value]) => value !== '' || form !== 'file')
    .map(
      ([name, value]) =>
        `${name} = ${value === '' ? '<empty>' : form === 'masked' && name.includes('.password') ? '********' : value}`,
    );
  return [`# BEGIN RECORD ${versionOf(machine)}`, ...lines, '# END RECORD'];
}

/** Settings with changes made. `failure`: what is said last of one that can't be. */
export function updated(fields: Readonly<Settings>, settings: Settings, changes: Settings, failure: string): Settings {
  for (const [name, value] of Object.entries(changes)) {
    const refusal = (...reasons: string[]) =>
      complaint(Status.invalid, ...reasons, `${failure}: ${errorText(Status.invalid)}`);
    if (!Object.hasOwn(fields, name)) throw refusal(`Cannot modify ${name}. Invalid param name.`);
    if (/^(?!iface).*[._](name|tpgt|address|port|type)$|iscsi_ifacename/.test(name))
      throw refusal(`Cannot modify ${name}. It is used to look up the record and cannot be changed.`);
    if (!fits(fields, name, value))
      throw refusal(`unknown value format '${value}' for parameter name '${name}'`, `Unknown parameter ${name}.`);
  }
  return { ...settings, ...changes };
}

function change(process: Process, act: (machine: Machine, time: number) => unknown): void {
  process.transact((world, machine) => {
    act(machine, world.epoch + world.now);
  });
}

function write(process: Process, path: string, fields: Readonly<Settings>, settings: Settings): void {
  const text = `${recordLines(process.machine, fields, settings, 'file').join('\n')}\n`;
  change(process, (machine, time) => writeFile(machine, path, text, { time, mode: 0o600, makeParents: true }));
}

const discoveryFolder = (machine: Machine, { address, port }: Portal) =>
  `${rootOf(machine)}/send_targets/${address},${port}`;
const portalName = ({ portal, tag }: NodeRecord) => `${portal.address},${portal.port},${tag}`;
const nodeFolder = (machine: Machine, record: NodeRecord) =>
  `${rootOf(machine)}/nodes/${record.target}/${portalName(record)}`;
const linkOf = (machine: Machine, record: NodeRecord) =>
  `${discoveryFolder(machine, originOf(record))}/${record.target},${portalName(record)},${record.iface}`;

/** Where a node was discovered; no address: it was added by hand. */
export const originOf = (record: NodeRecord): Portal => ({
  address: setting(record, 'discovery_address'),
  port: Number(setting(record, 'discovery_port')),
});

export function nodeRecords(machine: Machine): NodeRecord[] {
  const nodes = `${rootOf(machine)}/nodes`;
  return entries(machine, nodes).flatMap((target) =>
    entries(machine, `${nodes}/${target}`).flatMap((name) => {
      const [, address, port, tag] = /^(.+),(\d+),(-?\d+)$/.exec(name) ?? [];
      if (!address) return [];
      const folder = `${nodes}/${target}/${name}`;
      const node = { target, portal: { address, port: Number(port) }, tag: Number(tag) };
      return entries(machine, folder).map((iface) => ({
        ...node,
        iface,
        settings: readSettings(machine, `${folder}/${iface}`, NODE_FIELDS),
      }));
    }),
  );
}

export function saveNode(process: Process, record: NodeRecord): void {
  const { target, tag, portal, iface, settings } = record;
  const folder = nodeFolder(process.machine, record);
  const keys = {
    'node.name': target,
    'node.tpgt': `${tag}`,
    'node.conn[0].address': portal.address,
    'node.conn[0].port': `${portal.port}`,
  };
  write(process, `${folder}/${iface}`, NODE_FIELDS, { ...settings, ...keys });
  const link = linkOf(process.machine, record);
  if (exists(process.machine, parentPath(link)) && !peekInode(process.machine, link, { follow: false }))
    change(process, (machine, time) => makeSymlink(machine, folder, link, { time }));
}

export function deleteNode(process: Process, record: NodeRecord): void {
  change(process, (machine, time) => {
    const folder = nodeFolder(machine, record);
    for (const path of [linkOf(machine, record), `${folder}/${record.iface}`]) removeFileIfThere(machine, path, time);
    for (const path of [folder, parentPath(folder)])
      if (entries(machine, path).length === 0) removeDirectory(machine, path, { time });
  });
}

/** Where discovery was ever tried. */
export function discoveryPortals(machine: Machine): Portal[] {
  return entries(machine, `${rootOf(machine)}/send_targets`).flatMap((name) => {
    const [, address, port] = /^(.+),(\d+)$/.exec(name) ?? [];
    return address ? [{ address, port: Number(port) }] : [];
  });
}

export function discoveryRecord(machine: Machine, portal: Portal): Settings | undefined {
  const path = `${discoveryFolder(machine, portal)}/st_config`;
  return exists(machine, path) ? readSettings(machine, path, DISCOVERY_FIELDS) : undefined;
}

export function saveDiscovery(process: Process, portal: Portal, settings: Settings): void {
  const keys = { 'discovery.sendtargets.address': portal.address, 'discovery.sendtargets.port': `${portal.port}` };
  write(process, `${discoveryFolder(process.machine, portal)}/st_config`, DISCOVERY_FIELDS, { ...settings, ...keys });
}

export function deleteDiscovery(process: Process, portal: Portal): void {
  change(process, (machine, time) =>
    removeDirectory(machine, discoveryFolder(machine, portal), { time, recursive: true }),
  );
}

/** The interfaces that have no file. */
export const BUILT_IN: ReadonlyMap<string, Settings> = new Map<string, Settings>([
  ['default', {}],
  ['iser', { 'iface.iscsi_ifacename': 'iser', 'iface.transport_name': 'iser' }],
]);

export function ifaceRecords(machine: Machine): Map<string, Settings> {
  const folder = `${rootOf(machine)}/ifaces`;
  return new Map([
    ...entries(machine, folder).map(
      (name) => [name, readSettings(machine, `${folder}/${name}`, IFACE_FIELDS)] as const,
    ),
    ...BUILT_IN,
  ]);
}

/** Null removes it. */
export function saveIface(process: Process, name: string, settings: Settings | null): void {
  const path = `${rootOf(process.machine)}/ifaces/${name}`;
  if (settings) write(process, path, IFACE_FIELDS, { ...settings, 'iface.iscsi_ifacename': name });
  else change(process, (machine, time) => removeFileIfThere(machine, path, time));
}

export const sameNode = (one: NodeRecord, other: NodeRecord): boolean =>
  one.target === other.target && one.iface === other.iface && samePortal(one.portal, other.portal);
