import { describe, expect, it } from 'vitest';
import { newScenario } from '../../authoring/scenario/edit';
import { worldOf } from '../../authoring/scenario/worlds';
import { InputLog } from '../../engine/replay/input-log';
import { simulations } from '../../engine/simulations';
import { startWorld } from '../../lab/worlds/worlds';
import { readFileIfThere } from '../../machine/files';
import { withToolSet } from '../../simulation/tool-set';
import type { Machine } from '../../world/machine';
import { clusterOfWork } from './own-cluster';

const START = { lab: null, world: 'after-practice-pair', seed: 5 };

async function workWith(lines: readonly string[], tools?: 'current') {
  const start = await withToolSet(await startWorld(START.world, START.seed), tools);
  const simulation = simulations.run(start, undefined as never);
  const log = new InputLog(simulation, { start: { ...START, tools } });
  const wait = () => simulation.runtime.run(simulation.runtime.world.now + 20_000);
  const terminal = log.openTerminal('node1', 80, 24, { output() {}, offer() {} });

  for (const line of lines) {
    await wait();
    terminal.input(`${line}\r`);
  }
  await wait();
  return { world: simulation.runtime.world, moment: log.moment, updates: [] };
}

describe("the author's own cluster", { timeout: 60_000 }, () => {
  it('is its start world and the lines that changed it', async () => {
    const work = await workWith(['pcs status', 'pcs resource create batch ocf:pacemaker:Dummy']);

    expect(await clusterOfWork(work)).toEqual({
      world: START.world,
      machines: ['node1', 'node2'],
      lines: 'node1# pcs resource create batch ocf:pacemaker:Dummy\n',
    });
  });

  it.each(['touch /root/note', 'cat /proc/sys/kernel/random/uuid > /etc/motd'])(
    'keeps the current tools after %s',
    async (line) => {
      const cluster = await clusterOfWork(await workWith([line], 'current'));

      expect(cluster.saved === undefined).toBe(line.startsWith('touch'));
      expect((await worldOf(newScenario('own', cluster), 'healthy')).tools).toBe('current');
    },
  );

  it('is a saved world if its lines would build another', async () => {
    const work = await workWith(['cat /proc/sys/kernel/random/uuid > /etc/motd']);
    const cluster = await clusterOfWork(work);
    const built = await worldOf(newScenario('own', cluster), 'healthy');
    const [own, copied] = [work.world, built].map(({ machines }) =>
      readFileIfThere(machines.node1 as Machine, '/etc/motd'),
    );

    expect(cluster.lines).toBeUndefined();
    expect(own).toMatch(/^[\w-]{36}$/m);
    expect(copied).toBe(own);
    expect(built.history).toEqual([]);
  });
});
