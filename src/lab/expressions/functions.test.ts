import { beforeAll, expect, test } from 'vitest';
import { worldFacts } from '../../analysis/facts/world-facts';
import { Sandbox } from '../../simulation/scripts/sandbox';
import type { World } from '../../world/world';
import { startWorld } from '../worlds/worlds';
import { compilePredicate } from './predicate';

let world: World;

beforeAll(async () => {
  const sandbox = new Sandbox(await startWorld('after-practice-pair', 1));
  await sandbox.type({ machine: 'node2', command: 'echo 192.168.122.1 kvm >> /etc/hosts' });
  const { status, stderr } = await sandbox.type({
    machine: 'node1',
    command: `set -e; echo 192.168.122.1 kvm only-here >> /etc/hosts
    pcs stonith create named fence_virsh ipaddr=kvm username=root password=centos --force
    for id in a b c d; do pcs resource create $id ocf:pacemaker:Dummy; done
    pcs resource group add ab a b; pcs resource meta ab failure-timeout=2min
    pcs constraint colocation add c with ab; pcs constraint colocation add d with a -INFINITY
    pcs constraint location ab prefers node1=30; pcs constraint location b rule score=12 '#uname' eq node1
    pcs stonith level add 3 'regexp%e1$' named
    mkdir -p /etc/selinux/targeted/contexts/files
    echo '/site /var/www' > /etc/selinux/targeted/contexts/files/file_contexts.subs
    printf '<Location /s>\\nSetHandler server-status\\n</Location>\\n' > /srv/status.conf
    printf 'DocumentRoot /old\\nDocumentRoot /site\\n' > /srv/plain.conf
    printf 'Include /srv/plain.conf\\nInclude /srv/status.conf\\n' > /srv/both.conf
    pcs constraint ticket add gold ab`,
  });
  expect(status, stderr).toBe(0);
  world = sandbox.world;
});

test.each([
  "machines.node1.units.pcsd.active && has(machines.node1.firewall) && !('none' in machines.node1)",
  'machines.node1 != machines.node2 && machines.node1.all(key, machines.node1[key] != null)',
  "machines.node1.running && !machines.node1.units['nfs-server'].active",
  "same('2min', '120s') && same('PT2M', '120') && !same('2min', '2s')",
  "same('yes', 'TRUE') && same('0', 'off') && !same('yes', 'off') && !same('', 'false')",
  "same('+INFINITY', '1000000') && !same('INFINITY', '-INFINITY') && score('+50') == 50",
  'now - 1 < now - 0.5 && 2 - 0.5 == 1.5 && 0.5 + 1 == 1.5 && 3 * 0.5 == 1.5 && 4.5 / 3 == 1.5 && 3 / 2 == 1',
  "sum([1, score('5'), -2]) == 4 && sum([]) == 0",
  "same('/srv//a/', '/srv/a') && same('/dev/mapper/my--vg-lv', '/dev/my-vg/lv') && !same('/srv', '/SRV')",
  "same('10.0.0.0/255.255.255.0', '10.0.0.0/24') && !same('10.0.0.0/16', '10.0.0.0/24')",
  "same('a:1;b:5s', 'b:5;a:1') && !same('a:1;b:2', 'a:2;b:1') && !same('a b', 'a') && includes('a b', 'a')",
  "inside('/srv/a', '/srv/') && inside('/srv', '/srv') && !inside('/srv-a', '/srv') && !inside('/srv/../a', '/srv')",
  "inGroup('node1', 'hacluster', 'haclient') && !inGroup('node1', 'root', 'haclient') && !inGroup('node1', 'x', 'y')",
  "groups('node1', 'hacluster') == ['haclient'] && groups('node1', 'x') == []",
  "defaultLabel('node1', '/site/html') == 'httpd_sys_content_t' && defaultLabel('node2', '/site/html') == 'default_t'",
  "httpd('node1', '/srv/both.conf').hasStatusPage && !httpd('node1', '/srv/plain.conf').hasStatusPage",
  "httpd('node1', '/srv/both.conf').documentRoots == ['/site'] && httpd('node1', '/none').documentRoots == []",
  "fenceLevels('node1') == [['named']] && fenceLevels('node2') == [] && fenceLevels('none') == []",
  "files('node1', '/etc').contains('only-here') && files('node1', '/none') == ''",
  "same('kvm', '192.168.122.1') && !same('only-here', '192.168.122.1')",
  "size(resources('named ip~192.168.122.1')) == 1 && size(resources('named ip~192.168.122.2')) == 0",
  "size(resources('named ipaddr=192.168.122.1')) == 0",
  "option('stonith-timeout') == '60s' && parameter('named', 'pcmk_reboot_action') == 'reboot'",
  "meta('b', 'failure-timeout') == '2min' && meta('c', 'failure-timeout') == '0' && meta('none', 'priority') == ''",
  "follows('c', 'a') && follows('b', 'a') && !follows('a', 'c') && !follows('none', 'a')",
  "apart('c', 'd') && apart('d', 'ab') && !apart('d', 'web')",
  "preference('node1', 'b') == 42 && preference('node1', 'a') == 30 && preference('node2', 'a') == 0",
  "lossPolicy('node1', 'b', 'gold') == 'stop' && lossPolicy('node1', 'd', 'gold') == ''",
])('%s', (condition) => {
  expect(compilePredicate(condition)(worldFacts(world), world)).toBe(true);
});
