import { describe, expect, it } from 'vitest';
import { powerOff } from '../../machine/power';
import { parseXml } from '../../xml/parse';
import { changeCib } from '../cib/access';
import { nodeStateOf } from '../cib/status';
import type { AgentBehaviour, Agents, FenceAgent } from '../executor/agent';
import { hasPacemaker } from '../peers';
import { PacemakerCluster } from '../testcluster';
import { confirmFencing } from './client';
import { requestFencing } from './request';

const ROOT = { user: 'root', uid: 0, gid: 0, groups: [0], client: 'cibadmin' };
const NODES = ['node1', 'node2', 'node3'];

/**
 * A mock agent that reports a resource as running where it was last started. Fence device resources are always healthy.
 */
const resource: AgentBehaviour = {
  begin: () => 40,
  finish({ action, machine, resource: { id } }) {
    const key = `state-${id}`;
    const entry = { kind: 'directory' as const, mode: 0o755, uid: 0, gid: 0, mtime: 0, entries: {} };
    if (action === 'start') machine.root.entries[key] = entry;
    else if (action === 'stop') delete machine.root.entries[key];
    else if (!(key in machine.root.entries)) return { rc: 7 };
    return { rc: 0 };
  },
};

interface Strike {
  readonly at: number;
  readonly by: string;
  readonly device: string;
  readonly action: string;
  readonly plug: string;
}

/** Mock fence agents that power off the machine named by their plug. Devices listed in `broken` fail. */
class Power {
  readonly strikes: Strike[] = [];
  readonly broken = new Set<string>();

  get agent(): FenceAgent {
    return {
      begin: () => 200,
      finish: ({ action, machine, parameters, resource: { id }, world }) => {
        const plug = parameters.plug ?? parameters.port ?? '';
        if (!['off', 'reboot', 'on'].includes(action)) return { rc: 0 };
        this.strikes.push({ at: world.now, by: machine.name, device: id, action, plug });
        if (this.broken.has(id)) return { rc: 1, output: 'Failed: Timed out waiting to power OFF\n' };
        if (action !== 'on') powerOff(world, plug.replace(/^plug-/, '').replace('.example.com', ''));
        return { rc: 0 };
      },
    };
  }
}

function clusterWith(power: Power, nodes = 3): PacemakerCluster {
  const agents: Agents = {
    find: () => resource,
    facts: () => ({ restart: null, secret: [] }),
    fence: () => power.agent,
  };
  return new PacemakerCluster(nodes, agents).up();
}

function configure(cluster: PacemakerCluster, section: string, xml: string): void {
  cluster.kernel.transact((world) =>
    changeCib(world, 'node1', { kind: 'live' }, ROOT, {
      kind: 'modify',
      section,
      input: parseXml(xml),
      allowCreate: true,
    }),
  );
}

const device = (id: string, options: Record<string, string>): string => {
  const pairs = Object.entries(options).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<primitive id="${id}" class="stonith" type="fence_test"><instance_attributes id="${id}-ia">${pairs.join('')}</instance_attributes></primitive>`;
};
const ALL = NODES.map((name) => `${name}.example.com`).join(' ');
const vip = '<primitive id="vip" class="ocf" provider="test" type="T"/>';

const runsOn = (cluster: PacemakerCluster, id: string): string[] =>
  Object.keys(cluster.world.machines).filter((name) => `state-${id}` in cluster.machine(name).root.entries);

/** Builds a cluster with these fence devices and a virtual IP on node2. */
function prepared(power: Power, devices: string, options: Record<string, string> = {}, nodes = 3): PacemakerCluster {
  const cluster = clusterWith(power, nodes);
  const pairs = Object.entries(options).map(
    ([name, value]) => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`,
  );
  if (pairs.length > 0)
    configure(
      cluster,
      'crm_config',
      `<crm_config><cluster_property_set id="own">${pairs.join('')}</cluster_property_set></crm_config>`,
    );
  configure(cluster, 'resources', `<resources>${devices}${vip}</resources>`);
  configure(
    cluster,
    'constraints',
    '<constraints><rsc_location id="l" rsc="vip" node="node2.example.com" score="100"/></constraints>',
  );
  cluster.run(10_000);
  expect(runsOn(cluster, 'vip')).toEqual(['node2']);
  return cluster;
}

const strikes = ({ strikes: all }: Power): string[] =>
  all.map(({ action, device: id, plug }) => `${action} ${id} ${plug}`);
const ended = (cluster: PacemakerCluster, name = 'node1') =>
  cluster.pacemaker(name).fencing.map(({ target, state }) => `${target.split('.')[0]} ${state}`);

