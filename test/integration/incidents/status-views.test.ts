/** Statuses of several nodes, in several layouts and orders. */
import { expect, test } from 'vitest';
import { given } from '../reports';
import { storyOf, summaryOf } from './written-logs';

interface Shown {
  readonly dc: string;
  readonly at?: string;
  readonly online?: string;
  readonly away: string;
  readonly resources?: string;
}

/** In the layout of Pacemaker 1.1, without a prompt. */
const status = ({ dc, at, online = dc, away, resources = ` vip\t(ocf::heartbeat:IPaddr2):\tStarted ${dc}` }: Shown) => `
Stack: corosync
Current DC: ${dc} (version 1.1.23-1.el7-9acf116022) - partition with quorum
${at ? `Last updated: Tue Mar  5 ${at} 2024` : ''}

Online: [ ${online} ]
${away && `OFFLINE: [ ${away} ]`}

Full list of resources:

${resources}
`;

const xmlStatus = (own: string, other: string, at: string, resources: string) => `<crm_mon version="2.1.5">
<summary><current_dc name="${own}" with_quorum="true"/><last_update time="Tue Mar  5 ${at} 2024"/></summary>
<nodes><node name="${own}" online="true"/><node name="${other}" online="false"/></nodes>
<resources>${resources}</resources></crm_mon>`;

const starting = (host: string) => `
[root@${host} ~]# crm_mon -1
Stack: corosync
Current DC: NONE
Last updated: Tue Mar  5 10:00:00 2024

Node a: UNCLEAN (offline)
Node b: UNCLEAN (offline)
`;

const pasted = (...statuses: string[]) => summaryOf(given('pasted.txt', statuses.join('')));

const on = (host: string, shown: Shown) => `[root@${host} ~]# crm_mon -1r${status(shown)}`;

const A = { dc: 'a', away: 'b', at: '10:00:00' };
const B = { dc: 'b', away: 'a', at: '10:00:04' };

test('two partitions are a split brain in either order, and in one file or two', async () => {
  const accounts = [
    await pasted(status(A), status(B)),
    await pasted(status(B), status(A)),
    await summaryOf(given('b.txt', status(B)), given('a.txt', status(A))),
  ];

  for (const account of accounts) {
    expect(account).toContain('Shown as running on a and b: vip. That is a split brain.');
    expect(account).not.toMatch(/offline/);
  }
});

test('nodes may be named by their addresses', async () => {
  const [one, other] = ['10.0.0.1', '10.0.0.2'];

  const account = await pasted(status({ ...A, dc: one, away: other }), status({ ...B, dc: other, away: one }));

  expect(account).toContain('That is a split brain.');
});

test('a view belongs to the node that printed it, not to its DC', async () => {
  const onC = on('c', { ...A, online: 'a c' });

  const account = await pasted(status({ ...B, away: 'a c' }), onC);

  expect(account).toContain('Seen from c: vip is running on a.');
});

test('a listing by node, which hides clones, proves no split brain', async () => {
  const byNode = (shown: Shown) =>
    status({ ...shown, resources: '' }).replace(
      /Online: .*/,
      `Node ${shown.dc}: online\n\tping\t(ocf::pacemaker:ping):\tStarted`,
    );

  const account = await pasted(byNode(A), byNode(B));

  expect(account).toContain('Shown as running on a and b: ping. A listing by node');
  expect(account).not.toMatch(/That is a split brain|may be damaged/);
});

test('XML statuses are compared too', async () => {
  const vip = (node: string) => `<resource id="vip" role="Started"><node name="${node}"/></resource>`;
  const files = [
    given('a.xml', xmlStatus('a', 'b', '10:00:00', vip('a'))),
    given('b.xml', xmlStatus('b', 'a', '10:00:04', vip('b'))),
  ];

  expect(await summaryOf(...files)).toContain('That is a split brain.');
});

test.each([['10:05:00'], [undefined]])('with the second at %s, a split brain is only possible', async (at) => {
  expect(await pasted(status(A), status({ ...B, at }))).toContain('If both statuses held at the same time');
});

