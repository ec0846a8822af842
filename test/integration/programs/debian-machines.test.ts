import { describe, expect, test } from 'vitest';
import { diagnose } from '../../../src/analysis/diagnosis';
import { sitesOf } from '../../../src/analysis/health/sites';
import { violationsOf } from '../../../src/analysis/health/violations';
import { observe } from '../../../src/analysis/judge/observe';
import { reviewCluster } from '../../../src/analysis/review';
import { EVIDENCE } from '../../../src/analysis/review/evidence';
import { topologyOf } from '../../../src/analysis/stress/topology';
import { explainPartitions } from '../../../src/corosync/explanation';
import { localMembership } from '../../../src/corosync/membership';
import { declaredWorld } from '../../../src/lab/worlds/declared-world';
import { nativeCommand } from '../../../src/machine/packages/native-command';
import { Simulation } from '../../../src/simulation/simulation';
import { clusterViewOf } from '../../../src/views/cluster-state';
import { rolesOf } from '../../../src/views/machine-roles';

const site = await declaredWorld(
  'ready',
  {
    distribution: 'debian',
    prepared: 'cluster',
    machines: [
      { name: 'one', address: '10.0.0.11' },
      { name: 'two', address: '10.0.0.12' },
      { name: 'fresh', address: '10.0.0.13', prepared: 'network' },
      { name: 'bare', address: '10.0.0.14', prepared: 'bare' },
    ],
  },
  1,
);

function fork() {
  const simulation = Simulation.ofFork(site);
  const run = async (machine: string, command: string) => {
    const { stdout, stderr } = await simulation.command(machine, command);
    return stdout + stderr;
  };
  return { simulation, run };
}

describe('Debian machines', () => {
  test('a bare machine installs nothing until its network is set up', async () => {
    const { run } = fork();
    expect(await run('bare', 'apt-get install -y tree')).toContain("Temporary failure resolving 'deb.debian.org'");

    const stanza = 'auto eth0\niface eth0 inet static\naddress 10.0.0.14\nnetmask 255.255.255.0\ngateway 10.0.0.1';
    await run('bare', `echo '${stanza}' > /etc/network/interfaces.d/eth0; echo nameserver 10.0.0.1 > /etc/resolv.conf`);

    expect(await run('bare', 'systemctl restart networking; apt-get install -y tree')).toContain('Setting up tree');
    expect(await run('bare', 'ifdown eth0; ip -br address')).not.toContain('10.0.0.14');
  });

  test('machines without addresses reach the mirror by DHCP', async () => {
    const world = await declaredWorld('bare', { distribution: 'debian', machines: [{ name: 'only' }] }, 1);

    expect((await Simulation.ofFork(world).command('only', 'apt-get install -y tree')).stdout).toContain('Setting up');
  });

  test('MariaDB starts without the address that it binds', async () => {
    const { run } = fork();
    await run('one', 'apt-get install -y mariadb-server');
    await run('one', 'sed -i s/127.0.0.1/10.0.0.200/ /etc/mysql/mariadb.conf.d/50-server.cnf');

    expect(await run('one', 'systemctl restart mariadb; ss -ltn')).toContain('10.0.0.200:3306');
  });

  test('a fenced node comes back with its address', async () => {
    expect(await fork().run('one', 'pcs stonith fence two && sleep 60 && crm_mon -1')).toContain('Online: [ one two ]');
  });

  test("ifupdown's addresses have the kernel's routes", async () => {
    const output = await fork().run('one', 'ip address; ip route');

    expect(output).toContain('10.0.0.11/24 brd 10.0.0.255 scope global eth0');
    expect(output).toContain('scope link src 10.0.0.11 \n');
  });

  test('a node that is listed by address keeps its name while Pacemaker runs', async () => {
    const { simulation, run } = fork();
    await run('fresh', 'apt-get install -y pacemaker; sed -i /node1/d /etc/corosync/corosync.conf');
    await run('fresh', 'systemctl restart corosync pacemaker; sleep 30; hostname renamed');

    expect(localMembership(simulation.world, 'fresh')?.members).toMatchObject([{ name: 'fresh.example.com' }]);
  });

  test('the packaged clusters of two machines are shown apart', async () => {
    const machines = [{ name: 'node1' }, { name: 'node2' }];
    const simulation = Simulation.ofFork(await declaredWorld('bare', { distribution: 'debian', machines }, 1));
    const shown = (name: string) => {
      const machine = simulation.world.machines[name] ?? expect.unreachable();
      return { ...rolesOf(simulation.world, machine), cluster: clusterViewOf(simulation.world, machine) };
    };

    await simulation.command('node2', 'apt-get install -y corosync; sleep 5');
    expect(shown('node1').site).toBeUndefined();

    await simulation.command('node1', 'apt-get install -y corosync; sleep 5');
    expect(shown('node2').cluster).toMatchObject({ members: ['node2'], site: shown('node2').site });
    expect(shown('node1').site).not.toBe(shown('node2').site);
  });

  test('the packaged clusters of two machines share neither members nor resources', async () => {
    const machines = [{ name: 'node1' }, { name: 'node2' }];
    const simulation = Simulation.ofFork(await declaredWorld('bare', { distribution: 'debian', machines }, 1));
    const setUp = `apt-get install -y pacemaker crmsh; sleep 40; crm configure property stonith-enabled=false
      crm configure primitive app ocf:pacemaker:Dummy; sleep 10; crm_mon -1`;
    for (const { name } of machines) expect((await simulation.command(name, setUp)).stdout).toMatch(/app.*Started/);

    expect((await simulation.command('node1', 'corosync-cpgtool')).stdout).toMatch(/crmd.*\n.*127\.0\.0\.1\)\n\w/);
    expect(explainPartitions(simulation.world)).toMatchObject([{ machines: ['node1'] }, { machines: ['node2'] }]);
    expect(sitesOf(simulation.world)).toHaveLength(2);
    expect(violationsOf(simulation.world)).toEqual([]);

    const observation = observe(simulation.world);
    const unfenced = reviewCluster(simulation.world).findings.filter(({ rule }) => rule === 'fencing-disabled');
    expect(observation.clusters).toHaveLength(2);
    expect(new Set(topologyOf(observation).nodes.map(({ cluster }) => cluster)).size).toBe(2);
    expect(unfenced.map(({ text }) => text.en.split(':')[0])).toEqual(['debian node1', 'debian node2']);
  });

  test('crm reaches the nodes of a prepared cluster', async () => {
    expect(await fork().run('two', 'crm cluster stop; systemctl is-active corosync')).toMatch(/^inactive$/m);
  });

  test('removing keeps a changed configuration, and policy-rc.d keeps the service stopped', async () => {
    const { run } = fork();
    await run('fresh', 'apt-get install -y apache2; a2dissite 000-default; apt-get remove -y apache2');
    await run(
      'fresh',
      'echo exit 101 > /usr/sbin/policy-rc.d; chmod +x /usr/sbin/policy-rc.d; apt-get install -y apache2',
    );

    expect(await run('fresh', 'which apache2; ls /etc/apache2/sites-enabled; systemctl is-active apache2')).toBe(
      '/usr/sbin/apache2\ninactive\n',
    );
  });

  test.each([
    'netplan apply',
    'zypper in crmsh',
    'apt-get install -y samba',
    'apt-key list',
    'touch a.deb; apt install ./a.deb',
    'apt install -y apache2; a2ensite default-ssl',
    'screen',
  ])('%s says that it is not simulated', async (command) =>
    expect(await fork().run('fresh', command)).toMatch(/is not simulated$/m),
  );
});

