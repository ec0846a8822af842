import { expect, test } from 'vitest';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const AGENT = `OCF_ROOT=/usr/lib/ocf OCF_RESKEY_device=none OCF_RESKEY_fstype=tmpfs OCF_RESKEY_directory=/data \
/usr/lib/ocf/resource.d/heartbeat/Filesystem`;

/** Stops the file system while a script with this trap for SIGTERM works in it. */
async function stopWithTrap(world: World, trap: string): Promise<string> {
  const { stdout } = await new Simulation(world).command(
    'node1',
    `${AGENT} start > /dev/null
echo 'trap "${trap}" TERM; cd /data; while :; do sleep 1; done' > /root/user.sh
bash /root/user.sh & user=$!
sleep 2.5
${AGENT} stop > /dev/null; echo "stop: $?"
wait $user; echo "script: $?"`,
  );
  return stdout;
}

test("Filesystem's stop lets a process handle SIGTERM", { timeout: 120_000 }, async () => {
  const world = await startWorld('after-pair', 1);

  expect(await stopWithTrap(world, 'echo got TERM; exit 3')).toBe('got TERM\nstop: 0\nscript: 3\n');
});

test("Filesystem's stop kills a process that survives SIGTERM", { timeout: 120_000 }, async () => {
  const world = await startWorld('after-pair', 1);

  expect(await stopWithTrap(world, 'echo got TERM')).toMatch(/^(got TERM\n)+stop: 0\nscript: 137\n$/);
});