test('a clone may run on both sides, but not be promoted on both', async () => {
  const clones = (node: string) =>
    ` Clone Set: ping-clone [ping]\n     Started: [ ${node} ]\n Master/Slave Set: ms [db]\n     Masters: [ ${node} ]`;

  const account = await pasted(status({ ...A, resources: clones('a') }), status({ ...B, resources: clones('b') }));

  expect(account).toContain('Shown as promoted on a and b: db.');
  expect(account).not.toContain('Shown as running');
});

test('what is stopped in the last view, and runs in another, is not called down', async () => {
  const cutOff = status({
    dc: 'c',
    away: 'a b',
    at: '10:00:09',
    resources: ' vip\t(ocf::heartbeat:IPaddr2):\tStopped',
  });

  const account = await pasted(status({ ...A, online: 'a b', away: 'c' }), cutOff.replace('with q', 'WITHOUT q'));

  expect(account).toContain('According to pasted.txt:2: vip is running on a.');
  expect(account).not.toContain('Seen from a');
  expect(account).toContain('One partition has c, without quorum.');
  expect(account).not.toMatch(/split brain|shows vip as stopped/);
});

test('a second look at one side leaves a split brain proved', async () => {
  const account = await pasted(status(A), status(B), status({ ...A, at: '10:02:00' }));

  expect(account).toContain('That is a split brain.');
  expect(account).toContain('may be damaged');
  expect(account).not.toMatch(/If both statuses held|don’t show whether/);
});

test('a second look at one side adds its failure', async () => {
  const resources = ' vip\t(ocf::heartbeat:IPaddr2):\tStarted a\n db\t(ocf::heartbeat:pgsql):\tFAILED a';

  const account = await pasted(status(A), status(B), status({ ...A, at: '10:02:00', resources }));

  expect(account).toContain('That is a split brain.');
  expect(account).toMatch(/Seen from a: .*\bdb\b/);
});

test('lines that a remark quotes are no second status', async () => {
  const vip = ' vip\t(ocf::heartbeat:IPaddr2):\tStarted a';
  const whole = status({ ...A, online: 'a b', away: '', resources: `${vip}\n web\t(ocf::heartbeat:apache):\tStopped` });

  expect(await pasted(whole, `\nThese look fine:\nOnline: [ a b ]\n${vip}\n`)).toBe(await pasted(whole));
});

test('a second status that differs only in the roles of a clone is no quote', async () => {
  const roles = (first: string, second: string) =>
    `Online: [ a b ]\n Master/Slave Set: ms [db]\n     Masters: [ ${first} ]\n     Slaves: [ ${second} ]\n`;

  expect(await pasted(roles('a', 'b'), 'Later:\n', roles('b', 'a'))).toMatch(/promoted on b/);
});

test('a split brain is still told after one side has stopped its resources', async () => {
  const stopped = status({ ...A, at: '10:02:00', resources: ' vip\t(ocf::heartbeat:IPaddr2):\tStopped' });

  const account = await pasted(status(A), status(B), stopped);

  expect(account).toContain('That is a split brain.');
  expect(account).not.toContain('Seen from a: vip is running on a.');
});

test.each([
  ['Node List:\n  * ', '  * '],
  ['', ''],
])('statuses without their headers are not merged: %j', async (start, bullet) => {
  const trimmed = (own: string, other: string) =>
    `${start}Online: [ ${own} ]\n${bullet}OFFLINE: [ ${other} ]\n\n${bullet}vip\t(ocf::heartbeat:IPaddr2):\tStarted ${own}\n\n`;

  const account = await pasted(trimmed('a', 'b'), trimmed('b', 'a'));

  expect(account).toContain('Shown as running on a and b: vip. If both statuses held at the same time');
  expect(account).not.toMatch(/offline/);
});

test('each side of a fence race has its pending fencing', async () => {
  const racing = (shown: Shown) =>
    `${status(shown)}\nPending Fencing Actions:\n* reboot of ${shown.away} pending: client=crmd.1, origin=${shown.dc}\n`;

  const account = await pasted(racing(A), racing(B), racing({ ...A, at: '10:00:20' }));

  expect(account).toMatch(/^a had to be fenced/m);
  expect(account).toMatch(/^b had to be fenced/m);
});

test('a split that has healed is told, and the last status is the state at the end', async () => {
  const account = await pasted(status(A), status(B), status({ dc: 'a', online: 'a b', away: '', at: '10:02:00' }));

  expect(account).toContain('showed separate partitions.\nThat was before the last status.\nOne partition had a,');
  expect(account).toContain('That was a split brain.');
  expect(account).toMatch(/^a and b are online\.$/m);
});

