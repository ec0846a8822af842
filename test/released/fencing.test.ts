import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { validateWorld } from '../../src/simulation/validation/validate-world';

/**
 * One world a line, saved while node1 reboots node3. Level 1 is the device a, which fails, and level 2 is b and c.
 * Their agent runs on node2, takes ten seconds, and logs each finished call.
 */
const saved = brotliDecompressSync(readFileSync(new URL('0.12.2/mid-fencing.jsonl.br', import.meta.url)))
  .toString()
  .split('\n');

it.each([
  ['the device query', 0],
  ['the first level', 1],
  ['the second "off"', 2],
  ['the first "on"', 3],
])('a fencing that 0.12.2 saved during %s finishes, and repeats no step', async (_phase, line) => {
  const world = parseWorld(saved[line] ?? '');
  validateWorld(world);

  const simulation = new Simulation(world);
  const { stdout } = await simulation.command('node2', 'sleep 70; grep -v list /root/calls');
  expect(stdout).toBe('a reboot\nb off\nc off\nb on\nc on\n');
  expect(simulation.world.machines.node1?.pacemaker).toMatchObject({
    fencing: [{ target: 'node3', action: 'reboot', state: 'success', delegate: 'node2' }],
    fencer: { requests: [] },
  });

  const remapping = await simulation.command('node1', "grep -o 'Remap[a-z]*' /var/log/pacemaker/pacemaker.log");
  expect(remapping.stdout).toBe('Remapping\nRemapped\n');
});
