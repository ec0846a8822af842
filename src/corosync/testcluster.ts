import { connectivityReaction } from '../kernel/connectivity';
import { cancelMachineEvents, type EventHandlers } from '../kernel/events';
import { Kernel } from '../kernel/kernel';
import { entryOf } from '../kernel/records';
import { makeDirectory, writeFile } from '../machine/files';
import { addFault, cutBetween, handlers as faultHandlers, removeFaults } from '../network/faults';
import { testMachine, testNic, testWorld } from '../network/testworld';
import type { CorosyncState } from '../world/corosync';
import type { Machine } from '../world/machine';
import type { World } from '../world/world';
import { AUTHKEY } from './authkey';
import { COROSYNC_CONF, formatCorosyncConf, newSection } from './config';
import { services } from './daemon';
import { corosyncHandlers } from './handlers';
import type { MembershipChange } from './membership';
import { ringText } from './membership';
import { quorumFlags } from './quorum';

const UNIT = 'corosync.service';

/** Returns corosync.conf as `pcs cluster setup` writes it for the given number of nodes. */
export function clusterConf(
  nodes: number,
  quorum: [string, string][] = [],
  totem: [string, string][] = [],
  nodeValues: (node: number) => [string, string][] = () => [],
  device: [string, string][] = [],
): string {
  return formatCorosyncConf(
    newSection(
      '',
      [],
      [
        newSection('totem', [
          ['version', '2'],
          ['cluster_name', 'ha_cluster_lab'],
          ['transport', 'knet'],
          ['crypto_cipher', 'aes256'],
          ['crypto_hash', 'sha256'],
          ...totem,
        ]),
        newSection(
          'nodelist',
          [],
          Array.from({ length: nodes }, (_, index) =>
            newSection('node', [
              ['ring0_addr', `node${index + 1}.example.com`],
              ['name', `node${index + 1}.example.com`],
              ['nodeid', `${index + 1}`],
              ...nodeValues(index + 1),
            ]),
          ),
        ),
        newSection(
          'quorum',
          [['provider', 'corosync_votequorum'], ...quorum],
          device.length > 0 ? [newSection('device', device)] : [],
        ),
        newSection('logging', [
          ['to_logfile', 'yes'],
          ['logfile', '/var/log/cluster/corosync.log'],
          ['to_syslog', 'yes'],
          ['timestamp', 'on'],
        ]),
      ],
    ),
  );
}

/**
 * A node's address on the internal network: .110, .120 and so on as in the recordings. Nodes above 15 use their own
 * number.
 */
const addressOf = (node: number) => `192.168.90.${node <= 15 ? 100 + 10 * node : node}`;

export function clusterWorld(nodes: number, conf = clusterConf(nodes, nodes === 2 ? [['two_node', '1']] : [])): World {
  const names = Array.from({ length: nodes }, (_, index) => index + 1);
  const hosts = names
    .map((node) => `${addressOf(node)} node${node}.example.com node${node}\n10.0.0.${node} node${node}-b\n`)
    .join('');
  const machines = names.map((node) => {
    const nics = [
      testNic('eth1', 'internal', `52:54:00:01:90:0${node}`, `${addressOf(node)}/24`),
      testNic('eth0', 'default', `52:54:00:01:00:0${node}`, `10.0.0.${node}/24`),
    ];
    const machine: Machine = {
      ...testMachine(`node${node}`, nics, hosts),
      distribution: 'debian-12',
      boot: 1,
      processes: {},
      logins: [],
      units: {},
      log: [],
      corosync: null,
    };
    writeFile(machine, COROSYNC_CONF, conf, { time: 0, makeParents: true });
    makeDirectory(machine, '/var/log/cluster', { time: 0, parents: true });
    writeFile(machine, AUTHKEY, 'key'.repeat(64), { time: 0, mode: 0o400 });
    return machine;
  });
  return testWorld(...machines);
}

/** A test harness that runs corosync daemons without systemd. */
export class TestCluster {
  readonly kernel: Kernel;
  readonly changes: { time: number; machine: string; change: MembershipChange }[] = [];