test.each([
  ['has healed', status({ dc: 'a', online: 'a b', away: '', at: '10:02:00' })],
  [
    'a fencing has ended',
    `${status({ ...A, at: '10:02:00' })}\nFencing History:\n* reboot of b successful: delegate=a, client=crmd.1, origin=a, completed='Tue Mar  5 10:01:00 2024'`,
  ],
])('data may still be damaged after a split brain that %s', async (_, last) => {
  const account = await pasted(status(A), status(B), last);

  expect(account).toContain('during the split: vip. Data that both sides wrote then may be damaged.');
  expect(account).not.toMatch(/no remaining problem|That is a split brain/);
});

test('a past split in which nothing ran twice leaves no warning about data', async () => {
  const idle = status({ ...B, resources: ' vip\t(ocf::heartbeat:IPaddr2):\tStopped' });

  const account = await pasted(status(A), idle, status({ dc: 'a', online: 'a b', away: '', at: '10:02:00' }));

  expect(account).toContain('showed separate partitions');
  expect(account).not.toContain('may be damaged');
});

test.each([
  ['a failover', status({ ...A, online: 'a b', away: '' }), status({ ...B, at: '10:01:00' })],
  [
    'a rolling restart',
    status(A) + status({ dc: 'a', online: 'a b', away: '', at: '10:01:00' }),
    status({ ...B, at: '10:02:00' }),
  ],
  ['a node that is a member in both', status({ ...A, online: 'a c' }), status({ ...B, online: 'b c', at: '10:01:00' })],
  ['a start before the election', starting('a'), starting('b')],
  ['two clusters', `Cluster name: east${status(A)}`, `Cluster name: west${status(B)}`],
  [
    'a fencing in between',
    status(A),
    `${status(B)}\nFencing History:\n* reboot of a successful: delegate=b, client=crmd.1, origin=b, completed='Tue Mar  5 10:00:02 2024'`,
  ],
])('%s is no disagreement', async (_, first, second) => {
  expect(await pasted(first, second)).not.toMatch(/separate partitions|split brain/);
});

test.each([
  [
    'numbered instances',
    ' Clone Set: c [pg]\n     pg:0\t(ocf::heartbeat:pgsql):\tStarted a\n     pg:1\t(ocf::heartbeat:pgsql):\tStopped',
  ],
  ['an old list', ' Master/Slave Set: c [pg]\n     Masters: [ a ]\n     Stopped: [ pg:1 ]'],
  [
    'a cloned group',
    ' Clone Set: c [g]\n     Resource Group: g:0\n         pg\t(ocf::heartbeat:pgsql):\tStarted a\n     Resource Group: g:1\n         pg\t(ocf::heartbeat:pgsql):\tStopped',
  ],
])('a stopped instance counts in the layout with %s', async (_, resources) => {
  const account = await pasted(status({ ...A, online: 'a b', away: 'c', resources }));

  expect(account).toContain('No instance of pg is running on b.');
});

test('a stopped instance counts in XML', async () => {
  const clone = '<clone id="c"><resource id="pg" role="Started"><node name="a"/></resource><resource id="pg"/></clone>';
  const xml = xmlStatus('a', 'b', '10:00:00', clone).replace('online="false"', 'online="true"');

  expect(await summaryOf(given('a.xml', xml))).toContain('No instance of pg is running on b.');
});

test.each([
  ['Stopped', true],
  ['Stopped (disabled)', false],
  ['Started a', false],
  ['Stopped\n vip\t(ocf::heartbeat:IPaddr2):\tStarted a', false],
])('fence_mpath that is %j may have failed to unfence: %s', async (state, isSuspect) => {
  const account = await pasted(status({ ...A, resources: ` paths\t(stonith:fence_mpath):\t${state}` }));

  expect(account.includes('has to unfence')).toBe(isSuspect);
});