describe("a device's plug", () => {
  const mapped = { pcmk_host_map: 'node2.example.com:plug-node2' };

  it.each([
    ['port', { port: 'node2', pcmk_host_list: ALL }, 'node2'],
    ['plug', { plug: 'node2', pcmk_host_list: ALL }, 'node2'],
    ['port, in spite of a map', { port: 'node2', ...mapped }, 'node2'],
    ['the map, if port is dynamic', { port: 'dynamic', ...mapped }, 'plug-node2'],
  ])('is taken from %s', (_, options, plug) => {
    const power = new Power();
    const cluster = prepared(power, device('fl', options));
    cluster.powerOff('node2');
    cluster.run(20_000);
    expect(strikes(power)).toEqual([`reboot fl ${plug}`]);
  });
});

describe('a node that loses its power', () => {
  it('is fenced by a survivor, and what it ran runs elsewhere after that', () => {
    const power = new Power();
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL }));
    cluster.powerOff('node2');
    cluster.run(20_000);
    expect(strikes(power)).toEqual(['reboot fl node2.example.com']);
    expect(nodeStateOf(cluster.cib('node1'), 'node2.example.com')?.attributes.expected).toBe('down');
    expect(runsOn(cluster, 'vip').filter((name) => name !== 'node2')).toHaveLength(1);
    expect(ended(cluster)).toEqual(['node2 success']);
    expect(ended(cluster, 'node3')).toEqual(['node2 success']);
  });

  it('keeps what it ran until somebody vouches that it is down, where no device can fence it', () => {
    const power = new Power();
    power.broken.add('fl');
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL }), { 'stonith-max-attempts': '2' });
    cluster.powerOff('node2');
    cluster.run(60_000);
    expect(ended(cluster)).toEqual(['node2 failed', 'node2 failed']);
    expect(runsOn(cluster, 'vip')).toEqual(['node2']);
    cluster.kernel.transact((world) => {
      const machine = world.machines.node1;
      if (hasPacemaker(machine)) confirmFencing(world, machine, 'node2.example.com', 'stonith_admin.1');
    });
    cluster.run(5_000);
    expect(runsOn(cluster, 'vip')).toHaveLength(2);
  });

  it('is fenced by the next designated controller, if it was that', () => {
    const power = new Power();
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL }));
    expect(cluster.state('node3')).toBe('S_IDLE node3.example.com');
    cluster.powerOff('node3');
    cluster.run(25_000);
    expect(strikes(power)).toEqual(['reboot fl node3.example.com']);
    expect(['node1', 'node2'].some((name) => cluster.state(name).startsWith('S_IDLE'))).toBe(true);
  });

  it('is taken for down without fencing, where that is switched off', () => {
    const power = new Power();
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL }), { 'stonith-enabled': 'false' });
    cluster.powerOff('node2');
    cluster.run(20_000);
    expect(strikes(power)).toEqual([]);
    expect(runsOn(cluster, 'vip')).toHaveLength(2);
  });
});

// Both survivors take note in test/recordings/fencing/dc-confirmed.txt.
it('a fenced DC is remembered only until the next one has recorded it', () => {
  const cluster = prepared(new Power(), device('fl', { pcmk_host_list: ALL }));
  const survivors = ['node1', 'node2'];
  const remembered = () => survivors.flatMap((name) => cluster.pacemaker(name).controller.fenced ?? []);
  cluster.kernel.transact((world) => {
    const machine = world.machines.node1;
    if (hasPacemaker(machine)) confirmFencing(world, machine, 'node3.example.com', 'stonith_admin.1');
  });
  cluster.run(4);
  expect(remembered()).toEqual(['node3.example.com', 'node3.example.com']);

  cluster.run(30_000);
  expect(remembered()).toEqual([]);
  expect(nodeStateOf(cluster.cib('node1'), 'node3.example.com')?.attributes.expected).toBe('down');
});

describe('a cut-off node', () => {
  it('shoots itself, where the policy without quorum says so', () => {
    const power = new Power();
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL }), { 'no-quorum-policy': 'suicide' });
    cluster.partition(['node1'], ['node2'], ['node3']);
    cluster.run(25_000);
    expect(power.strikes.length).toBeGreaterThan(0);
    for (const { by, plug } of power.strikes) expect(plug).toBe(`${by}.example.com`);
  });
});

