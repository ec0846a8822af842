import { describe, expect, it } from 'vitest';
import { planSite } from '../../lab/format/site/plan';
import { readGuide } from './guide';

const block = (...lines: string[]) => ['', '```', ...lines, '```', ''].join('\n');

async function addressesIn(text: string): Promise<string> {
  const { machines } = planSite((await readGuide(text)).topology);
  return machines.map(({ name, cards }) => `${name}=${cards.map(({ address }) => address).join('+')}`).join(' ');
}

const stepsIn = async (text: string) =>
  (await readGuide(text)).steps.map(({ machines, command }) => `${machines.join()}# ${command}`);

describe('the machines', () => {
  it.each([
    'oak (10.1.0.5) and elm (10.1.0.6) serve the virtual IP 10.1.0.9.',
    'oak(10.1.0.5)와 elm(10.1.0.6) 두 노드입니다. 게이트웨이는 10.1.0.1입니다.',
    'The nodes are oak and elm (10.1.0.5-6).',
    '---\nquorate:\n  nodes: [oak, elm]\n---\nThe nodes oak and elm have 10.1.0.5 and .6.',
    'oak is 10.1.0.5, elm is 10.1.0.6.',
    'We use oak at 10.1.0.5 and\nelm at 10.1.0.6.',
    '노드: oak 10.1.0.5, elm 10.1.0.6',
    '| host | address |\n|---|---|\n| `oak` | 10.1.0.5 |\n| `elm` | 10.1.0.6 |\n| gateway | 10.1.0.1 |',
    '| first node | oak | 10.1.0.5 |\n| second node | elm | 10.1.0.6 |',
    '| 10.1.0.5 | oak |\n| 10.1.0.6 | elm |',
    '| | oak | elm |\n|---|---|---|\n| address | 10.1.0.5 | 10.1.0.6 |',
    '- Node1: oak.lan, 10.1.0.5\n- Node2: elm.lan, 10.1.0.6',
    'Hostname: oak.lan\nIP address: 10.1.0.5\n\nHostname: elm.lan\nIP address: 10.1.0.6',
    block("oak# echo -e '10.1.0.5 oak\\n10.1.0.6 elm' >> /etc/hosts"),
  ])('are found in %j', async (text) => {
    expect(await addressesIn(text + block('oak# pcs status'))).toBe('oak=10.1.0.5 elm=10.1.0.6');
  });

  it('of a hosts file have their second cards, while other names are no machines', async () => {
    const lines = [
      '127.0.0.1 localhost',
      '10.0.0.1 a1.lan a1',
      '10.0.0.2 a2.lan a2',
      '10.0.0.9 shop-vip',
      '10.9.0.1 a1-hb',
      '10.9.0.2 a2-hb',
    ];
    expect(await addressesIn(`\ufeff${lines.join('\r\n')}`)).toBe('a1=10.0.0.1+10.9.0.1 a2=10.0.0.2+10.9.0.2');
  });

  it('do not include one that is only a typo', async () => {
    const text = `a1 (10.0.0.1), a2 (10.0.0.2)${block('a1# pcs node standby a3')}`;
    expect(await addressesIn(text)).toBe('a1=10.0.0.1 a2=10.0.0.2');
  });

  it('have the hardware that the commands use', async () => {
    const { topology } = await readGuide(
      block(
        'a1# pcs stonith create f fence_ipmilan ipaddr=10.7.0.2 login=ops passwd=x pcmk_host_list=a2',
        'a1# pcs resource create ip IPaddr2 ip=172.20.5.5 cidr_netmask=16 nic=ens3',
        'a1# mkfs.xfs /dev/vdc',
      ),
    );
    expect(topology.disks).toEqual([{ name: 'vdc', machines: ['a1', 'a2'] }]);
    expect(topology.machines[1]).toEqual({
      name: 'a2',
      cards: [{ name: 'ens3', address: '172.20.0.12/16' }],
      bmc: { address: '10.7.0.2', username: 'ops', password: 'x', lan: true },
    });
  });

  it('are refused if there are none', async () => {
    await expect(readGuide('Only words.')).rejects.toThrow('neither machines nor commands');
  });
});

describe('the steps', () => {
  it('are found in a page without markup, where a node is prepared like all others', async () => {
    const page = [
      'pcs is the tool that we use.',
      'dnf install pcs',
      'apt install pcs',
      'The syntax is:',
      'pcs cluster setup <name> <nodes>',
      'pcs cluster setup c a1 a2',
      'Now look on the second node:',
      'pcs status',
    ];
    expect(await stepsIn(page.join('\n'))).toEqual([
      'a1,a2# dnf install pcs',
      'a1# pcs cluster setup c a1 a2',
      'a2# pcs status',
    ]);
  });
});

it('supplies a package only where the text does not install it', async () => {
  const { before } = await readGuide(block('a1# dnf install httpd', 'a2# pcs resource create web apache'));
  expect(before.match(/.*install httpd/g)).toEqual(['a2# dnf -y install httpd']);
});

it('invents neither resources nor storage', async () => {
  const { before } = await readGuide(
    `The group vg1 and the resource shop exist.${block('a1# lvcreate -L 1G -n b vg1', 'a1# pcs resource move shop')}`,
  );
  expect(before).toContain('pcs cluster setup');
  expect(before).not.toMatch(/vgcreate|resource create/);
});

it('supplies a package that is used before another one pulls it in', async () => {
  const { before } = await readGuide(block('a1# pvcreate /dev/vdb', 'a1# dnf install pcs pacemaker fence-agents-all'));
  expect(before).toContain('install lvm2');
});

it.each([
  '{% highlight bash %}\npcs node standby a1\n{% endhighlight %}',
  '1. ```bash\n   pcs node standby a1\n   ```',
  '**[root@a1 ~]# pcs node standby a1**',
  '\\[root@a1 \\~\\]# pcs node standby a1',
  '\\# pcs node standby a1',
  '> pcs node standby a1',
  '<code>pcs node standby a1</code>',
  block('pcs node standby a1', '# or', 'pcs cluster stop a1'),
  `Syntax:${block('pcs node standby name')}Here:${block('pcs node standby a1')}`,
  `${block('pcs node standby a1')}Output:\n~~~bash\nnode stopped\n~~~`,
  `${block('pcs node standby a1')}## Troubleshooting${block('pcs cluster destroy')}`,
])('finds the one step in %j', async (text) => {
  const steps = await stepsIn(`${block('pcs cluster setup c a1 a2')}\n${text}`);
  expect(steps.slice(1)).toEqual(['a1# pcs node standby a1']);
});

it.each([
  ['sync <-- flush', 'sync # <-- flush'],
  ['echo "a -> b"', 'echo "a -> b"'],
  ['pcs resource create a Dummy\n  --group g', 'pcs resource create a Dummy \\\n  --group g'],
])('reads %j as %j', async (written, command) => {
  expect(await stepsIn(block(`a1# ${written}`))).toEqual([`a1# ${command}`]);
});

it.each([
  [block('mysql -u root', 'CREATE DATABASE a;', 'exit'), 'CREATE DATABASE a;|exit'],
  [`${block('mysql -u root')}~~~sql\nCREATE DATABASE a;\n~~~`, 'CREATE DATABASE a;'],
  [block('# parted /dev/sdb', '(parted) mklabel gpt', '(parted) quit'), 'mklabel gpt|quit'],
])('the dialogue of %j gets %j', async (text, lines) => {
  const { steps } = await readGuide(text + block('pvcreate /dev/sdb1'));
  expect(steps.map(({ input }) => input.join('|'))).toEqual([lines, '']);
});
