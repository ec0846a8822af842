import { readFileSync } from 'node:fs';
import { brotliDecompressSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { candidatesFor } from '../../src/pacemaker/fencer/candidates';
import { parseWorld } from '../../src/simulation/saved-world';
import { Simulation } from '../../src/simulation/simulation';
import { validateWorld } from '../../src/simulation/validation/validate-world';
import type { FencingRequest } from '../../src/world/fencing';

/**
 * One world a line, saved while node1 reboots node3. Level 1 is the device a, which fails, and level 2 is b and c.
 * Their agent runs on node2, takes ten seconds, and logs each finished call.
 */
const savedBy = (release: string): string[] =>
  brotliDecompressSync(readFileSync(new URL(`${release}/mid-fencing.jsonl.br`, import.meta.url)))
    .toString()
    .split('\n');

it.each([
  ['0.12.2', 'the device query', 0],
  ['0.12.2', 'the first level', 1],
  ['0.12.2', 'the second "off"', 2],
  ['0.12.2', 'the first "on"', 3],
  ['0.13.0', 'the delivery of an offer', 0],
  ['0.13.0', 'the second "off"', 1],
])('a fencing that %s saved during %s finishes, and repeats no step', async (release, _phase, line) => {
  const world = parseWorld(savedBy(release)[line] ?? '');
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

it('an offer that 0.13.0 saved keeps its limits, also in a message that waits for the token', () => {
  const stored = JSON.parse(savedBy('0.13.0')[1] ?? '');
  const devices = [{ id: 'b', verified: true, required: true, timeoutMs: { off: 7500 }, delayMs: 3000 }];
  const { fencer } = stored.machines.node1.pacemaker;
  fencer.requests[0].offers = [{ machine: 'node4', devices }];
  fencer.outbox = [{ to: 'node2', message: { kind: 'offer', request: 'another', devices } }];

  const world = parseWorld(JSON.stringify(stored));
  validateWorld(world);
  const request = world.machines.node1?.pacemaker?.fencer?.requests[0] as FencingRequest;
  expect(request.offers[0]?.devices[0]?.configuration.unfencing).toBe(true);
  expect(candidatesFor(request, { kind: 'level', action: 'off', device: 'b' })).toMatchObject([
    { machine: 'node4', isIdeal: true, needsMs: 10_500 },
  ]);
});
