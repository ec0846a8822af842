import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { labCatalogue } from '../../src/cli/labs';
import type { Fault } from '../../src/faults/fault';
import { injectFault } from '../../src/faults/inject';
import { mapValues } from '../../src/kernel/records';
import { shortcuts } from '../../src/kernel/shortcuts';
import { runExam } from '../../src/lab/grading/exam';
import { aftermath, play } from '../../src/lab/prover/play';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { startWorld } from '../../src/lab/worlds/worlds';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

async function withAndWithout<Result>(work: () => Promise<Result>): Promise<[Result, Result]> {
  const taken = await work();
  shortcuts.areTaken = false;
  try {
    return [taken, await work()];
  } finally {
    shortcuts.areTaken = true;
  }
}

/** A skipped monitor schedules fewer events. The ids of mounts and the ports of clients are taken from the same counter. */
function withoutNumbers(key: string, value: unknown): unknown {
  if (key === 'writers' || (key === 'id' && typeof value === 'number')) return undefined;
  return typeof value === 'string' ? value.replaceAll(/ port \d+/g, ' port') : value;
}

function stateOf({ history, machines, networks, random, now }: World): unknown {
  const state = {
    now,
    random,
    networks,
    events: history.map(({ time, kind, machine }) => ({ time, kind, machine })),
    machines: mapValues(machines, ({ power, log, network, mounts, volumes, nextPid, drbd, root, pacemaker }) => ({
      power,
      log,
      network,
      mounts,
      volumes,
      nextPid,
      drbd,
      files: root.entries.var,
      cib: pacemaker?.cib,
    })),
  };
  return JSON.parse(JSON.stringify(state, withoutNumbers));
}

const MISHAPS: Record<string, (machine: string) => Fault | string> = {
  power: (machine) => ({ kind: 'power', machine, action: 'off' }),
  server: () => 'pkill -9 httpd',
  firewall: () => 'firewall-cmd --panic-on',
  uplink: () => 'ip link set eth1 down',
  configuration: () => 'echo Nonsense > /etc/httpd/conf.d/x.conf; pkill httpd',
  logs: () => 'rm -r /var/log/httpd',
};

const run = fc.record({
  mishap: fc.constantFrom(...Object.keys(MISHAPS)),
  machine: fc.constantFrom('node1', 'node2'),
  idleMs: fc.integer({ min: 60_000, max: 1_000_000 }),
});

test.each(['after-practice-drbd', 'after-practice-san', 'after-apache'])(
  'shortcuts change no state, log or event of %s, idle or after a fault',
  async (name) => {
    const property = fc.asyncProperty(run, async ({ mishap, machine, idleMs }) => {
      const [taken, untaken] = await withAndWithout(async () => {
        const { steadyMonitors, ...start } = await startWorld(name, 1);
        const simulation = Simulation.ofFork(start);
        const { runtime } = simulation;
        await runtime.run(start.now + idleMs);

        const fault = MISHAPS[mishap]?.(machine) as Fault | string;
        if (typeof fault === 'string') await simulation.command(machine, fault);
        else runtime.transact((world) => injectFault(world, fault));
        await runtime.run(runtime.world.now + 120_000);
        return stateOf(simulation.world);
      });
      expect(taken).toEqual(untaken);
    });
    await fc.assert(property, { seed: name.length, numRuns: 3, endOnFailure: true });
  },
);

test.each(['drbd', 'mysql'])('shortcuts change no verdict of the lab %s', async (id) => {
  const catalogue = labCatalogue();
  const lab = await catalogue.lab(id);
  const start = await labWorld(lab, 1, (other) => catalogue.lab(other));
  const solved = await aftermath((await play(lab, start, lab.solutions[0]?.steps ?? [])).at(-1) ?? start);

  // Trials are remembered by their world, so each run gets a copy.
  const [taken, untaken] = await withAndWithout(() => runExam(lab, { ...solved }));
  expect(taken.faults.length).toBeGreaterThan(0);
  expect(taken).toEqual(untaken);
});
