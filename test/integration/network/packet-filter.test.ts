import { describe, expect, test } from 'vitest';
import { blocksOf } from '../../../src/network/blocks';
import { networkLab } from '../network-lab';

const MEMBERS = "sleep 25; corosync-quorumtool | awk '/^Nodes:/ { print $2 }'";
const ETH0_ADDRESS = "ip -4 -o address show eth0 | awk '{ print $4 }' | cut -d / -f 1";
const SSH = "timeout 3 bash -c '</dev/tcp/node2/22'; echo rc $?";

describe('a split brain', () => {
  test.each([
    ['iptables -A INPUT -p udp --dport 5405 -j DROP; iptables -A OUTPUT -p udp --dport 5405 -j DROP', 'iptables -F'],
    ['iptables -I INPUT -s node1 -j REJECT', 'iptables -D INPUT -s 192.168.90.110 -j REJECT'],
    ['iptables -A OUTPUT -o eth1 -p udp -m multiport --sports 5404,5405 -j DROP', 'iptables -D OUTPUT 1'],
    ['iptables -P INPUT DROP; iptables -A INPUT -i lo -j ACCEPT', 'iptables -P INPUT ACCEPT'],
    ['firewall-cmd --direct --add-rule ipv4 filter OUTPUT 2 -p udp --dport=5405 -j DROP', 'firewall-cmd --reload'],
    [
      "nft add table inet t; nft 'add chain inet t c { type filter hook input priority 0; }'; nft add rule inet t c udp dport 5404-5405 drop",
      'nft delete table inet t',
    ],
  ])('follows %s, and heals', async (cut, heal) => {
    const { simulation, run } = await networkLab('cluster');
    expect(await run('node2', cut)).toMatch(/^(success\n)?$/);
    expect(await run('node1', MEMBERS)).toBe('1\n');
    expect(blocksOf(simulation.world)).toContainEqual(
      expect.objectContaining({
        network: 'internal',
        from: 'node1',
        to: 'node2',
        by: 'node2',
        services: expect.arrayContaining(['corosync']),
      }),
    );
    await run('node2', heal);
    expect(await run('node1', MEMBERS)).toBe('2\n');
    expect(blocksOf(simulation.world)).toEqual([]);
  });

  test('is shown on the port of a second link, even after corosync has stopped there', async () => {
    const { simulation, run } = await networkLab('cluster');
    const addresses = [await run('node1', ETH0_ADDRESS), await run('node2', ETH0_ADDRESS)].map((each) => each.trim());
    await run('node1', `pcs cluster link add node1.example.com=${addresses[0]} node2.example.com=${addresses[1]}`);
    await run('node2', 'iptables -A INPUT -p udp --dport 5406 -j DROP; pcs cluster stop --force');

    expect(blocksOf(simulation.world)).toContainEqual({
      network: 'default',
      from: 'node1',
      to: 'node2',
      by: 'node2',
      services: ['corosync'],
    });
  });

  test("doesn't follow a rule behind one that accepts established traffic", async () => {
    const { run } = await networkLab('cluster');
    await run('node2', 'iptables -A INPUT -m state --state ESTABLISHED -j ACCEPT; iptables -A INPUT -j DROP');
    expect(await run('node1', `${MEMBERS}; ${SSH}`)).toBe('2\nrc 124\n');
  });
});

describe('a connection', () => {
  test.each([
    ['iptables -A INPUT -p tcp --dport ssh -j DROP', 'rc 124'],
    ['iptables -A INPUT -p tcp --dport 22 -j REJECT', 'Connection refused'],
    ['iptables -A INPUT -j REJECT --reject-with icmp-host-prohibited', 'No route to host'],
    ['iptables -A OUTPUT -p tcp --sport 22 -j DROP', 'rc 124'],
    ['iptables -A INPUT -i eth0 -j DROP', 'rc 0'],
    ['iptables -A INPUT ! -s node1 -j DROP', 'rc 0'],
    ['iptables -N x; iptables -A x -s node1 -j RETURN; iptables -A x -j DROP; iptables -A INPUT -j x', 'rc 0'],
    ['iptables -A INPUT -j ACCEPT; firewall-cmd --remove-service=ssh', 'No route to host'],
    ['firewall-cmd --remove-service=ssh; nft flush ruleset', 'rc 0'],
    ['firewall-cmd --permanent --direct --add-rule ipv4 filter INPUT 0 -j DROP; firewall-cmd --reload', 'rc 124'],
    [
      'dnf -yq install iptables-services; iptables -A INPUT -j DROP; service iptables save; systemctl start iptables',
      'rc 124',
    ],
  ])('after %s: %s', async (rules, result) => {
    const { run } = await networkLab('ready');
    await run('node2', rules);
    expect(await run('node1', SSH)).toContain(result);
  });
});

