/** Reports that the simulator's own `pcs cluster report` writes after a trouble. */

import { injectFault } from '../../src/engine/timeline/fault-label';
import type { Fault } from '../../src/faults/fault';
import type { GivenFile } from '../../src/incidents/files/unpack';
import { startWorld } from '../../src/lab/worlds/worlds';
import { bytesOf } from '../../src/machine/bytes';
import { readFile } from '../../src/machine/files';
import type { World } from '../../src/world/world';
import { machinesOf } from './machines';

/** A command, on node1 unless it begins with `NODE# `; seconds to wait; or a fault. */
export type Act = string | number | Fault;

export const power = (machine: string, action: 'on' | 'off'): Fault => ({ kind: 'power', machine, action });

export const given = (path: string, content: Uint8Array | string): GivenFile => ({
  path,
  bytes: typeof content === 'string' ? bytesOf(content) : content,
  time: 0,
  isFromArchive: false,
});

let built: Promise<World> | undefined;

/** Three nodes with fencing. `app` prefers node2, then node3. */
async function build(): Promise<World> {
  const { simulation, run, wait } = machinesOf(await startWorld('after-practice-trio', 1));
  await run(
    'node1',
    `pcs resource delete web --force && pcs resource create app ocf:pacemaker:Dummy op monitor interval=5s &&
    pcs constraint location app prefers node2=100 node3=50`,
  );
  const key = await run('node1', "ssh-keygen -qN '' -f ~/.ssh/id_rsa && cat ~/.ssh/id_rsa.pub");
  for (const node of ['node1', 'node2', 'node3'])
    await run(node, `mkdir -pm 700 ~/.ssh && echo '${key.trim()}' >> ~/.ssh/authorized_keys`);
  await run('node1', 'echo StrictHostKeyChecking no > ~/.ssh/config');
  await wait(60);
  await run('node1', 'pcs resource meta app priority=1');
  return simulation.world;
}

export async function reportAfter(acts: readonly Act[]): Promise<GivenFile> {
  built ??= build();
  const { simulation, run, attempt, wait } = machinesOf(await built);
  const from = (await run('node1', 'date "+%F %T"')).trim();
  await wait(5);
  for (const act of acts) {
    if (typeof act === 'number') await wait(act);
    else if (typeof act === 'object') simulation.runtime.transact((world) => injectFault(world, act));
    else await run(/^(\w+)# /.exec(act)?.[1] ?? 'node1', act.replace(/^\w+# /, ''));
  }
  await attempt('node1', `pcs cluster report --from "${from}" /root/report`);
  const path = (await run('node1', 'ls /root/report.tar.*')).trim();
  const { node1 } = simulation.world.machines;
  return given(path, node1 ? readFile(node1, path) : '');
}