test.each([
  [
    'text',
    given('pasted.txt', `${starting('a')}\nFull list of resources:\n\n vip\t(ocf::heartbeat:IPaddr2):\tStopped\n`),
  ],
  [
    'XML',
    given(
      'a.xml',
      xmlStatus('a', 'b', '10:00:00', '<resource id="vip" role="Stopped"/>')
        .replace(/<current_dc [^>]*>/, '<current_dc present="false"/>')
        .replace(/online="\w+"/g, 'online="false" unclean="true"'),
    ),
  ],
])('before the first election, a status in %s shows nothing about nodes or resources', async (_, file) => {
  const account = await summaryOf(file);

  expect(account).toContain('No DC has been elected');
  expect(account).toContain('not enough to tell whether a resource was down');
  expect(account).not.toMatch(/unclean|vip/);
});

const BOTH = { ...A, online: 'a b', away: '' };

test.each([
  ['a loss that one side has not seen', on('b', B), on('a', { ...BOTH, at: '10:00:05' })],
  ['a node that both sides claim', on('a', { ...A, online: 'a c' }), on('b', { ...B, online: 'b c' })],
  ['clocks in different time zones', on('a', A), on('b', { ...B, at: '19:00:04' })],
  ['a node that is starting', on('a', A), starting('b')],
  ['a loss that only the DC has seen', on('a', A), on('b', { ...BOTH, at: '10:00:05' })],
  ['a gap of hours without prompts', status(A), status({ ...B, at: '13:00:00' })],
])('%s leaves both views standing', async (_, first, second) => {
  const account = await pasted(first, second);

  expect(account).toContain('list different members.');
  expect(account).toContain('Seen from a: vip is running on a.');
  expect(account).toContain('or the membership changed in between');
  expect(account).not.toMatch(/show separate partitions|That is a split brain|no remaining problem/);
});

test('statuses that are minutes apart prove no split', async () => {
  const account = await pasted(on('a', A), on('b', { ...B, at: '10:08:00' }));

  expect(account).toContain('or the membership changed in between');
  expect(account).not.toMatch(/are not in one partition|may be damaged/);
});

test.each([
  ['one node’s statuses', on('b', BOTH), on('b', B)],
  ['a host that has another name as a node', on('host-b', BOTH), on('host-b', B)],
  ['a short and a full host name', on('b', BOTH), on('b.example.com', B)],
  ['one command that repeats', `[root@b ~]# watch crm_mon -1${status(BOTH)}`, status(B)],
  ['a failover minutes later', on('a', BOTH), on('b', { ...B, at: '10:03:00' })],
  [
    'turns with a reunion in between',
    on('a', A) + on('b', { ...BOTH, at: '11:00:00' }),
    on('b', { ...B, at: '12:00:00' }),
  ],
])('a sequence is read from %s', async (_, first, second) => {
  const account = await pasted(first, second);

  expect(account).toMatch(/^\w is offline\.$/m);
  expect(account).not.toContain('Seen from');
});

test('another cluster’s status is left out with its failures, and a note says so', async () => {
  const failure = `Failed Actions:\n* vip_monitor_10000 on a 'not running' (7): call=9, status=complete, last-rc-change='Tue Mar  5 09:00:00 2024'\n`;
  const text = `Cluster name: east${status(A)}${failure}\nCluster name: west${status({ ...B, away: 'c' })}`;

  const story = await storyOf(given('pasted.txt', text));

  expect(story.cluster).toBe('west');
  expect(story.events).toEqual([]);
  expect(story.notices.map(({ text }) => text.en).join('\n')).toContain('other clusters were not used: east.');
});

const STOPPED = ' vip\t(ocf::heartbeat:IPaddr2):\tStopped';

test.each([
  ['no dates', status({ ...A, at: undefined }), status({ ...BOTH, at: undefined })],
  ['dates that are seconds apart', status(B), status({ ...BOTH, at: '10:00:09' })],
  ['a shared member', status({ ...A, online: 'a c' }), status({ ...B, online: 'b c' })],
  ['a prompt before the first only', on('a', A), status({ ...BOTH, at: '10:00:09' })],
])('statuses without a host and with %s go by their lines, in no order', async (_, first, second) => {
  const account = await pasted(first, second);

  expect(account).toMatch(/^The statuses of pasted\.txt:2 and pasted\.txt:\d+.* list different members\./);
  expect(account).toContain('or the membership changed in between');
  expect(account).not.toMatch(/Seen from|That is a split brain|no remaining problem|each other’s nodes/);
});

