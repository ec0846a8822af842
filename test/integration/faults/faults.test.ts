import { describe, expect, it } from 'vitest';
import { type Fault, faultProblem, PRESETS } from '../../../src/faults/fault';
import { injectFault } from '../../../src/faults/inject';
import { expandPreset } from '../../../src/faults/presets';
import { repairsOf } from '../../../src/faults/standing';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Simulation } from '../../../src/simulation/simulation';
import type { World } from '../../../src/world/world';

const world = await startWorld('ready', 1);
const fork = () => Simulation.ofFork(world);
const inject = (simulation: Simulation, fault: Fault) =>
  simulation.runtime.transact((draft) => injectFault(draft, fault));

/** Each with a command that shows it, and what that prints while it is so. */
const SEEN: readonly (readonly [fault: Fault, machine: string, command: string, answer: RegExp])[] = [
  [
    { kind: 'cable', machine: 'node1', nic: 'eth1', plugged: false },
    'node1',
    'ip -br link show eth1',
    /DOWN|NO-CARRIER/,
  ],
  [{ kind: 'link', from: 'node1', to: 'node2', cut: true }, 'node1', 'ping -c1 -W1 node2', /100% packet loss/],
  [{ kind: 'link', from: 'node1', oneWay: true, cut: true }, 'node3', 'ping -c1 -W1 node1', /100% packet loss/],
  [{ kind: 'link', from: 'node1', to: 'node2', delay: 300 }, 'node1', 'ping -c1 node2', /time=[67]\d\d/],
  [
    { kind: 'link', from: 'node1', to: 'node2', flap: { down: 5, up: 5 } },
    'node1',
    'ping -c9 -W1 node2',
    / [1-8] received/,
  ],
  [{ kind: 'split', island: ['node1', 'node2'] }, 'node2', 'ping -c1 -W1 node3', /100% packet loss/],
  [{ kind: 'power', machine: 'node2', action: 'freeze' }, 'node1', 'ping -c1 -W1 node2', /100% packet loss/],
  [{ kind: 'process', machine: 'node1', name: 'sshd', action: 'stop' }, 'node1', 'ps -C sshd -o s=', /T/],
  [
    { kind: 'disk', machine: 'node1', action: 'fill' },
    'node1',
    'dd if=/dev/zero of=/root/file bs=1M count=1',
    /No space left/,
  ],
  [{ kind: 'fence', machine: 'node2', state: 'fails' }, 'host', 'virsh destroy node2', /Device or resource busy/],
  [{ kind: 'load', machine: 'node1', average: 10 }, 'node1', 'sleep 90; uptime', /load average: 7\./],
];

describe('a fault', () => {
  it.each(SEEN)('is seen and healed: %o', async (fault, machine, command, answer) => {
    const simulation = fork();
    const look = async () => {
      const { stdout, stderr } = await simulation.command(machine, command, { limit: 100_000 });
      return stdout + stderr;
    };
    expect(await look()).not.toMatch(answer);
    // The command may have changed what it looks at.
    simulation.runtime.kernel.restore(world);
    expect(inject(simulation, fault)).toBeNull();
    expect(await look()).toMatch(answer);
    expect(repairsOf(simulation.world)).not.toEqual([]);
    expect(inject(simulation, { kind: 'heal' })).toBeNull();
    expect(repairsOf(simulation.world)).toEqual([]);
    expect(await look()).not.toMatch(answer);
  });

  it.each<[Fault, string]>([
    [{ kind: 'power', machine: 'nosuch', action: 'off' }, 'there is no machine nosuch'],
    [{ kind: 'cable', machine: 'node1', nic: 'eth9', plugged: true }, 'node1 has no NIC eth9'],
    [{ kind: 'link', from: 'node1', to: 'node1', cut: true }, 'there is no link from node1 to itself'],
    [{ kind: 'split', network: 'nosuch', island: ['node1'] }, 'there is no network nosuch'],
    [{ kind: 'process', machine: 'node1', name: 'corosync', action: 'kill' }, 'no process corosync runs on node1'],
    [{ kind: 'disk', machine: 'node1', action: 'fill', path: '/proc' }, 'node1 has no disk at /proc'],
  ])('that can’t be says why and changes nothing: %o', (fault, why) => {
    const simulation = fork();
    const { machines, faults, history } = simulation.world;
    expect(inject(simulation, fault)).toBe(why);
    expect([simulation.world.machines, simulation.world.faults, simulation.world.history]).toEqual(
      [machines, faults, history].map((part) => expect.toSatisfy((now) => now === part)),
    );
  });

  it('is refused where it isn’t one', () => {
    expect(faultProblem({ kind: 'nosuch' })).toMatch(/^fault.*expected one of power, cable/);
    expect(faultProblem({ kind: 'link', from: 'node1' })).toBe('fault: says none of cut, loss, delay and flap');
    expect(faultProblem({ kind: 'heal' })).toBeNull();
  });
});