  /** `others` adds event handlers, such as those of the quorum device's daemons. */
  constructor(world: World, others: EventHandlers = {}) {
    const listen = (draft: World, machine: string, change: MembershipChange) => {
      this.changes.push({ time: draft.now, machine, change: JSON.parse(JSON.stringify(change)) as MembershipChange });
    };
    const handlers: EventHandlers = {
      ...others,
      ...faultHandlers,
      ...corosyncHandlers,
      'corosync.announce': (draft, payload, event) => {
        listen(draft, payload.machine, payload.change);
        others['corosync.announce']?.(draft, payload, event);
      },
      'connectivity.changed': (draft, payload, event) => {
        corosyncHandlers['connectivity.changed']?.(draft, payload, event);
        others['connectivity.changed']?.(draft, payload, event);
      },
    };
    this.kernel = new Kernel(world, handlers, [connectivityReaction]);
  }

  get world(): World {
    return this.kernel.world;
  }

  get now(): number {
    return this.world.now;
  }

  machine(name: string, world: World = this.world): Machine {
    const machine = entryOf(world.machines, name);
    if (!machine) throw new Error(`no machine ${name}`);
    return machine;
  }

  corosync(name: string): CorosyncState {
    const { corosync } = this.machine(name);
    if (!corosync) throw new Error(`corosync doesn't run on ${name}`);
    return corosync;
  }

  start(...names: string[]): void {
    this.kernel.transact((world) => {
      for (const name of names) {
        const machine = this.machine(name, world);
        machine.power = 'running';
        const pid = 400 + world.sequence++;
        const result = services[UNIT]?.start(world, machine, pid);
        if (result?.kind !== 'starting') throw new Error(`corosync doesn't start on ${name}`);
      }
    });
  }

  stop(name: string): void {
    const time = this.kernel.transact((world) => services[UNIT]?.stop(world, this.machine(name, world)));
    this.run(typeof time === 'number' ? time : 0);
    this.kernel.transact((world) => services[UNIT]?.ended(world, this.machine(name, world), { kind: 'stopped' }));
  }

  kill(name: string): void {
    this.kernel.transact((world) =>
      services[UNIT]?.ended(world, this.machine(name, world), { kind: 'signal', signal: 'KILL' }),
    );
  }

  /** Suspends the corosync process as SIGSTOP does, or resumes it. */
  freeze(name: string, stopped: boolean): void {
    this.kernel.transact((world) => {
      const machine = this.machine(name, world);
      const pid = machine.corosync?.pid ?? 0;
      machine.processes[pid] = { state: stopped ? 'T' : 'S' } as Machine['processes'][string];
    });
  }

  powerOff(name: string): void {
    this.kernel.transact((world) => {
      const machine = this.machine(name, world);
      machine.power = 'off';
      machine.corosync = null;
      machine.network.sockets = [];
      cancelMachineEvents(world, name);
    });
  }

  /** Cuts the network between groups of nodes, e.g. `['node1', 'node2'], ['node3']`. */
  partition(...groups: string[][]): void {
    this.kernel.transact((world) => cutBetween(world, groups, 'internal'));
  }

  cutOneWay(from: string, to: string): void {
    this.kernel.transact((world) => addFault(world, { network: 'internal', from, to, bothWays: false }));
  }

  heal(): void {
    this.kernel.transact((world) => removeFaults(world));
  }

  run(ms: number): void {
    const until = this.now + ms;
    for (let next = this.kernel.nextEventTime; next !== undefined && next <= until; next = this.kernel.nextEventTime) {
      this.kernel.step();
    }
    this.kernel.advance(until);
  }

  /** Starts corosync on all nodes and waits for the membership to form. */
  up(): this {
    this.start(...Object.keys(this.world.machines));
    this.run(8000);
    return this;
  }

  /**
   * Summarizes a node's ring id, members and quorum, e.g. `1.d 1 2 3 quorate`. Returns `-` if corosync is not running.
   */
  view(name: string): string {
    const { corosync } = this.machine(name);
    if (!corosync) return '-';
    const { quorum } = corosync;
    return `${ringText(quorum.ring)} ${quorum.members.join(' ')}${quorum.quorate ? ' quorate' : ''}`;
  }

  flags(name: string): string {
    return quorumFlags(this.corosync(name)).join(' ');
  }

  /** Returns a machine's journal lines from time `since` onwards, each prefixed with the ms elapsed. */
  journal(name: string, since = 0): string[] {
    return this.machine(name)
      .log.filter((entry) => entry.time >= since)
      .map((entry) => `${entry.time - since}${entry.message}`);
  }
}
