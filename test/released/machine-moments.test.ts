import { describe, expect, test } from 'vitest';
import { injectFault } from '../../src/faults/inject';
import { machinesOf } from '../integration/machines';
import { savedMoment } from './moments';

const open = (id: string) => machinesOf(savedMoment(id));

describe('a machine that 1.4.0 saved', () => {
  test('with a stop that waits for a slow disk finishes it when the disk recovers', async () => {
    const { simulation, run } = open('slow-disk');
    simulation.runtime.transact((world) => injectFault(world, { kind: 'disk', machine: 'node1', action: 'fast' }));

    expect(await run('node2', 'sleep 10; crm_resource -r website --locate 2>&1')).toContain('NOT running');
  });

  test('under load goes on reporting it', async () => {
    const { run } = open('load');

    expect(await run('node1', 'sleep 40; journalctl --since -39s')).toContain('High CPU load detected');
  });

  test("during sbd's start delay opens the watchdog afterwards", async () => {
    const { run } = open('sbd-delay');

    expect(await run('node1', 'journalctl -u sbd')).not.toContain('Using watchdog device');
    expect(await run('node1', 'sleep 20; journalctl -u sbd')).toContain('Using watchdog device');
  });

  test('with sbd on softdog keeps the module in use', async () => {
    expect(await open('sbd-lost-disk').refusal('node1', 'rmmod softdog')).toContain('softdog is in use');
  });

  test("without sbd's disk doesn't warn of that again", async () => {
    const { run } = open('sbd-lost-disk');

    expect(await run('node1', "sleep 10; journalctl -u sbd | grep -c 'surviving on pacemaker'")).toBe('1\n');
  });

  test("after a guest's migration reports that job", async () => {
    const { run } = open('migrated');

    expect(await run('node2', 'virsh domjobinfo shop --completed')).toMatch(/^Total downtime: +100 +ms$/m);
  });
});
