// pcs takes ten times as long in user-mode Linux. A node can have it run here instead, in the same system and without a network.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { CONTROLLER_ADDRESS } from '../cluster/network';
import { mountOverlay } from '../overlay';
import { SYSTEM_PATH, system } from '../processes';
import type { Workspace } from '../workspace';
import script from './run-pcs.sh?raw';

const PORT = 7401;

/** pcs copies timeouts and intervals from the agents' metadata, and a slow node needs ten times as long. */
const SLOW_DOWN = `find /usr/lib/ocf/resource.d -type f -exec sed -i -E '/<action /s/(timeout|interval)="[0-9]+/&0/g' {} +`;

function mountSystem({ root: image, scratch }: Workspace): string {
  const folder = mkdtempSync(join(scratch, 'pcs-'));
  const disk = join(folder, 'disk');
  mkdirSync(disk);
  system('mount', ['-o', 'loop,ro', join(image, 'disk.img'), disk]);

  const root = mountOverlay('pcs', disk, folder);
  system('mount', ['-t', 'proc', 'proc', join(root, 'proc')]);
  system('chroot', [root, 'sh', '-c', SLOW_DOWN]);
  return root;
}

/** Answers the requests that run-pcs.sh describes. */
export async function servePcs(workspace: Workspace): Promise<void> {
  let root: string | undefined;

  const server = createServer({ allowHalfOpen: true }, (socket) => {
    root ??= mountSystem(workspace);
    const pcs = spawn('unshare', ['--net', `--root=${root}`, 'bash', '-c', script], {
      stdio: ['pipe', 'pipe', 'inherit'],
      env: { PATH: SYSTEM_PATH, LANG: 'C.UTF-8' },
    });

    // The node that asked may lose power before it gets its answer.
    socket.on('error', () => pcs.kill());
    socket.pipe(pcs.stdin);
    pcs.stdout.pipe(socket);
  });
  await once(server.listen(PORT, CONTROLLER_ADDRESS), 'listening');
}
