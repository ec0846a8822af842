import { describe, expect, test } from 'vitest';
import { findSyntaxNote } from '../../../src/course/errata/syntax-note';
import { startWorld } from '../../../src/lab/worlds/worlds';
import { Cluster } from '../../../src/library';
import { Simulation } from '../../../src/simulation/simulation';
import { withToolSet } from '../../../src/simulation/tool-set';
import type { Language } from '../../../src/text/translated';
import type { ToolSetName } from '../../../src/world/tool-set';

const course = await startWorld('after-web', 1);
const WORLDS = { course, current: await withToolSet(course, 'current') };

const clusterOf = (tools: ToolSetName, language?: Language) => new Cluster(Simulation.ofFork(WORLDS[tools]), language);

const offeredIn = (stderr: string) => /^quorate: The syntax .* Use instead: (.*)$/m.exec(stderr)?.[1];

const STATEFUL = 'pcs resource create db ocf:pacemaker:Stateful';
const DUMMY = 'pcs resource create b ocf:pacemaker:Dummy';
const LOGIN = '-u hacluster -p centos';

/** The old command, what the course's tools offer, and what has to come before. */
const WORKING = [
  [`pcs cluster auth node1 node2 ${LOGIN} --force`, `pcs host auth node1 node2 ${LOGIN}`],
  [`pcs cluster auth ${LOGIN} --force`, `pcs cluster auth ${LOGIN}`],
  [
    'pcs cluster setup --local --name shop node1,192.168.90.110 node2,192.168.90.120 --token 5000 --wait_for_all=0',
    'pcs cluster setup shop node1 addr=node1 addr=192.168.90.110 node2 addr=node2 addr=192.168.90.120 totem token=5000 quorum wait_for_all=0 --corosync_conf /etc/corosync/corosync.conf',
    'mv /etc/corosync/corosync.conf /root',
  ],
  ['pcs cluster standby node2', 'pcs node standby node2'],
  ['pcs cluster unstandby --all', 'pcs node unstandby --all'],
  ['pcs cluster verify -V a.xml', 'pcs cluster verify --full -f a.xml', 'pcs cluster cib a.xml'],
  ['pcs cluster push cib a.xml', 'pcs cluster cib-push a.xml', 'pcs cluster cib a.xml'],
  ['pcs resource show', 'pcs resource status'],
  ['pcs resource show web', 'pcs resource config web'],
  ['pcs stonith show --full', 'pcs stonith config'],
  ['pcs status groups', 'pcs resource group list'],
  [
    'pcs resource master dbs db master-max=1 notify=true',
    'pcs resource promotable db dbs meta promoted-max=1 notify=true && pcs resource cleanup db',
    STATEFUL,
  ],
  [
    'pcs -f a.xml resource master db',
    'pcs -f a.xml resource promotable db db-master',
    `${STATEFUL}; pcs cluster cib a.xml`,
  ],
  [
    `${STATEFUL} meta master-max=1 priority=2 op monitor interval=9 --master`,
    `${STATEFUL} meta priority=2 op monitor interval=9 promotable db-master promoted-max=1`,
  ],
  [`${STATEFUL} --master meta notify=true`, `${STATEFUL} promotable db-master notify=true`],
  [`${STATEFUL} master master-node-max=1`, `${STATEFUL} promotable db-master promoted-node-max=1`],
  [`${DUMMY} --clone interleave=true`, `${DUMMY} clone interleave=true`],
  [`${DUMMY} params fake='a b'`, `${DUMMY} 'fake=a b'`],
  [`${DUMMY} op start timeout=9 requires=quorum`, `${DUMMY} op start timeout=9 meta requires=quorum`],
  ['pcs resource failcount reset web node2', 'pcs resource cleanup web node=node2'],
  ['pcs resource failcount show web node2', 'pcs resource failcount show web node=node2'],
  ['pcs resource cleanup --node node2 web', 'pcs resource cleanup web node=node2'],
  ['pcs resource move web node2 lifetime=PT1H', 'pcs resource move-with-constraint web node2 lifetime=PT1H'],
  ['pcs constraint colocation add b web INFINITY', 'pcs constraint colocation add b with web INFINITY', DUMMY],
  ['pcs property set --node node2 rack=1', 'pcs node attribute node2 rack=1'],
  ['pcs property set default-resource-stickiness=100', 'pcs resource defaults update resource-stickiness=100'],
  [
    'pcs property set no-quorum-policy=ignore default-action-timeout=90 crmd-transition-delay=0s',
    'pcs property set no-quorum-policy=ignore transition-delay=0s && pcs resource op defaults update timeout=90',
  ],
];

