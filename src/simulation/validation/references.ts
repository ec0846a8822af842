/** Finds the traces of a machine or a network that was cut out of a world file. `virsh undefine` leaves none. */

import { entryOf } from '../../kernel/records';
import { peekInode } from '../../machine/files';
import { holderOf } from '../../machine/system';
import type { Inode } from '../../world/file';
import type { World } from '../../world/world';

function* imageHolders(inode: Inode): Generator<string> {
  if (inode.kind === 'directory') for (const each of Object.values(inode.entries)) yield* imageHolders(each);
  const holder = inode.kind === 'file' && inode.image && holderOf(inode.image);
  if (holder) yield holder;
}

/** The first thing that the world lacks although another part of it depends on it; null if there is none. */
export function missingPart({ machines, networks, queue }: World): string | null {
  const lacks = (name: string) => entryOf(machines, name) === undefined;
  for (const { machine, type } of queue)
    if (machine !== null && lacks(machine)) return `machines.${machine} is missing, but has a pending event (${type})`;
  const all = Object.values(machines);
  const host = all.find(({ kind }) => kind === 'hypervisor');
  if (!host) {
    const guest = all.find(({ domainId }) => domainId !== undefined);
    return guest ? `the hypervisor is missing, but ${guest.name} runs on it` : null;
  }
  for (const name of imageHolders(host.root))
    if (lacks(name)) return `machines.${name} is missing, but uses a disk image of ${host.name}`;
  const interfaces = host.power === 'running' ? peekInode(host, '/sys/class/net') : undefined;
  const bridge = Object.keys(interfaces?.kind === 'directory' ? interfaces.entries : {}).find(
    (name) => /^virbr\d+$/.test(name) && !Object.values(networks).some((network) => network.bridge === name),
  );
  return bridge === undefined ? null : `networks lacks the network of ${host.name}'s bridge ${bridge}`;
}
