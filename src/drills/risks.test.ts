import { expect, test } from 'vitest';
import { risksOf } from './risks';

const typed = (...commands: string[]) => commands.map((command) => ({ machine: 'node1', command }));

test.each([
  ['date; sudo pcs quorum expected-votes 1', /Forcing quorum/],
  ['pcs stonith confirm node2 --force', /promises/],
  ['ssh node2 "wipefs -a /dev/sdb"', /erases/],
  ['drbdadm primary --force r0', /cost the changes/],
  ['systemctl start httpd', /behind the cluster's back/],
  ['ip addr add 10.0.0.1/24 dev eth2', /behind the cluster's back/],
  ['iptables -F', /other protection/],
])('%s is risky', (command, why) => {
  expect(risksOf(typed(command), [])[0]?.why.en).toMatch(why);
});

test('looking is not', () => {
  const looks = ['pcs quorum status', 'grep reboot /var/log/messages', 'lvremove --help'];
  expect(risksOf(typed(...looks), [])).toEqual([]);
});

test('a cleanup is risky only before the first look at the status', () => {
  expect(risksOf(typed('pcs resource cleanup', 'pcs status'), [])).toHaveLength(1);
  expect(risksOf(typed('pcs status', 'pcs resource cleanup'), [])).toEqual([]);
});

test('a risk that the cure takes too is marked, and a repeated one is listed once', () => {
  const risks = risksOf(
    typed('pcs cluster stop --all', 'reboot', 'reboot'),
    typed('pcs cluster stop --all; pcs cluster start --all'),
  );
  expect(risks.map(({ isNeeded }) => isNeeded)).toEqual([true, false]);
});