test('a resource that one of two statuses shows as stopped is not called down', async () => {
  const account = await pasted(status(BOTH), status({ ...BOTH, at: '10:00:04', resources: STOPPED }));

  expect(account).toContain('According to pasted.txt:2: vip is running on a.');
  expect(account).toContain('According to pasted.txt:13: vip is not running.');
  expect(account).toContain('don’t show which of them is current');
  expect(account).not.toContain('shows vip as stopped');
});

test('a resource that has moved within one partition is no split brain', async () => {
  const moved = { ...BOTH, at: '10:00:04', resources: ' vip\t(ocf::heartbeat:IPaddr2):\tStarted b' };

  const account = await pasted(on('a', BOTH), on('b', moved));

  expect(account).toContain('Seen from b: vip is running on b.');
  expect(account).not.toMatch(/split brain|only one side/);
});

test('statuses agree though only one lists the stopped resources', async () => {
  const fuller = status({ ...BOTH, at: '10:00:04' }) + STOPPED.replace('vip', 'web');

  const account = await pasted(status(BOTH), fuller);

  expect(account).toMatch(/^web is not running\.$/m);
  expect(account).not.toContain('According to');
});

test('each of three nodes keeps its view, however far apart they are', async () => {
  const account = await pasted(
    on('a', { dc: 'a', away: 'b c', at: '10:00:00' }),
    on('b', { dc: 'b', away: 'a c', at: '10:20:00' }),
    on('c', { dc: 'c', away: 'a b', at: '10:40:00' }),
  );

  expect(account).toContain('Shown as running on a, b and c: vip.');
});

test('another look at one side doesn’t end a split', async () => {
  const account = await pasted(on('a', A), on('b', B), on('a', { ...A, at: '10:20:00' }));

  expect(account).toContain('That is a split brain.');
  expect(account).toContain('Seen from b: vip is running on b.');
  expect(account).not.toContain('b is offline');
});

test('statuses in files of the same name go by their paths', async () => {
  const xml = (vip: string) => xmlStatus('a', 'b', '10:00:00', vip).replace('online="false"', 'online="true"');

  const account = await summaryOf(
    given('a/crm_mon.xml', xml('<resource id="vip" role="Started"><node name="a"/></resource>')),
    given('b/crm_mon.xml', xml('<resource id="vip" role="Stopped"/>')),
  );

  expect(account).toContain('According to b/crm_mon.xml: vip is not running.');
});

const LATER = { ...BOTH, at: '10:05:00' };

test('what only earlier statuses show as stopped is told once, in either order', async () => {
  const down = on('a', { ...BOTH, resources: STOPPED }) + on('a', { ...BOTH, at: '10:01:00', resources: STOPPED });

  for (const account of [await pasted(down, on('a', LATER)), await pasted(on('a', LATER), down)]) {
    expect(account.match(/An earlier status shows vip as stopped or failed\./g)).toHaveLength(1);
    expect(account).toContain('No enabled resource that the last status lists is down.');
    expect(account).not.toContain('An earlier outage would not show');
    expect(account).not.toContain('by name');
  }
});

test('a stopped resource that the last status lacks is not told as repaired', async () => {
  const other = ' web\t(ocf::heartbeat:apache):\tStarted a';

  const account = await pasted(on('a', { ...BOTH, resources: STOPPED }), on('a', { ...LATER, resources: other }));

  expect(account).toContain('The last status doesn’t list vip by name.');
});

test('a cloned group is recognised whether a status lists it whole or by its members', async () => {
  const whole = (role: string) => ` Clone Set: locking-clone [locking]\n     ${role}: [ a b ]`;
  const byMembers = (state: string) =>
    ` Clone Set: locking-clone [locking]\n     Resource Group: locking:0\n         dlm\t(ocf::pacemaker:controld):\t${state}`;

  for (const [before, after] of [
    [whole('Stopped'), byMembers('Started a')],
    [byMembers('Stopped'), whole('Started')],
  ]) {
    const account = await pasted(on('a', { ...BOTH, resources: before }), on('a', { ...LATER, resources: after }));

    expect(account).toMatch(/An earlier status shows (locking|dlm) as stopped or failed\./);
    expect(account).not.toContain('by name');
  }
});

