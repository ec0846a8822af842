import { expect, test } from 'vitest';
import { branchTimers } from '../../../src/engine/timeline/branch-timers';
import type { World } from '../../../src/world/world';
import { practise } from './learner';

test('the timeline is told a fencing’s delay, but not in a drill', () =>
  practise('trio', async ({ engine, type }) => {
    await type('node2', 'pcs stonith update kvm pcmk_delay_base=7s');
    await engine.fault({ kind: 'power', machine: 'node1', action: 'crash' });
    await type('node2', 'sleep 30');

    const delays = (await branchTimers(engine)).present.filter(({ kind }) => kind === 'fence-delay');
    expect(delays.map(({ subject, from, to }) => [subject, Math.round((to - from) / 1000)])).toEqual([['node1', 7]]);

    const drill: World = { ...engine.world, lab: { id: 'drill', reached: {}, locked: ['causes'] } };
    expect(await branchTimers({ world: drill, simulation: engine.simulation, timeline: engine.timeline })).toEqual({
      present: [],
      other: [],
    });
  }));

test('a second level’s delay is counted from the failure of the first', () =>
  practise('trio', async ({ engine, type }) => {
    await type(
      'node2',
      'pcs stonith create bmc fence_virsh ip=192.168.122.1 username=root password=centos pcmk_host_map=node1:gone pcmk_delay_base=3s',
    );
    await type('node2', 'pcs stonith update kvm pcmk_delay_base=7s');
    await type('node2', 'pcs stonith level add 1 node1 bmc; pcs stonith level add 2 node1 kvm');
    await engine.fault({ kind: 'power', machine: 'node1', action: 'crash' });
    await type('node2', 'sleep 90');

    const delays = (await branchTimers(engine)).present.filter(({ kind }) => kind === 'fence-delay');
    expect(delays.map(({ timeout }) => timeout && timeout.until - timeout.since)).toEqual([3000, 7000]);
  }));
