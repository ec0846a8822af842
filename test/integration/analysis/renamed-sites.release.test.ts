/** A cluster gets the same verdicts and causes whatever its machines, subnets, cards and disks are called. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { attribute } from '../../../src/analysis/causes/attribution';
import { baselineOf } from '../../../src/analysis/stress/baseline';
import { runScenario } from '../../../src/analysis/stress/run';
import { scenariosOf } from '../../../src/analysis/stress/scenarios';
import { preparedSite } from '../../../src/authoring/prepared-site';
import { readSite } from '../../../src/lab/format/site/read-site';

const SEED = 1;
const RUNS = 2;

const COURSE = {
  nodes: ['node1', 'node2'],
  hypervisor: 'host',
  domain: 'example.com',
  guestPrefix: '',
  networks: ['internal', 'storage'],
  subnets: ['192.168.90', '192.168.100'],
  prefix: 24,
  cards: ['eth0', 'eth1'],
  disk: 'sdb',
};
type Names = typeof COURSE;

const twoOf = (...values: string[]) => fc.shuffledSubarray(values, { minLength: 2, maxLength: 2 });

const anyNames: fc.Arbitrary<Names> = fc.record({
  // Pacemaker breaks ties by the nodes' names, so their order has to stay.
  nodes: twoOf('ash', 'db-a', 'db-b', 'pcmk-1', 'srv01', 'srv012', 'z1').map((names) => names.toSorted()),
  hypervisor: fc.constantFrom('kvm01', 'a-hv'),
  domain: fc.constantFrom('', 'corp.test', 'lab.school.ac.kr'),
  guestPrefix: fc.constantFrom('', 'RHEL9_'),
  networks: twoOf('lan', 'backbone', 'vlan-7'),
  subnets: fc.oneof(twoOf('10.20.0', '172.31.0', '192.168.0'), twoOf('10.0.0', '100.64.0')),
  prefix: fc.integer({ min: 16, max: 26 }),
  cards: twoOf('ens192', 'enp0s8', 'eno1', 'em2'),
  disk: fc.constantFrom('vdb', 'sda', 'sdf', 'nvme0n2'),
});

async function clusterOf(names: Names, slip: string) {
  const { nodes, hypervisor, domain, guestPrefix, networks, subnets, prefix, cards, disk } = names;
  const description = {
    domain,
    prepared: 'cluster',
    hypervisor: { name: hypervisor },
    networks: networks.map((name, at) => ({ name, subnet: `${subnets[at]}.0/${prefix}` })),
    machines: nodes.map((name) => ({
      name,
      libvirtName: guestPrefix + name,
      cards: cards.map((card) => ({ name: card })),
    })),
    disks: [{ name: disk }],
  };

  const everywhere = ['dnf -y install httpd', 'firewall-cmd --permanent --add-service=http; firewall-cmd --reload'];
  const once = [
    `mkfs.xfs /dev/${disk}; mount /dev/${disk} /var/www/html`,
    'echo hello > /var/www/html/index.html; restorecon -R /var/www; umount /var/www/html',
    `pcs resource create fs Filesystem device=/dev/${disk} directory=/var/www/html fstype=xfs --group web`,
    `pcs resource create vip IPaddr2 ip=${subnets[1]}.50 cidr_netmask=${prefix} nic=${cards[1]} --group web`,
    'pcs resource create site systemd:httpd --group web --wait',
  ];
  const lines = [
    ...nodes.flatMap((node) => everywhere.map((command) => `${node}# ${command}`)),
    ...once.map((command) => `${nodes[0]}# ${command}`),
    `${nodes[1]}# ${slip}`,
  ];
  const { world, unsupplied } = await preparedSite(
    { topology: readSite(JSON.stringify(description), 'site.yaml'), before: lines.join('\n') },
    1,
  );
  expect([...unsupplied]).toEqual([]);
  return world;
}

/** A line for each scenario, with the course's names put back. */
async function outcomeOf(names: Names, slip: string): Promise<string[]> {
  const baseline = await baselineOf(await clusterOf(names, slip));
  const lines: string[] = [];
  for (const scenario of scenariosOf(baseline)) {
    const result = await runScenario(baseline, scenario);
    const attributed = result.verdict === 'failed' ? await attribute(baseline, result) : [];
    const causes = [...result.findings.flatMap((finding) => finding.causes), ...attributed.flat()];

    const symptoms = [...result.findings, ...result.singlePoints].map(({ kind }) => kind);
    const named = causes.map(
      ({ kind, machine = '', machines, proof }) => `${kind}@${machines ?? machine}${proof ? ' (proved)' : ''}`,
    );
    lines.push(`${result.id} ${result.verdict} | fenced ${result.fenced} | ${symptoms} | ${named}`);
  }

  const wordsOf = ({ nodes, hypervisor, networks, cards, disk }: Names) => [
    ...nodes,
    hypervisor,
    ...networks,
    ...cards,
    disk,
  ];
  const own = wordsOf(names);
  const pattern = new RegExp(`\\b(${own.join('|')})\\b`, 'g');
  return lines.map((line) => line.replace(pattern, (word) => wordsOf(COURSE)[own.indexOf(word)] ?? word)).sort();
}

const SLIPS: [name: string, slip: (names: Names) => string, found: RegExp][] = [
  ['no slip', () => 'true', /power.* passed \| fenced node1/],
  [
    'a closed port',
    () => 'firewall-cmd --permanent --remove-service=http; firewall-cmd --reload',
    /unreachable.*port-closed@node2 \(proved\)/,
  ],
  [
    'a wrong plug',
    ({ nodes: [node] }) => `pcs stonith update fence-${node} pcmk_host_map=${node}:gone`,
    /unknown-plug@node1 \(proved\)/,
  ],
  [
    'a card that stays down at boot',
    ({ cards }) => `nmcli connection modify ${cards[1]} autoconnect no`,
    /address-not-permanent@node2 \(proved\)/,
  ],
];

test.each(SLIPS)('with %s', { timeout: 900_000 }, async (name, slip, found) => {
  const expected = await outcomeOf(COURSE, slip(COURSE));
  expect(expected.join('\n')).toMatch(found);

  const isSame = fc.property(anyNames, async (names) => {
    expect(await outcomeOf(names, slip(names))).toEqual(expected);
  });
  await fc.assert(isSame, { seed: SEED + name.length, numRuns: RUNS, endOnFailure: true });
});