describe.each(WORKING)('%s', (old, offered, before = 'true') => {
  test.each(['course', 'current'] as const)('fails with the %s tools, and the offered command works', async (tools) => {
    const cluster = clusterOf(tools);
    await cluster.run('node1', before);

    const { exitCode, stderr } = await cluster.run('node1', old);
    expect(exitCode).toBe(1);
    expect(stderr).toMatch(/^(Error: |Usage: pcs)/m);
    if (tools === 'course') expect(offeredIn(stderr)).toBe(offered);

    expect(await cluster.run('node1', offeredIn(stderr) ?? 'false')).toEqual(expect.objectContaining({ exitCode: 0 }));
  });
});

test.each([
  ['pcs cluster setup --start --name shop a b --transport udpu', 'pcs cluster setup shop a b transport udpu --start'],
  ['pcs cluster node add c,c2 --watchdog=/dev/w', 'pcs cluster node add c addr=c addr=c2 watchdog=/dev/w'],
  ['pcs stonith sbd enable --device=/dev/sdb', 'pcs stonith sbd enable device=/dev/sdb'],
  ['sudo pcs resource master dbs db', 'sudo pcs resource promotable db dbs'],
  ['pcs cluster quorum unblock', 'pcs quorum unblock'],
  ['pcs constraint colocation add a master b -50 id=c', 'pcs constraint colocation add a with master b -50 id=c'],
])('the page offers for %s: %s', async (line, command) => {
  const note = await findSyntaxNote({ line, machine: 'node1', status: 1, output: 'Usage: pcs' }, 'course');
  expect(note).toMatchObject({ why: { en: expect.stringContaining('pcs 0.9') }, fix: [{ command }] });
});

test('the note follows the real error, in the language of the cluster, and outlasts a redirection', async () => {
  const { stdout, stderr } = await clusterOf('course', 'ko').run('node1', 'pcs stonith show 2>&1');

  expect(stdout).toBe(
    "Error: This command has been replaced with 'pcs stonith status'. See 'man pcs' -> Changes in pcs-0.11.\n",
  );
  expect(stderr).toMatch(/^quorate: .*pcs 0\.9에서.*: pcs stonith status\n$/);
});

test('what only the current tools have lost gets a note only with them', async () => {
  expect(offeredIn((await clusterOf('current').run('node1', 'pcs property list')).stderr)).toBe('pcs property config');
  expect((await clusterOf('course').run('node1', 'pcs property list')).stderr).not.toContain('quorate');
});

test('the note names the option that was typed', async () => {
  const { stderr } = await clusterOf('course').run('node1', 'pcs cluster setup shop a b --transport udpu');
  expect(stderr).toMatch(/`pcs cluster setup --transport`.*: pcs cluster setup shop a b transport udpu$/m);
});

test.each([
  ['a b --transport udpu', 'a b transport udpu', false],
  ['a,a2 b,b2', 'a addr=a addr=a2 b addr=b addr=b2', false],
  ['a,a2 b,b2 --transport udpu', 'a addr=a addr=a2 b addr=b addr=b2', true],
  ['a b --transport=udp --encryption 1', 'a b', true],
])('a transport is translated, or said to be left out: %s', async (old, current, isLeftOut) => {
  const line = `pcs cluster setup --name x ${old} --token 5000`;
  const note = await findSyntaxNote({ line, machine: 'node1', status: 1, output: 'Usage: pcs' }, 'course');
  const { stderr } = await clusterOf('course').run('node1', line);

  expect(note?.fix[0]?.command).toBe(`pcs cluster setup x ${current} totem token=5000`);
  for (const text of [note?.why.en, stderr]) expect(text?.includes('transport is left out')).toBe(isLeftOut);
});

test('a command without an equivalent names a related one', async () => {
  const { stderr } = await clusterOf('course').run('node1', 'pcs pcsd clear-auth');
  expect(stderr).toMatch(/A related command is `pcs host deauth`/);
});

test.each([
  'pcs cluster auth -u hacluster -p centos --start',
  'pcs resource create master ocf:pacemaker:Dummy nosuch=1',
  `${DUMMY} nosuch=1 --group master`,
  'pcs constraint colocation add web with nosuch',
  'pcs constraint colocation add web',
  'pcs constraint colocation add web with',
  'pcs constraint colocation add web wiht vip',
  'pcs constraint colocation add web INFINITY',
  'pcs resource failcount show web nosuch=1',
])('%s fails for another reason, and gets no note', async (line) => {
  expect(await clusterOf('course').run('node1', line)).toMatchObject({
    exitCode: 1,
    stderr: expect.not.stringContaining('The syntax'),
  });
});
