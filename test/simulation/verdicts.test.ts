/** Under random faults, everything that speaks of a service says the same, and a real request bears it out. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { experiment } from '../../src/analysis/diagnosis/experiment';
import { outagesSince } from '../../src/analysis/judge/downtime';
import { observe } from '../../src/analysis/judge/observe';
import { baselineOf } from '../../src/analysis/stress/baseline';
import { Observer } from '../../src/analysis/stress/observer';
import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import { TimelineBranch } from '../../src/engine/timeline/branch';
import type { Fault } from '../../src/faults/fault';
import { injectFault } from '../../src/faults/inject';
import { everydayIf } from '../../src/kernel/test-runs';
import { startWorld } from '../../src/lab/worlds/worlds';
import { clientText } from '../../src/pages/student/topology/client-text';
import { headlineOf } from '../../src/pages/student/topology/statements/details';
import { Simulation } from '../../src/simulation/simulation';

const ROUNDS = Number(process.env.VERDICT_ROUNDS ?? 6);

/** What goes wrong, as a fault or as a command. The service starts on node1. */
const mishaps = (machine: string, other: string): (Fault | string)[] => [
  ...(['off', 'on', 'reset', 'freeze', 'reboot'] as const).map((action): Fault => ({ kind: 'power', machine, action })),
  { kind: 'link', from: machine, cut: true },
  { kind: 'link', from: machine, to: other, cut: true },
  { kind: 'link', from: machine, to: 'node4', cut: true },
  { kind: 'cable', machine, nic: 'eth1', plugged: false },
  { kind: 'process', machine, resource: 'website', action: 'kill' },
  { kind: 'process', machine, resource: 'website', action: 'stop' },
  { kind: 'process', machine, name: 'corosync', action: 'kill' },
  { kind: 'fence', machine, state: 'fails' },
  { kind: 'heal' },
  'firewall-cmd --remove-service=http',
  'firewall-cmd --reload',
  'ip address del 192.168.90.200/24 dev eth1',
  'chmod 000 /var/www/html/index.html',
  'crm_standby -v on',
];

const step = fc.record({
  pair: fc.constantFrom(['node1', 'node2'], ['node1', 'node2'], ['node2', 'node1']),
  mishap: fc.nat(mishaps('', '').length - 1),
  waits: fc.array(fc.integer({ min: 200, max: 25_000 }), { minLength: 2, maxLength: 3 }),
});

for (const name of ['trio', 'san', 'drbd'])
  test(`headline, client, timeline and verdict agree in the ${name} cluster`, everydayIf(name === 'trio'), async () => {
    const baseline = await baselineOf(await startWorld(`after-practice-${name}`, 1));
    const verdicts = new Set<boolean>();
    const property = fc.property(fc.array(step, { minLength: 1, maxLength: 3 }), async (steps) => {
      const simulation = Simulation.ofFork(baseline.world);
      const { runtime } = simulation;
      // The page sees only the timeline's snapshots, and the stress test sees every instant.
      const branch = new TimelineBranch();
      const observer = new Observer(baseline);
      branch.follow(runtime);
      const snapshot = runtime.onLeave;
      runtime.onLeave = (world) => {
        snapshot(world);
        observer.see(world);
      };
      await runtime.run(runtime.world.now + 1_000);
      for (const { pair, mishap, waits } of steps) {
        const [machine, other] = pair;
        const chosen = mishaps(machine, other)[mishap] as Fault | string;
        if (typeof chosen !== 'string') runtime.transact((world) => injectFault(world, chosen));
        else if (runtime.world.machines[machine]?.power === 'running')
          await simulation.command(machine, chosen, { limit: 5_000 });
        for (const wait of waits) {
          await runtime.run(runtime.world.now + wait);
          const { world } = runtime;
          observer.see(world);
          const { isUp, problem } = observer.stateOf({ id: 'web' });
          verdicts.add(isUp);

          const view = sceneViewOf(world, [...branch.leadingTo(world)].reverse());
          const { tone, title, detail } = headlineOf(view, 'en');
          const [client] = view.clients;
          expect({
            headline: !/\bweb\b[^·]* (is|are) down|says Started|get an error/.test(`${title} · ${detail}`),
            client: client?.servedBy !== null,
            timeline: !outagesSince(
              view.services.filter(({ id }) => id === 'web'),
              0,
              world.now,
            ).some(({ to }) => to === world.now),
          }).toEqual({ headline: isUp, client: isUp, timeline: isUp });
          const mark = client?.cachedBy ? 'warning' : 'cross';
          if (!isUp) expect([tone === 'good', client && clientText(client, view, 'en').mark]).toEqual([false, mark]);

          // A server may still have a page in its cache when its disk is gone.
          const curl = await experiment(world, { machine: 'host', text: 'curl -fsS -m 1 http://192.168.90.200/' });
          const isSteady =
            curl &&
            observe(curl.world, observer.latest).services.find(({ service }) => service.id === 'web')?.isUp === isUp;
          if (isSteady && problem?.kind !== 'storage') expect(curl.status === 0, curl.stderr).toBe(isUp);
        }
      }
    });
    await fc.assert(property, { seed: 1, numRuns: ROUNDS, endOnFailure: true });
    expect(verdicts).toEqual(new Set([true, false]));
  });