test('one member of a cloned group does not stand for another', async () => {
  const group = ' Clone Set: locking-clone [locking]\n     Resource Group: locking:0';
  const dlm = `${group}\n         dlm\t(ocf::pacemaker:controld):\tStarted a`;
  const both = `${dlm}\n         lvmlockd\t(ocf::heartbeat:lvmlockd):\tStopped`;

  for (const last of [dlm, `${dlm}\n     Stopped: [ b ]`]) {
    const account = await pasted(on('a', { ...BOTH, resources: both }), on('a', { ...LATER, resources: last }));

    expect(account).toContain('The last status doesn’t list lvmlockd by name.');
  }
});

test('a status that is dated after the last one pasted is not called earlier', async () => {
  const account = await pasted(
    on('a', { ...LATER, resources: STOPPED }),
    on('a', { ...BOTH, at: '10:10:00' }),
    on('a', { ...BOTH, at: undefined }),
    on('a', BOTH),
  );

  expect(account).toContain('Another status shows vip as stopped or failed.');
});

test('a clone that an earlier status shows without a promoted instance is told', async () => {
  const clone = (role: string) => ` Master/Slave Set: ms [db]\n     ${role}: [ a ]`;

  const account = await pasted(
    on('a', { ...BOTH, resources: clone('Slaves') }),
    on('a', { ...LATER, resources: clone('Masters') }),
  );

  expect(account).toContain('An earlier status shows no promoted instance of db.');
});

test('an earlier status without quorum speaks only for its partition', async () => {
  const cutOff = on('a', { ...A, resources: STOPPED }).replace('with q', 'WITHOUT q');

  expect(await pasted(cutOff, on('a', LATER))).toContain('it does not show what ran outside that partition');
});

test.each([
  ['is still down', on('a', { ...BOTH, resources: STOPPED }), on('a', { ...LATER, resources: STOPPED })],
  ['was disabled', on('a', { ...BOTH, resources: `${STOPPED} (disabled)` }), on('a', LATER)],
  ['ran on the other side', on('a', A) + on('b', { ...B, resources: STOPPED }), on('a', LATER)],
])('a resource that %s has no earlier outage', async (_, first, second) => {
  expect(await pasted(first, second)).not.toContain('An earlier status shows');
});

const bundle = (...replicas: string[]) =>
  [
    ' Docker container set: redis-bundle [redis:latest]',
    ...replicas.map((state, at) => `   redis-bundle-${at}\t(ocf::heartbeat:redis):\t${state}`),
  ].join('\n');

test('a bundle with another replica promoted on each side is a split brain', async () => {
  const account = await pasted(
    status({ ...A, resources: bundle('Master a', 'Stopped', 'Stopped') }),
    status({ ...B, resources: bundle('Stopped', 'Master b', 'Stopped') }),
  );

  expect(account).toContain('Shown as promoted on a and b: redis-bundle. That is a split brain.');
  expect(account).toContain('may be damaged');
  expect(account).toContain('Seen from a: redis-bundle-2 is not running.');
  expect(account).not.toMatch(/redis-bundle-[01].* not running/);
});

test('replicas that one status shows promoted together are no split brain when a node leaves', async () => {
  const account = await pasted(
    on('a', { ...BOTH, online: 'a b c', resources: bundle('Master a', 'Master b', 'Master c') }),
    on('b', { ...BOTH, at: '10:00:20', away: 'c', resources: bundle('Master a', 'Master b', 'Stopped') }),
  );

  expect(account).toContain('list different members');
  expect(account).not.toContain('split brain');
});

test('a bundle that was promoted on the other side did not lack a promoted replica', async () => {
  const account = await pasted(
    on('a', { ...A, resources: bundle('Slave a', 'Stopped') }),
    on('b', { ...B, resources: bundle('Stopped', 'Master b') }),
    on('a', { ...LATER, resources: bundle('Slave a', 'Master b') }),
  );

  expect(account).toContain('showed separate partitions');
  expect(account).not.toContain('no promoted instance');
});

test('a status of the same moment is not called earlier', async () => {
  const web = ' web\t(ocf::heartbeat:apache):\tStarted a';

  const account = await pasted(
    on('a', { ...BOTH, resources: `${STOPPED}\n${web}` }),
    on('b', { ...BOTH, resources: web }).replace('Full list of', 'Active'),
  );

  expect(account).toContain('Another status shows vip as stopped or failed.');
});

