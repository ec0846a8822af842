import { expect, test } from 'vitest';
import { clientText } from '../../src/pages/student/topology/client-text';
import { headlineOf } from '../../src/pages/student/topology/statements/details';
import { practiceRun } from './account-runs';

async function after(cluster: string, ...lines: string[]) {
  const run = await practiceRun(cluster);
  for (const line of lines) {
    const [, machine = 'node1', command = ''] = /^(?:(\w+)# )?(.*)/.exec(line) ?? [];
    await run.cause({ machine, command });
    await run.wait(30);
  }

  const view = run.view();
  const clients = view.clients.map((client) => clientText(client, view, 'en'));
  return { accounts: run.accounts(), clients, headline: headlineOf(view, 'en') };
}

const ONLY_ADDRESS =
  'pcs resource delete web; pcs resource create new IPaddr2 ip=192.168.90.202 --group web; pcs constraint location web prefers node1';
const CREATE = 'pcs resource create site apache --group web';

test.each([[[ONLY_ADDRESS, CREATE]], [['pcs resource update vip ip=192.168.90.201']]])(
  'a first start is no fault and no outage: %j',
  async (lines) => {
    expect(await after('pair', ...lines)).toMatchObject({ accounts: [], clients: [{ mark: 'check', note: '' }] });
  },
);

test.each([
  [['pcs resource move web']],
  [['pcs node standby node1']],
  [['pcs resource disable web', 'pcs resource enable web']],
  [['pcs resource disable website', 'pcs resource enable website']],
  [['pcs cluster stop node1']],
])('what the administrator asks for is a planned stop: %j', async (lines) => {
  const { accounts, clients } = await after('pair', ...lines);
  expect([accounts, clients[0]?.note]).toEqual([[], expect.stringMatching(/^The planned stop/)]);
});

test('a new server that fails later has an outage', async () => {
  const { accounts, clients } = await after('pair', ONLY_ADDRESS, CREATE, 'killall -9 httpd');

  expect(accounts).toMatchObject([{ fault: { facts: { line: 'killall -9 httpd' } }, outcome: 'recovered' }]);
  expect(clients[0]?.note).toMatch(/^The last outage/);
});

test('the headline warns of a DRBD split brain until it is repaired, and the account keeps it', async () => {
  const split = [
    'node2# drbdadm disconnect r0; drbdadm primary --force r0; mount /dev/drbd0 /mnt; touch /mnt/a; umount /mnt; drbdadm secondary r0',
    'touch /var/www/html/b; sync',
  ];
  expect((await after('drbd', ...split)).headline.title).toBe('Split brain');

  const repaired = await after('drbd', ...split, 'node2# drbdadm connect --discard-my-data r0', 'drbdadm connect r0');
  expect(repaired.accounts.at(-1)?.outcome).toBe('harmed');
  expect(repaired.headline).toMatchObject({ tone: 'plain', title: expect.stringContaining('The service answers') });
});