describe('devices', () => {
  it('are tried level by level; a reboot by two turns both off before it turns them on', () => {
    const power = new Power();
    power.broken.add('card');
    const options = { pcmk_host_map: 'node2.example.com:plug-node2' };
    const cluster = prepared(power, device('card', options) + device('left', options) + device('right', options));
    configure(
      cluster,
      'fencing-topology',
      '<fencing-topology><fencing-level id="f1" index="1" target="node2.example.com" devices="card"/>' +
        '<fencing-level id="f2" index="2" target-pattern="node2.*" devices="left,right"/>' +
        '<fencing-level id="f3" index="2" target="node2.example.com" devices="left,right"/></fencing-topology>',
    );
    cluster.run(2_000);
    cluster.powerOff('node2');
    cluster.run(30_000);
    const seen = strikes(power).filter((strike, at, all) => strike !== all[at - 1]);
    expect(seen[0]).toBe('reboot card plug-node2');
    expect(seen.filter((strike) => !strike.includes('card'))).toEqual([
      'off left plug-node2',
      'off right plug-node2',
      'on left plug-node2',
      'on right plug-node2',
    ]);
    expect(ended(cluster)).toEqual(['node2 success']);
  });

  it('wait for their delays, so that of two nodes that fence each other one is later', () => {
    const power = new Power();
    const delays = 'node1.example.com:0s;node2.example.com:7s';
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL, pcmk_delay_base: delays }));
    cluster.powerOff('node2');
    cluster.run(30_000);
    const asked = cluster.world.history.find((entry) => entry.kind === 'pacemaker.fencing');
    expect((power.strikes[0]?.at ?? 0) - (asked?.time ?? 0)).toBeGreaterThanOrEqual(7000);
    expect((power.strikes[0]?.at ?? 0) - (asked?.time ?? 0)).toBeLessThan(7500);
  });

  it('act once for equal requests', () => {
    const power = new Power();
    const cluster = prepared(power, device('fl', { pcmk_host_list: ALL, pcmk_delay_base: '3s' }));
    cluster.kernel.transact((world) => {
      const machine = world.machines.node1;
      for (const client of ['stonith_admin.1', 'stonith_admin.2'])
        if (hasPacemaker(machine))
          requestFencing(world, machine, { target: 'node2.example.com', action: 'reboot', client, timeoutMs: 60_000 });
    });
    cluster.run(20_000);
    expect(strikes(power)).toEqual(['reboot fl node2.example.com']);
    expect(ended(cluster)).toEqual(['node2 success', 'node2 success']);
  });
});

it('a device that is removed between two attempts still ends its fencing', () => {
  const power = new Power();
  const cluster = prepared(power, device('fl', { pcmk_host_list: ALL }));
  power.broken.add('fl');
  cluster.powerOff('node2');
  for (let step = 0; step < 200 && power.strikes.length === 0; step++) cluster.run(100);
  cluster.kernel.transact((world) =>
    changeCib(world, 'node1', { kind: 'live' }, ROOT, {
      kind: 'delete',
      section: 'resources',
      input: parseXml('<primitive id="fl"/>'),
    }),
  );
  power.broken.clear();
  cluster.run(15_000);
  expect(ended(cluster)).toEqual(['node2 success']);
});

it('of nodes that are lost together with the DC, those are fenced that ran something', () => {
  const power = new Power();
  const hosts = `${ALL} node4.example.com`;
  const cluster = prepared(power, device('fl', { pcmk_host_list: hosts }), { 'no-quorum-policy': 'ignore' }, 4);
  expect(cluster.pacemaker('node1').controller.dc).toBe('node4.example.com');
  for (const name of ['node2', 'node3', 'node4']) cluster.powerOff(name);
  cluster.run(30_000);
  expect(ended(cluster).sort()).toEqual(['node2 success', 'node4 success']);
});

it('a node whose ring breaks up again and again stops nothing until it is left alone', () => {
  const cluster = prepared(new Power(), '', { 'stonith-enabled': 'false' });
  configure(
    cluster,
    'constraints',
    '<constraints><rsc_location id="l" rsc="vip" node="node3.example.com" score="100"/></constraints>',
  );
  cluster.run(5000);
  cluster.partition(['node1'], ['node3']);
  cluster.run(20_000);
  expect(cluster.pacemaker('node3').controller.quorate).toBe(false);
  expect(runsOn(cluster, 'vip')).toContain('node3');
  // The network partition lasted 50 seconds in the recording of a real cluster.
  cluster.run(30_000);
  expect(runsOn(cluster, 'vip')).toContain('node3');
  cluster.partition(['node2'], ['node3']);
  cluster.run(20_000);
  expect(runsOn(cluster, 'vip')).not.toContain('node3');
});
