// The expectations come from docs/reference/weaknesses.md.
import { expect, test } from 'vitest';
import { startWorld } from '../../worlds/worlds';
import { typed } from '../testing';
import { missingSafeguards } from './safeguards';

const CONFIG = '/etc/drbd.d/global_common.conf';
const protocol = (letter: string) =>
  `sed -i 's/protocol C;//' /etc/drbd.d/*.res; echo 'common { net { protocol ${letter}; } }' > ${CONFIG}`;

test.each([
  ['the firewall is stopped', 'systemctl stop firewalld', ['firewall-off']],
  ['protocol C is saved', protocol('C'), []],
  ['protocol A is saved', protocol('A'), ['asynchronous-replication']],
  ['protocol B is saved', protocol('B'), ['asynchronous-replication']],
  [
    'protocol B is only in use',
    `${protocol('B')}; drbdadm down all; drbdadm up all; ${protocol('C')}`,
    ['asynchronous-replication'],
  ],
])('what a node lacks if %s', async (_, command, expected) => {
  const missing = await missingSafeguards(await typed(await startWorld('after-mirror', 1), command, 'node2'));
  expect(missing.filter(({ machines }) => machines?.includes('node2')).map(({ id }) => id)).toEqual(expected);
});
