/** The topology names the lasting conditions as the commands do. */
import { expect, test } from 'vitest';
import { concealed } from '../../../src/engine/feeds/concealment';
import { sceneViewOf } from '../../../src/engine/feeds/scene-view';
import { clientText } from '../../../src/pages/student/topology/client-text';
import { headlineOf } from '../../../src/pages/student/topology/statements/details';
import { narrate } from '../../../src/pages/student/topology/statements/narration';
import type { World } from '../../../src/world/world';
import { playScene, SCENES } from '../scenes';

type Scene = Parameters<typeof playScene>[0];

async function endOf(scene: Scene) {
  const world = (await playScene(scene)).at(-1) as World;
  const view = sceneViewOf(world);
  const drill = concealed({ ...world, lab: { ...world.lab, locked: ['causes'] } } as World, view);
  return { view, drill, text: narrate(view, 'en')[0]?.text };
}

const after = (cluster: Scene['cluster'], command: string) =>
  endOf({ cluster, setup: [['node1', command]], faults: [], seconds: 0 });

test.each([
  ['true', 'unclean'],
  ['false', 'running'],
])('with startup-fencing=%s, a node that was never seen is %s', async (value, state) => {
  const { view } = await after(
    'pair',
    `pcs property set startup-fencing=${value}; pcs cluster stop --all; pcs cluster start; sleep 40`,
  );
  expect(view.machines.node2?.state).toBe(state);
});

test.each([
  ['trio', 'pcs node standby --all', /^Every online node is in standby/],
  ['sites', 'booth revoke webticket', /^No site holds the ticket webticket/],
  ['drbd', 'drbdadm disconnect r0', /^DRBD r0 is not in sync/],
  ['trio', 'pcs stonith fence node2; sleep 25', /^node2 came back after node[13] fenced it/],
  ['trio', 'pcs stonith fence node2; sleep 60', /^The token circles/],
  [
    'trio',
    'pcs resource meta vip migration-threshold=1; crm_resource --fail -r vip -N node1',
    /cannot run on node1 until/,
  ],
] as const)('%s is narrated after %s', async (cluster, command, text) => {
  expect((await after(cluster, `${command}; sleep 10`)).text).toMatch(text);
});

test.each([
  ['on', 124, 'Commits would have to wait.', /^Commits on node1 wait/],
  ['local', 0, '', /^The standby on node2 is not streaming/],
])(
  'without its standby and with synchronous_commit=%s, the client agrees with psql',
  async (level, status, note, told) => {
    const { view, text } = await after(
      'after-replicated-db',
      `su - postgres -c "psql -c 'alter system set synchronous_commit=${level}' -c 'alter system set wal_sender_timeout=0' -c 'select pg_reload_conf()'"
iptables -I INPUT -p tcp --dport 5432 -s node2.example.com -j DROP
timeout 3 su - postgres -c "psql -c 'create table t(a int)'"; test $? = ${status}`,
    );
    expect(view.clients.map((client) => clientText(client, view, 'en'))).toMatchObject([
      { status: 'node1 accepts connections.', note },
    ]);
    expect(headlineOf(view, 'en').title === 'Commits wait on node1').toBe(status !== 0);
    expect(text).toMatch(told);
  },
);

test('the fencing of a node that was already off is recalled after its return', async () => {
  const { text } = await endOf({ ...SCENES['power-loss'], seconds: 25 });
  expect(text).toBe('node1 came back after node3 fenced it.');
});

test('a partition that ignores quorum does not wait for it, and one of the two holders answers', async () => {
  const { view, drill } = await endOf(SCENES['two-writers']);
  const told = [view, drill].map((each) => narrate(each, 'en').find(({ text }) => text.includes('partition'))?.text);
  expect(told).toEqual([
    'The partition of node1 carries on without quorum (no-quorum-policy=ignore).',
    'The partition of node1 has 1 of the 2 votes needed.',
  ]);
  expect(view.clients.map((client) => clientText(client, view, 'en'))).toMatchObject([
    { mark: 'warning', status: expect.stringMatching(/^node[23] answers\.$/), note: '2 nodes have this address.' },
  ]);
});

test('a service that has only its cache has lost its storage, which a drill does not give away', async () => {
  const { view, drill } = await endOf({
    cluster: 'san',
    faults: [{ kind: 'power', machine: 'node4', action: 'off' }],
    seconds: 15,
  });
  expect(headlineOf(view, 'en').title).toBe('web has lost its storage');
  expect(headlineOf(drill, 'en').title).toBe('Pacemaker says Started, but clients can’t use web');
});