describe('a preset', () => {
  it('stands for faults that can be', () => {
    for (const preset of PRESETS) {
      const faults = expandPreset(world, { kind: 'preset', preset });
      expect(faults.map(faultProblem), preset).toEqual(faults.map(() => null));
      expect(faults, preset).not.toEqual([]);
    }
  });

  it('of the day is the same for the same number, and another one on other days', () => {
    const ofDay = (seed: number) => JSON.stringify(expandPreset(world, { kind: 'preset', preset: 'random', seed }));
    const days = Array.from({ length: 40 }, (_, seed) => ofDay(seed));
    expect(days).toEqual(days.map((_, seed) => ofDay(seed)));
    expect(new Set(days).size).toBeGreaterThan(15);
  });
});

describe('the watchers', () => {
  it('say where a file system without cluster locks is mounted twice, and when that is over', async () => {
    const simulation = fork();
    const type = (machine: string, command: string) => simulation.command(machine, command, { limit: 100_000 });
    await type('host', 'qemu-img create -f raw /srv/data.img 1G');
    for (const name of ['node1', 'node2'])
      await type('host', `virsh attach-disk ${name} /srv/data.img vdb --mode shareable`);
    for (const name of ['node1', 'node2']) await type(name, 'mkfs.xfs /dev/vdb');
    await type('node1', 'mount /dev/vdb /mnt');
    const dangers = (state: World) =>
      state.history.filter(({ kind }) => kind.startsWith('danger.')).map(({ kind }) => kind);
    expect(dangers(simulation.world)).toEqual([]);
    await type('node2', 'mount /dev/vdb /mnt');
    expect(dangers(simulation.world)).toEqual(['danger.mounted-twice']);
    await type('node1', 'umount /mnt');
    expect(dangers(simulation.world)).toEqual(['danger.mounted-twice', 'danger.over']);
  });

  it('name a disk that is mounted twice as the first listed machine does, in any order of the machines', async () => {
    const machines = Object.fromEntries(Object.entries(world.machines).reverse());
    const simulation = Simulation.ofFork({ ...world, machines });
    const type = (machine: string, command: string) => simulation.command(machine, command, { limit: 100_000 });
    await type('host', 'qemu-img create -f raw /srv/data.img 1G; qemu-img create -f raw /srv/own.img 1G');
    await type('host', 'virsh attach-disk node1 /srv/own.img vdb');
    await type('host', 'virsh attach-disk node1 /srv/data.img vdc --mode shareable');
    await type('host', 'virsh attach-disk node2 /srv/data.img vdb --mode shareable');

    await type('node1', 'mkfs.xfs /dev/vdc; mount /dev/vdc /mnt');
    await type('node2', 'mount /dev/vdb /mnt');

    expect(simulation.world.watch?.standing).toMatchObject([{ what: '/dev/vdc', machines: ['node1', 'node2'] }]);
  });
});
