import { describe, expect, test } from 'vitest';
import facts from '../../../src/agents/facts/fence-agents.json';
import { readJsonLines } from '../../../src/conformance/recording';
import { namesIn } from '../../../src/kernel/support';
import { Cluster } from '../../../src/library/cluster';
import reference from '../../../src/simulation/support/reference.json';
import { SCENARIOS } from './scenarios';
import { equippedSite, siteWithBystander, succeed } from './site';

const site = await equippedSite();

const BMC = '-a 10.0.0.42 -l admin -p centos -P';
const PDU = '-a 10.0.0.21 -l apc -p apc -n 2';
const VCENTER = '-a 10.0.0.30 -l fence -p secret --ssl-insecure -n z2';

const POWER_AGENTS: Readonly<Record<string, string>> = {
  ...Object.fromEntries(namesIn('idrac ilo3 ilo4 ilo5 imm ipmilan ipmilanplus').map((name) => [`fence_${name}`, BMC])),
  fence_apc: PDU,
  fence_apc_snmp: PDU,
  fence_tripplite_snmp: PDU,
  fence_vbox: '-a 10.0.0.5 -l kim -p secret -n z2',
  fence_virsh: '-a 10.0.0.5 -l root -p secret -n z2',
  fence_vmware_rest: VCENTER,
  fence_vmware_soap: VCENTER,
};

const listed = (state: string) =>
  Object.entries(reference).flatMap(([key, names]) =>
    key.startsWith('agent|') && key.endsWith(`|${state}`) ? (String(names).match(/fence_\w+/g) ?? []) : [],
  );

describe('every fence agent', () => {
  const working = [...Object.keys(POWER_AGENTS), ...Object.keys(SCENARIOS)];
  const real = new Set([...Object.keys(facts.agents), ...listed('not-simulated')]);
  const others = [...real].filter((name) => name.startsWith('fence_') && !working.includes(name));

  test('has its state in the support reference', () => {
    expect(listed('works').sort()).toEqual(working.toSorted());
    expect(listed('not-simulated').sort()).toEqual(others.toSorted());
  });

  test.each(Object.entries(POWER_AGENTS))('%s switches a machine off and on', async (agent, options) => {
    const cluster = await site.fork();
    const power = async () => (await cluster.status()).machines.z2?.power;

    expect(await succeed(cluster, 'z1', `${agent} ${options} -o off`)).toBe('Success: Powered OFF\n');
    expect(await power()).toBe('off');

    await succeed(cluster, 'z1', `${agent} ${options} -o on`);
    expect(await power()).toMatch(/booting|running/);
  });

  test.each(Object.entries(SCENARIOS))('%s does its part in fencing a node', (_, play) => play());

  test.each(others)('%s says that it is not simulated', async (agent) => {
    const typed = await (await site.fork()).run('z1', `${agent} ${PDU} -o off`);
    expect(typed.stderr).toContain('not simulated');
    expect(typed.exitCode).not.toBe(0);

    const created = await (await site.fork()).run('z1', `pcs -f cib stonith create fence ${agent} ip=10.0.0.21`);
    expect(created.stderr).toContain('not simulated');
  });
});

async function expectRecording(name: string, cluster: Cluster, machine: string): Promise<void> {
  type Step = Record<'cmd' | 'stdout' | 'stderr', string> & { rc: number };
  const untimed = (text: string) => text.replace(/^20[\d-]+ [\d:,]+ /gm, '');
  // The mocks' host had no firewall.
  await cluster.run('host', 'systemctl stop firewalld');

  for (const step of readJsonLines(`test/recordings/fence-devices/${name}.jsonl`) as Step[]) {
    const { stdout, stderr, exitCode } = await cluster.run(machine, step.cmd);
    expect.soft([exitCode, stdout, untimed(stderr)], step.cmd).toEqual([step.rc, step.stdout, untimed(step.stderr)]);
  }
}

test('the agents answer as the real ones did to mock devices', async () => {
  await expectRecording('agents', await site.fork(), 'z1');
});

test('given several plugs, the agents switch those that the real ones did', async () => {
  await expectRecording('several-plugs', await siteWithBystander(), 'z3');
});

test('on a site without its device, an agent names the field that adds one', async () => {
  const cluster = await Cluster.create({ site: 'prepared: network\nmachines: [{name: z1, address: 10.0.0.11}]' });
  await succeed(
    cluster,
    'z1',
    'dnf -qy --enablerepo=highavailability install fence-agents-{apc-snmp,vbox,vmware-rest}',
  );

  const fields = { fence_apc_snmp: 'pdus', fence_vbox: 'virtualbox', fence_vmware_rest: 'vcenter' };
  for (const [agent, field] of Object.entries(fields))
    expect((await cluster.run('z1', `${agent} ${POWER_AGENTS[agent]}`)).stderr).toContain(`with the field ${field}`);
});

test.each([
  [`fence_apc ${PDU} --ssh -o status`, 'SSH to a PDU is not simulated'],
  [`fence_vbox ${POWER_AGENTS.fence_vbox} --host-os windows -o status`, 'try: host_os=linux'],
  ['curl -sS https://10.0.0.30/rest/vcenter/vm', 'SSL certificate problem'],
  ['curl -sk https://10.0.0.30/rest/vcenter/vm', 'not simulated'],
  [
    'dnf -qy remove fence-agents-vbox; dnf -y --enablerepo=highavailability install fence-agents-vbox',
    "real CentOS doesn't ship",
  ],
  ['dnf -y install https://www.elrepo.org/elrepo-release-10.el10.elrepo.noarch.rpm', 'try: dnf install elrepo-release'],
  ['rpm -U https://example.com/unknown-1.0.rpm', 'try: dnf install NAME'],
])('%s says "%s"', async (command, words) => {
  const { stdout, stderr } = await (await site.fork()).run('z1', command);
  expect(stdout + stderr).toContain(words);
});
