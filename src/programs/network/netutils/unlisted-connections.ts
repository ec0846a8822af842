import { notSimulated } from '../../../kernel/support';
import type { Process } from '../../../shell/process';

/** These links hold no socket in the world, and a list without them would read as if they were down. */
export async function tellUnlistedConnections(process: Process): Promise<void> {
  const { drbd = {}, volumes = {} } = process.machine;
  const kinds = [
    ...(Object.values(drbd).some(({ link, others }) => link || others) ? ['DRBD'] : []),
    ...(Object.values(volumes).some(({ nfs }) => nfs) ? ['NFS mounts'] : []),
  ];
  if (kinds.length === 0) return;

  const what = `listing the connections of ${kinds.join(' and ')}`;
  await process.stderr.write(`${process.argv[0]}: ${notSimulated(what)}\n`);
}
