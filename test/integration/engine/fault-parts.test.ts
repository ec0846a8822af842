import { expect, test } from 'vitest';
import type { FaultRequest } from '../../../src/engine/protocol';
import { practise } from './learner';

const CUT: FaultRequest = {
  kind: 'link',
  from: 'west',
  to: 'east',
  cut: true,
  parts: ['node2', 'node3'].map((to) => ({ kind: 'link', from: 'node1', to, cut: true })),
};

test('the parts of a fault are logged one by one, and undone and redone in one step', () =>
  practise('trio', async ({ engine }) => {
    await engine.fault({ kind: 'load', machine: 'node2', average: 1 });
    expect(await engine.fault(CUT)).toBeNull();

    const logged = engine.timeline.log.branch.entries.flatMap(({ deed }) =>
      deed.kind === 'fault' ? deed.request : [],
    );
    expect(logged.slice(1)).toEqual(CUT.parts);
    expect(engine.world.faults.map(({ to }) => to)).toEqual(['node2', 'node3']);

    expect(await engine.undo()).toBe('west ↔ east: cut');
    expect(engine.world.faults).toEqual([]);
    expect(engine.world.machines.node2?.load).toBe(1);

    expect(await engine.redo()).toBe('west ↔ east: cut');
    expect(engine.world.faults.map(({ to }) => to)).toEqual(['node2', 'node3']);
    expect(await engine.redo()).toBeNull();
  }));

test('a retry repeats all parts of a fault', () =>
  practise('trio', async ({ engine, type, retry }) => {
    await engine.fault(CUT);
    await type('node2', 'sleep 30');
    await type('node2', 'pcs stonith update kvm pcmk_delay_base=7s');

    expect(await retry()).toMatchObject({
      kind: 'compared',
      after: { account: { fencings: [{ target: 'node1', state: 'done' }] } },
    });
  }));
