// The judge takes samples of its own.
import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/format/model';
import { grade } from '../../../src/lab/grading/goals';
import { lostFiles } from '../../../src/lab/grading/kept/files';
import { settle } from '../../../src/lab/grading/settle';
import { tinyLab, typed } from '../../../src/lab/grading/testing';
import { runTrial } from '../../../src/lab/grading/trial';
import { changedData, narrowlyMetGoals } from '../../../src/lab/grading/weaknesses/goal-samples';
import { rememberStart } from '../../../src/lab/worlds/starts';
import { startWorld } from '../../../src/lab/worlds/worlds';
import type { World } from '../../../src/world/world';

const SLOW = 120_000;
const PAGE = { checks: [{ servedAt: { address: 'http://192.168.90.200/', from: 'host' } }] };
const REJECT_NODE4 = `firewall-cmd --permanent --add-rich-rule='rule family=ipv4 source address=192.168.90.140 service name=http reject' && firewall-cmd --reload`;
const LOCAL_ALIAS = `mkdir /var/www/docs; echo text > /var/www/docs/a.txt; echo 'Alias /docs /var/www/docs' > /etc/httpd/conf.d/docs.conf; pcs resource restart website`;

const start = await typed(
  await startWorld('after-practice-san', 1),
  'pcs cluster enable --all; cd /var/www/html; mkdir orders; echo 12 chairs > orders/1; fallocate -l 50M big.tar; sync',
);

async function reasonOf(lab: Lab, world: World) {
  rememberStart(lab, start);
  return (await grade(lab, await settle(lab, world)))[0]?.reason.en;
}

const otherSampleOf = async (goals: object[], world: World) =>
  (await narrowlyMetGoals(tinyLab(goals), world))[0]?.text.en;

test.each([
  ['a client', 'node2', REJECT_NODE4, 'node4 gets no answer'],
  ['a page', 'node1', LOCAL_ALIAS, '/docs/a.txt with HTTP error 404'],
])(
  'a takeover that loses %s fails',
  async (_, machine, command, seen) => {
    const world = await typed(start, command, machine);
    const goals = [{ checks: [{ takesOver: { resource: 'web', on: 'node2' } }] }];
    const [promise] = tinyLab(goals, { promises: [{ served: 'web', under: ['standby'] }] }).exam;

    expect(await reasonOf(tinyLab(goals), world)).toContain(seen);
    expect((await runTrial(promise!, world)).detail.en).toContain(seen);
  },
  SLOW,
);

test(
  'a page is for every client, unless the lab wants one refused',
  async () => {
    let world = start;
    for (const node of ['node1', 'node2', 'node3']) world = await typed(world, REJECT_NODE4, node);

    expect(await otherSampleOf([PAGE], world)).toContain("node4 can't connect");
    expect(await otherSampleOf([PAGE, { succeeds: 'node4# ! curl 192.168.90.200' }], world)).toBeUndefined();
  },
  SLOW,
);

test(
  'a probe follows its resource to each node, unless it is about one',
  async () => {
    const world = await typed(await typed(start, 'touch /etc/licence'), 'touch /etc/licence', 'node2');

    expect(await otherSampleOf([{ succeeds: 'runs(fs)# test -e /etc/licence' }], world)).toContain(
      'moved web to node3',
    );
    expect(await otherSampleOf([{ succeeds: 'runs(fs)# hostname | grep node1' }], world)).toBeUndefined();
  },
  SLOW,
);

test(
  'a goal that is graded after a restart takes the samples itself',
  async () => {
    const world = await typed(start, REJECT_NODE4, 'node3');

    expect(await reasonOf(tinyLab([PAGE], { gradeAfterRestart: true }), world)).toContain("node4 can't connect");
  },
  SLOW,
);

test.each([
  ['/var/www/html', 'node1', 'echo 13 chairs > /var/www/html/orders/1', /orders\/1 on node1 no longer/],
  ['/var/www/html', 'node1', 'cd /var/www/html; sleep 1; rm big.tar; fallocate -l 50M big.tar', /big.tar/],
  ['/var/www/html', 'node1', 'cd /var/www/html/orders; date | tee -a 1 2; cd; pcs node standby --wait', /^$/],
  ['/var/www/html', 'node1', 'pcs resource disable web --wait', /^$/],
  ['/var/www/htm', 'node1', 'true', /has no \/var\/www\/htm to keep/],
  [
    'node4',
    'node4',
    'targetcli iscsi/iqn.2023-02.com.example:blocks/tpg1/acls create iqn.2023-02.com.example:x',
    /acl/,
  ],
  ['node4', 'node4', 'curl -o page 192.168.90.200; targetcli ls', /^$/],
  ['resource web', 'node1', 'pcs resource meta vip migration-threshold=1', /vip has changed/],
  ['resource web', 'node1', 'pcs constraint location web avoids node3', /banned from node3/],
  ['resource web', 'node1', 'pcs resource delete website', /website has changed/],
  ['resource web', 'node1', 'pcs resource restart website; pcs resource move web', /^$/],
])(
  'keeps %s, after %s# %s',
  async (subject, machine, command, reason) => {
    expect(await reasonOf(tinyLab([{ keeps: [subject] }]), await typed(start, command, machine))).toMatch(reason);
  },
  SLOW,
);

