import { expect, test } from 'vitest';
import { injectFault } from '../../../src/faults/inject';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { machinesOf } from '../machines';

async function slowNode() {
  const { simulation, run } = machinesOf(await startWorld('bare', 1));
  simulation.runtime.transact((world) => injectFault(world, { kind: 'disk', machine: 'node1', action: 'slow' }));
  return (command: string) => run('node1', command);
}

test.each([
  ['sync', 30],
  ['dd if=/dev/zero of=z bs=1M count=1 oflag=direct', 30],
  ['dd if=/dev/zero of=z bs=1M count=1 conv=fsync', 30],
  ['dd if=/etc/hosts of=/dev/null iflag=direct', 30],
  ['dd if=/dev/zero of=z bs=1M count=1', 0],
])('on a slow disk, `%s` takes %i s', async (command, seconds) => {
  const run = await slowNode();

  expect(Number(await run(`SECONDS=0; ${command} 2> /dev/null; echo $SECONDS`))).toBeCloseTo(seconds, -0.5);
});

test('a task that waits for a slow disk shows in ps, top and vmstat', async () => {
  const run = await slowNode();
  const looks = 'ps -C sync -o stat=; top -bn1 | grep Cpu; vmstat 1 2 | tail -1';

  const [state, top, vmstat] = (await run(`sync & sleep 5; ${looks}; wait`)).split('\n');
  expect(state).toMatch(/^D/);
  expect(top).toMatch(/ 50\.0 id, 50\.0 wa/);
  expect(vmstat).toMatch(/ 50 50 +0$/);

  expect(await run('top -bn1 | grep Cpu')).toContain('100.0 id,  0.0 wa');
});