describe('advice on Debian', () => {
  test('cures a missing program without dnf or pcs', async () => {
    const { simulation, run } = fork();
    await run('one', 'pcs resource create nfs nfsserver --force; sleep 20');
    for (const node of ['one', 'two']) await run(node, 'apt-get purge -y pcs');

    const causes = await diagnose(simulation.world, { kind: 'resource', resource: 'nfs', node: 'one' });
    const { findings } = reviewCluster(simulation.world);

    expect(causes[0]?.fix?.text).toBe('apt-get install -y nfs-kernel-server && crm resource cleanup nfs');
    expect(findings.flatMap(({ commands = [] }) => commands)).toContainEqual({
      machine: 'two',
      text: 'apt-get install -y nfs-kernel-server',
    });
    expect(JSON.stringify([causes, findings])).not.toMatch(/dnf|firewall-cmd/);
  });

  test("warns of a cluster's address that the next boot won't set up", async () => {
    const { simulation, run } = fork();
    await run('two', "sed -i '/auto eth0/d' /etc/network/interfaces");
    const found = reviewCluster(simulation.world).findings.filter(({ kind }) => kind === 'address-not-permanent');

    expect(found).toMatchObject([{ machines: ['two'] }]);
    expect(found[0]?.commands ?? []).toEqual([]);
  });

  test('explains a filtered port without firewall-cmd', async () => {
    const { simulation, run } = fork();
    await run('two', 'iptables -A INPUT -p tcp --dport 22 -j REJECT');
    const causes = await diagnose(simulation.world, { kind: 'connection', from: 'one', host: 'two', port: 22 });

    expect(causes).toMatchObject([{ kind: 'packet-filter' }]);
    expect(JSON.stringify(causes)).not.toContain('firewall-cmd');
  });

  test("shows every rule's evidence with Debian's tools, and leaves CentOS's alone", () => {
    const commands = Object.values(EVIDENCE);

    expect(commands.map((text) => nativeCommand(site.machines.one, text)).join('\n')).not.toMatch(
      /dnf|rpm|firewall-cmd|nmcli|sysconfig/,
    );
    expect(commands.map((text) => nativeCommand(site.machines.host, text))).toEqual(commands);
  });
});
