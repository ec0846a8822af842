import { entryOf } from '../kernel/records';
import type { Runtime } from '../kernel/runtime';
import { baseName, normalizePath } from '../machine/files';
import { isHeldBack, shareAt } from '../storage/shares';
import type { NfsCall } from '../world/nfs';
import { type Caller, Waiters } from './openfile';

/** Between a client's attempts. */
const RETRY_MS = 1000;

interface Client {
  readonly runtime: Runtime;
  readonly machineName: string;
}

/** Who uses a path on a share waits until its server answers, or a soft mount gives up. */
export async function awaitShare(
  by: Caller,
  { runtime, machineName }: Client,
  path: string,
  call: NfsCall,
): Promise<void> {
  const machine = runtime.world.machines[machineName];
  const share = machine && shareAt(machine, path);
  if (!share) return;
  const mountIn = (world = runtime.world) => entryOf(world.machines[machineName]?.volumes, share.volume)?.nfs;
  for (let waited = 0; ; waited += RETRY_MS) {
    runtime.transact((world) => {
      const nfs = mountIn(world);
      if (nfs) nfs.call = { waited };
    });
    if (!isHeldBack(mountIn(), call)) return;
    by.noteBlocked(RETRY_MS);
    await by.wait(new Waiters(), runtime.world.now + RETRY_MS);
  }
}

const LOOKING = /^(ls|stat|find|du|df|tree|mkdir|rmdir|rm|mv|ln|chmod|chown|chgrp|readlink|realpath|sync)$/;
const OPENING = /^(touch|cp|install|truncate|fallocate|dd|tar|rsync|sed|vim?|nano)$/;

/** These programs work on the tree without calls that could block, so they wait before they begin, for the places that they are given. */
export async function awaitOperands(by: Caller, client: Client, argv: readonly string[], cwd: string): Promise<void> {
  const name = baseName(argv[0] ?? '');
  if (!LOOKING.test(name) && !OPENING.test(name)) return;
  const given = argv.slice(1).filter((word) => !word.startsWith('-'));
  const mounts = client.runtime.world.machines[client.machineName]?.mounts ?? [];
  const usual =
    name === 'df' && !argv.some((word) => /^-\w*l|^--local/.test(word)) ? mounts.map(({ target }) => target) : ['.'];
  for (const word of given.length > 0 ? given : usual)
    await awaitShare(
      by,
      client,
      normalizePath(word.replace(/^[io]f=/, ''), cwd),
      OPENING.test(name) ? 'open' : 'lookup',
    );
}
