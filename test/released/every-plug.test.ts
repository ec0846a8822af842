import { describe, expect, test } from 'vitest';
import { EVERY_PLUG, isWaived, LENIENT_AGENTS } from '../../src/kernel/waivers';
import { machinesOf } from '../integration/machines';
import { exportedWorld } from './exported-world';

const openWorld = () => exportedWorld('1.3.0/every-plug.json.gz');

describe('a cluster of 1.2.0 that 1.3.0 exported again', () => {
  // Only older worlds are given these waivers when they open, so this one would lose a waiver that was reworded.
  test.each([EVERY_PLUG, LENIENT_AGENTS])('keeps the waiver "%s"', (waiver) => {
    expect(isWaived(openWorld(), waiver)).toBe(true);
  });

  test('has both plugs switched that fence_apc_snmp is given', async () => {
    const { simulation, run } = machinesOf(openWorld());

    await run('deb2', 'fence_apc_snmp --ip 10.99.0.21 --community rack --plug 1,3 --action off');

    expect(simulation.world.rack?.pdus[0]?.outlets.map(({ on }) => on)).toEqual([false, true, false]);
    expect(simulation.world.machines.deb1?.power).toBe('off');
  });
});