test('a bundle that is promoted twice within one partition is no split brain', async () => {
  const account = await pasted(
    status({ ...A, online: 'a c', resources: bundle('Master a', 'Master c', 'Stopped') }),
    status({ ...B, away: 'a c', resources: bundle('Stopped', 'Stopped', 'Slave b') }),
  );

  expect(account).toContain('show separate partitions');
  expect(account).not.toContain('split brain');
});

test('the same replica on both sides is a split brain only if it shows an address', async () => {
  const sides = (address: string) =>
    [A, B].map((shown) => status({ ...shown, resources: bundle(`Started ${shown.dc}`).replace('-0', `-0${address}`) }));

  const account = await pasted(...sides(''));

  expect(account).toContain(
    'Shown as running on a and b: redis-bundle-0. That is harmless for a bundle’s replica, unless',
  );
  expect(account).not.toMatch(/split brain|may be damaged/);
  expect(await pasted(...sides(' (10.0.0.5)'))).toContain('That is a split brain.');
});

test('in XML, other replicas on each side are no split brain', async () => {
  const replica = (guest: string) =>
    `<bundle id="web-bundle"><replica><resource id="web" role="Started"><node name="${guest}"/></resource></replica></bundle>`;

  const account = await summaryOf(
    given('a.xml', xmlStatus('a', 'b', '10:00:00', replica('web-bundle-0'))),
    given('b.xml', xmlStatus('b', 'a', '10:00:04', replica('web-bundle-1'))),
  );

  expect(account).toContain('separate partitions');
  expect(account).not.toContain('split brain');
});

test('a bundle is down only if none of its replicas runs', async () => {
  const some = await pasted(status({ ...BOTH, resources: bundle('Started a', 'Stopped') }));

  expect(some).toContain('while others of the same bundle run: redis-bundle-1.');
  expect(some).not.toContain('as stopped or failed');
  expect(await pasted(status({ ...BOTH, resources: bundle('Stopped', 'Stopped') }))).toContain('as stopped or failed');
});

test('a split is past once one side shows both together, however soon', async () => {
  const account = await pasted(on('a', A), on('b', B), on('a', { ...BOTH, at: '10:00:20' }));

  expect(account).toContain('That was a split brain.');
  expect(account).not.toContain('That is a split brain.');
});

test('a repeated list without the failure may follow a cleanup, or be a quotation', async () => {
  const failure = `Failed Actions:\n* vip_monitor_10000 on a 'not running' (7): call=9, status=complete, exec=0ms\n`;
  const again = '\nNow:\nOnline: [ a b ]\n vip\t(ocf::heartbeat:IPaddr2):\tStarted a\n';

  const account = await pasted(status(BOTH), failure, again);

  expect(account).toContain('doesn’t show whether the earlier ones were cleaned up or left out');
  expect(account).not.toMatch(/is still recorded|no remaining problem/);
});

test('a member of a cloned group runs where the last status shows the group whole', async () => {
  const dlm = ' Clone Set: c [g]\n     Resource Group: g:0\n         dlm\t(ocf::pacemaker:controld):\tStarted a';
  const before = `${dlm}\n         lvmlockd\t(ocf::heartbeat:lvmlockd):\tStopped`;

  const account = await pasted(
    on('a', { ...BOTH, resources: before }),
    on('a', { ...LATER, resources: `${dlm}\n     Started: [ b ]` }),
  );

  expect(account).toContain('An earlier status shows lvmlockd');
  expect(account).not.toContain('by name');
});

test('a statement about a node or a resource cites its own line', async () => {
  const { summary } = await storyOf(given('pasted.txt', status({ ...A, resources: STOPPED })));
  const cited = (start: string) =>
    summary.flatMap(({ statements }) => statements).find(({ text }) => text.en.startsWith(start))?.evidence[0]?.line;

  expect(['b is offline', 'The status shows vip', 'vip is not running'].map(cited)).toEqual([7, 11, 11]);
});

test('guest nodes are not members of a partition', async () => {
  const withGuest = status(A).replace('OFFLINE:', 'GuestOnline: [ redis-bundle-0@a ]\nOFFLINE:');

  expect(await pasted(withGuest, status(B))).toContain('One partition has a, with quorum.');
});
