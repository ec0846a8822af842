/** Under random commands and faults, the headline is green only while `pcs status` and curl find nothing wrong. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { experiment } from '../../src/analysis/diagnosis/experiment';
import { runTrials } from '../../src/analysis/health/run-trials';
import { concealed } from '../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../src/engine/feeds/scene-view';
import type { Fault } from '../../src/faults/fault';
import { injectFault } from '../../src/faults/inject';
import { LOCKS } from '../../src/kernel/locks';
import { everydayIf } from '../../src/kernel/test-runs';
import { startWorld } from '../../src/lab/worlds/worlds';
import { headlineOf } from '../../src/pages/student/topology/statements/details';
import { Simulation } from '../../src/simulation/simulation';
import type { World } from '../../src/world/world';

type Action = Fault | string;

const HEAL: Fault = { kind: 'heal' };
const CLEANUP = 'pcs resource cleanup; pcs stonith history cleanup';
const DEVICE = `$(pcs stonith status | awk '/stonith:/ { print $2; exit }')`;
const CONF = '/etc/httpd/conf.d/bad.conf';
const setting = (command: string, on: string, off: string): [Action, Action] => [
  command.replace('%', on),
  command.replace('%', off),
];

/** Each with what undoes it, so that runs also return to green. */
const mishaps = (machine: string): [Action, Action][] => [
  ...['web', 'website'].flatMap((id) => [
    setting(`pcs resource % ${id}`, 'disable', 'enable'),
    setting(`pcs resource % ${id}`, 'unmanage', 'manage'),
    setting(`pcs resource meta ${id} maintenance=%`, 'true', ''),
  ]),
  setting(`pcs resource % web ${machine}`, 'ban', 'clear'),
  setting(`pcs stonith % ${DEVICE}`, 'disable', 'enable'),
  setting(`pcs stonith update ${DEVICE} password=%`, 'wrong', 'centos'),
  setting('pcs property set maintenance-mode=%', 'true', 'false'),
  setting('pcs property set stop-all-resources=%', 'true', 'false'),
  setting('pcs node %', 'standby', 'unstandby'),
  setting('pcs node %', 'maintenance', 'unmaintenance'),
  setting('pcs cluster %', 'stop --force', 'start'),
  setting('firewall-cmd --%-service=http', 'remove', 'add'),
  setting('iptables -% INPUT -i eth1 -p tcp --dport 80 -j REJECT', 'I', 'D'),
  setting('chmod % /var/www/html/index.html', '000', '644'),
  [`echo Bad > ${CONF}; pcs resource move web ${machine}`, `rm ${CONF}; ${CLEANUP}`],
  [
    `pcs resource create extra ocf:pacemaker:Dummy clone; pcs constraint location extra-clone avoids ${machine}`,
    'pcs resource delete extra',
  ],
  ['pcs resource create lost Filesystem device=/dev/none directory=/srv fstype=xfs', 'pcs resource delete lost'],
  [`crm_resource --fail -r vip -N ${machine}`, CLEANUP],
  ['ip address del 192.168.90.200/24 dev eth1', CLEANUP],
  [{ kind: 'process', machine, resource: 'website', action: 'kill' }, CLEANUP],
  [{ kind: 'process', machine, resource: 'website', action: 'stop' }, HEAL],
  ...['corosync', 'pacemaker-controld', 'pacemaker-execd', 'pacemaker-based'].flatMap((name): [Action, Action][] => [
    [{ kind: 'process', machine, name, action: 'kill' }, 'pcs cluster start'],
    [{ kind: 'process', machine, name, action: 'stop' }, HEAL],
  ]),
  [
    { kind: 'power', machine, action: 'off' },
    { kind: 'power', machine, action: 'on' },
  ],
  [{ kind: 'power', machine, action: 'freeze' }, HEAL],
  [{ kind: 'link', from: machine, cut: true }, HEAL],
  [{ kind: 'link', from: machine, to: 'host', cut: true }, HEAL],
  [{ kind: 'cable', machine, nic: 'eth1', plugged: false }, HEAL],
  [{ kind: 'fence', machine, state: 'fails' }, HEAL],
  [{ kind: 'disk', machine, action: 'slow' }, HEAL],
];

const step = fc.noBias(
  fc.record({
    machine: fc.constantFrom('node1', 'node2'),
    mishap: fc.nat(mishaps('').length - 1),
    isUndone: fc.constantFrom(true, true, false),
    soon: fc.integer({ min: 100, max: 4_000 }),
    later: fc.integer({ min: 10_000, max: 90_000 }),
  }),
);

const TROUBLE = /fail|stopped|unmanaged|maintenance|blocked|offline|unclean|standby|pending|without quorum|disabled/i;

/** The oracle. It knows only what an administrator and a client would read. */
async function complaintsAbout(world: World): Promise<string[]> {
  const status = await experiment(world, { machine: 'node1', text: 'pcs status' });
  const curl = await experiment(world, { machine: 'host', text: 'curl -fsS -m 1 http://192.168.90.200/' });
  const lines = status?.stdout.replace(/Daemon Status:.*/s, '').split('\n') ?? [];
  return [
    ...lines.filter((line) => TROUBLE.test(line)),
    ...[status, curl].flatMap((result) => (result?.status === 0 ? [] : `error: ${result?.stderr}`)),
  ];
}

for (const [seed, [name, runs]] of (
  [
    ['trio', 8],
    ['trio', 50],
    ['san', 25],
    ['drbd', 25],
  ] as const
).entries())
  test(`the ${name} cluster is never falsely green in ${runs} runs`, {
    ...everydayIf(seed === 0),
    timeout: 600_000,
  }, async () => {
    const start = await startWorld(`after-practice-${name}`, 1);
    const first = await runTrials(start);
    const seen = { green: 0, complaints: 0 };
    const property = fc.property(fc.array(step, { minLength: 1, maxLength: 3 }), async (steps) => {
      const simulation = Simulation.ofFork(start);
      const { runtime } = simulation;
      const earlier = [start];
      const done: Action[] = [];
      runtime.onLeave = (world) => earlier.push(world);
      let trials = first;
      const check = async (world: World) => {
        // As in the page, the last trials are offered again, however much has happened since.
        if (sceneViewOf(world, earlier, trials).health.state === 'unknown') trials = await runTrials(world);
        const view = sceneViewOf(world, earlier, trials);
        const isGreen = headlineOf(view, 'en').tone === 'good';
        const drill: World = { ...world, lab: { id: 'drill', reached: {}, locked: [...LOCKS] } };
        expect(headlineOf(concealed(drill, view), 'en').tone === 'good').toBe(isGreen);
        const complaints = await complaintsAbout(world);
        if (isGreen) expect(complaints, JSON.stringify(done)).toEqual([]);
        seen.green += Number(isGreen);
        seen.complaints += Number(complaints.length > 0);
      };
      for (const { machine, mishap, isUndone, soon, later } of steps)
        for (const action of mishaps(machine)[mishap]?.slice(0, isUndone ? 2 : 1) ?? []) {
          done.push(action);
          if (typeof action !== 'string') runtime.transact((world) => injectFault(world, action));
          else if (runtime.world.machines[machine]?.power === 'running')
            await simulation.command(machine, action, { limit: 60_000 });
          for (const wait of [soon, later]) {
            await runtime.run(runtime.world.now + wait);
            await check(runtime.world);
          }
        }
    });
    await fc.assert(property, { seed, numRuns: runs, endOnFailure: true });
    // A headline that is never green, or an oracle that never complains, would prove nothing.
    expect(Math.min(seen.green, seen.complaints)).toBeGreaterThan(runs / 2);
  });
