import { IMAGE_TIME } from '../../../lab/worlds/assemble';
import { makeDirectory, writeFile } from '../../../machine/files';
import { formatPrivate, formatPublic, generateKey } from '../../../programs/network/ssh/keys';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';

/** Lets root log in between the nodes, as `crm cluster` and `crm corosync push` need. */
export function shareRootKey(world: World, nodes: readonly Machine[]): void {
  const key = generateKey(world, 'ed25519', 256, 'rehearsal', '');
  const options = { time: IMAGE_TIME, mode: 0o600 };

  for (const node of nodes) {
    makeDirectory(node, '/root/.ssh', { time: IMAGE_TIME, mode: 0o700 });
    writeFile(node, '/root/.ssh/id_ed25519', formatPrivate(key), options);
    writeFile(node, '/root/.ssh/authorized_keys', formatPublic(key.publicKey), options);
  }
}