test.each(['iptables -A INPUT -p icmp --icmp-type echo-request -j DROP', 'sysctl -w net.ipv4.icmp_echo_ignore_all=1'])(
  '%s silences ping in one direction',
  async (command) => {
    const { run } = await networkLab('ready');
    await run('node2', command);
    expect(await run('node1', 'ping -c1 -W1 node2')).toContain(' 0 received');
    expect(await run('node2', 'ping -c1 -W1 node1')).toContain(' 1 received');
  },
);

test('rules are listed as iptables and nft list them, and survive saving and restoring', async () => {
  const { run } = await networkLab('ready');
  await run(
    'node1',
    `iptables -A INPUT -p udp --dport 5405 -j DROP
     iptables -A INPUT -s 10.0.1.7/24 ! -i eth1 -p tcp -m multiport --dports 1,20:22 -m comment --comment "a b" -j REJECT
     iptables-save > rules; iptables -F; iptables-restore < rules`,
  );
  expect(await run('node1', 'iptables -S INPUT; iptables -nL INPUT --line-numbers')).toBe(`-P INPUT ACCEPT
-A INPUT -p udp -m udp --dport 5405 -j DROP
-A INPUT -s 10.0.1.0/24 ! -i eth1 -p tcp -m multiport --dports 1,20:22 -m comment --comment "a b" -j REJECT --reject-with icmp-port-unreachable
Chain INPUT (policy ACCEPT)
num  target     prot opt source               destination${' '.repeat(9)}
1    DROP       udp  --  0.0.0.0/0            0.0.0.0/0            udp dpt:5405
2    REJECT     tcp  --  10.0.1.0/24          0.0.0.0/0            multiport dports 1,20:22 /* a b */ reject-with icmp-port-unreachable
`);
  const listed = await run('node1', 'nft list table ip filter 2>/dev/null | tee rules');
  expect(listed).toContain('\t\tudp dport 5405 counter packets 0 bytes 0 drop\n');
  expect(await run('node1', 'nft flush ruleset; nft -f rules; nft list ruleset 2>/dev/null')).toBe(listed);
});

test.each([
  ['iptables -A INPUT --dport 1', 'unknown option "--dport"', 2],
  ['iptables -A INPUT -j X', "Chain 'X' does not exist", 2],
  ['iptables -D INPUT -j DROP', 'Bad rule (does a matching rule exist in that chain?).', 1],
  ['iptables -t nat -L', 'the table nat is not simulated', 2],
  ["printf '*filter\\n-A INPUT -j DROP\\n' | iptables-restore", 'COMMIT expected at line 3', 1],
  [
    "nft 'add table t; add rule t c drop'",
    'No such file or directory\nadd table t; add rule t c drop\n                        ^\n',
    1,
  ],
  ["nft 'add table t; add chain t c; add rule t c jump c'", 'Too many links', 1],
  ['firewall-cmd --direct --add-rule ipv4 filter INPUT 0 -j X', 'COMMAND_FAILED', 13],
])('%s is refused and changes nothing', async (command, message, status) => {
  const { simulation, run } = await networkLab('ready');
  const output = await run('node1', `${command}; echo rc $?`);
  expect(output).toContain(message);
  expect(output).toContain(`rc ${status}\n`);
  expect(simulation.world.machines.node1?.network.tables).toBeUndefined();
});
