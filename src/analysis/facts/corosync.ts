import { defaultPort } from '../../corosync/settings';
import { entryOf } from '../../kernel/records';
import type { CorosyncSettings, CorosyncState } from '../../world/corosync';

const QNETD_PORT = 5403;

export const linkPort = (settings: CorosyncSettings | undefined, link: string): number =>
  entryOf(settings?.totem.interfaces, link)?.port ?? defaultPort(Number(link));

/** A node's address on each of its links, in the order in which knet prefers them. */
export function ownAddresses({ settings, links }: CorosyncState): string[] {
  const priorityOf = (link: string) => entryOf(settings.totem.interfaces, link)?.priority ?? 1;
  const byNumber = new Map(Object.values(links).flatMap((toPeer) => Object.entries(toPeer)));

  return [...byNumber].sort(([a], [b]) => priorityOf(b) - priorityOf(a)).map(([, { localAddress }]) => localAddress);
}

/** Where a node looks for its quorum device. */
export function qnetdOf(settings: CorosyncSettings | undefined): { host?: string; port: number } {
  const setting = (name: string) => settings?.entries.find(({ key }) => key === `quorum.device.net.${name}`)?.value;
  return { host: setting('host'), port: Number(setting('port') ?? QNETD_PORT) };
}

/** The settings that all nodes must agree on. Logging, comments and the order of lines may differ. */
export const sharedPartsOf = (settings: CorosyncSettings) => ({
  cluster_name: settings.clusterName,
  transport: settings.transport,
  crypto: settings.crypto,
  nodelist: settings.nodes.toSorted((a, b) => a.nodeId - b.nodeId),
  totem: settings.totem,
  quorum: settings.quorum,
  config_version: settings.configVersion,
});

export function differences(one: CorosyncSettings, other: CorosyncSettings): string[] {
  const theirs = Object.values(sharedPartsOf(other));
  return Object.entries(sharedPartsOf(one)).flatMap(([name, value], at) =>
    JSON.stringify(value) === JSON.stringify(theirs[at]) ? [] : name,
  );
}