test("a guard that reads one of a service's files keeps all that no task is about", async () => {
  const guard = { guard: true, succeeds: 'runs(fs)# test -s /var/www/html/index.html' };
  const task = { succeeds: 'runs(fs)# test ! -e /var/www/html/orders/1' };
  const world = await typed(start, 'rm /var/www/html/orders/1');
  const lossIn = (lab: Lab) => changedData(lab, world, async () => start);

  expect(await lossIn(tinyLab([guard]))).toMatchObject([{ id: 'data-changed' }]);
  expect(await lossIn(tinyLab([guard, task]))).toEqual([]);
});

test(
  'a scripted trial about a role is repeated with each node in it',
  async () => {
    const world = await typed(start, 'touch /etc/licence');
    const trial = {
      id: 'copy',
      title: 'T',
      do: [{ run: { machine: 'runs(fs)', command: 'cp /etc/licence /var/www/html' } }],
      expect: [{ text: 'E', within: 1, servedAt: { address: 'http://192.168.90.200/licence', from: 'host' } }],
    };
    const result = await runTrial(tinyLab(undefined, { exam: [trial] }).exam[0]!, world);

    expect(result.detail.en).toContain('first moved web to node2');
  },
  SLOW,
);

test('neverStops is about every client', async () => {
  const world = await typed(start, REJECT_NODE4);
  const goals = [{ neverStops: 'website' }];

  expect(await reasonOf(tinyLab(goals), start)).toBe('');
  expect(await reasonOf(tinyLab(goals), world)).toContain("didn't answer its clients");
});

test('a lab that tolerates every weakness still repeats its goals', async () => {
  const fields = { tolerated: 'all', promises: [{ served: 'web', under: ['standby'] }] };
  const [, trial] = tinyLab([PAGE], fields).exam;

  expect((await runTrial(trial!, await typed(start, REJECT_NODE4))).detail.en).toContain("node4 can't connect");
});

test.each([
  [
    '/var/lib/mysql',
    'dnf -y install mariadb-server; systemctl start mariadb; mysql -e "CREATE DATABASE shop"',
    'mysql shop',
  ],
  [
    '/var/lib/pgsql',
    'dnf -y install postgresql-server; postgresql-setup --initdb; systemctl start postgresql',
    'su - postgres -c psql',
  ],
])(
  'the database in %s may gain rows and columns, but not lose a row',
  async (directory, setup, client) => {
    const query = (world: World, sql: string) => typed(world, `echo '${sql}' | ${client}`);
    const filled = await query(
      await typed(start, setup),
      'CREATE TABLE orders (id int); INSERT INTO orders VALUES (1), (2);',
    );
    const lostAfter = async (sql: string) => lostFiles(filled, await query(filled, sql), directory);

    expect(await lostAfter('INSERT INTO orders VALUES (3); ALTER TABLE orders ADD COLUMN price int;')).toEqual([]);
    expect(await lostAfter('UPDATE orders SET id = 3 WHERE id = 2;')).toMatchObject([{ table: 'orders' }]);
  },
  SLOW,
);

test(
  'a scripted trial outlasts a timer that puts the reaction off',
  async () => {
    const world = await typed(start, 'pcs cluster config update totem token=310000');
    const trial = {
      id: 'cut',
      title: 'T',
      do: [{ unplug: 'node3 eth1' }],
      expect: [{ text: 'E', within: 30, holds: "'node3' in machines.node1.cluster.members" }],
    };
    const result = await runTrial(tinyLab(undefined, { exam: [trial] }).exam[0]!, world);

    const always = { text: 'A', holds: trial.expect[0]!.holds };
    const [watched] = tinyLab(undefined, { exam: [{ ...trial, always }] }).exam;

    expect((await runTrial(watched!, world)).detail.en).toContain('stopped being true');
    expect(result.verdict).toBe('failed');
  },
  SLOW,
);
