import { expect, test } from 'vitest';
import { commandViewOf, type TypedLine, withReactions } from '../../../src/engine/feeds/command-effects';
import { LineSandbox } from '../../../src/explain/work/line-sandbox';
import { startWorld } from '../../../src/lab/worlds/worlds';
import '../../../src/lab/effects/facts';

/** Types lines such as `node2# true`, by default on node1. Gives the notes on each, as they stand at the end. */
async function notesOnEach(world: string, ...script: string[]) {
  const sandbox = new LineSandbox(await startWorld(world, 1));
  const lines: TypedLine[] = [];

  for (const [id, typed] of script.entries()) {
    const [, machine = 'node1', text = ''] = /^(?:(\w+)# )?(.*)/.exec(typed) ?? [];
    const before = sandbox.world;
    const { status, stderr } = await sandbox.type({ machine, command: text });
    expect(status, stderr).toBe(0);

    const after = sandbox.world;
    const entry = after.history.findLast(({ kind }) => kind === 'command.typed');
    const run = entry && { entry: entry.id, end: after.now };
    const line: TypedLine = { id, machine, text, run, change: { before, after }, meanwhile: [] };
    line.view = commandViewOf(line, lines, '');
    lines.push(line);
    await sandbox.runtime.run(after.now + 30_000);
  }

  return lines.map((line) =>
    withReactions(line, sandbox.world)?.effects.map(({ place, text }) => `${place.en}: ${text.en}`),
  );
}

const inPair = (...script: string[]) => notesOnEach('after-practice-pair', ...script);
const LOCAL = "node1: this change is local, and node2 doesn't have it";

test.each([
  'pcs resource create extra ocf:pacemaker:Dummy --group web',
  'pcs property set no-quorum-policy=freeze',
  'pcs resource restart web',
  'hostnamectl set-hostname other',
  'touch /root/notes',
])('%s says all there is to say', async (line) => {
  expect(await inPair(line)).toEqual([[]]);
});

test.each(['dnf -y install nginx', 'useradd ann; echo a | passwd --stdin ann', 'echo Hello >> /etc/motd'])(
  '%s is local until every node has it',
  async (line) => {
    const notes = await inPair('hostname > /etc/motd', line, `node2# ${line}`);
    expect(notes.slice(1)).toEqual([[LOCAL], []]);
  },
);

test('a change is followed until it is both in effect and stored', async () => {
  const notes = await inPair(
    'firewall-cmd --add-port=81/tcp',
    'firewall-cmd --permanent --add-port=82/tcp',
    'firewall-cmd --reload',
  );

  expect(notes).toEqual([
    ['node1: 81/tcp is open until the next reload or reboot', LOCAL],
    ['node1: 82/tcp is open only after the next reload or reboot', LOCAL],
    ['node1: 82/tcp is open, now and after a reboot', 'node1: 81/tcp is closed'],
  ]);
});

test('a value is marked', async () => {
  expect(await inPair('hostname wrong')).toEqual([['node1: the host name is `wrong` until the next reboot']]);
});

test('a constraint is told by its meaning', async () => {
  expect(await inPair('pcs constraint location web avoids node2')).toEqual([['Cluster: web may not run on node2']]);
});

test('a wrong password is told by the failure that follows, and a cleanup not by its fail counts', async () => {
  const [wrong, , cleanup] = await inPair(
    'pcs stonith update fence password=wrong',
    'sleep 60; pcs resource disable fence',
    'pcs resource cleanup',
  );

  expect(wrong).toEqual([expect.stringMatching(/^node1, node2: the start of `fence` failed/)]);
  expect(cleanup).toEqual([]);
});

test('a later failure is not put down to the line that started the resource', async () => {
  const [restart] = await inPair(
    'pcs resource restart website',
    'echo Bad >> /etc/httpd/conf/httpd.conf; killall -9 httpd',
  );
  expect(restart).toEqual([]);
});

test.each([
  [' --enable --start', 'these nodes have formed a cluster'],
  ['', 'the cluster is configured, but not started here yet'],
])('pcs cluster setup%s has one note', async (options, note) => {
  const notes = await notesOnEach(
    'ready',
    'pcs host auth -u hacluster -p centos node{1,2}.example.com',
    `pcs cluster setup hello node{1,2}.example.com${options}`,
  );

  expect(notes).toEqual([[], [`node1, node2: ${note}`]]);
});

test('the traces that an agent writes meanwhile are no change of the line', async () => {
  const traced = 'pcs resource create traced ocf:heartbeat:Dummy trace_ra=1 op monitor interval=5s';
  const pinned = 'pcs constraint location traced prefers node1';
  const notes = await inPair(`${traced}; sleep 10`, pinned, 'sleep 20', 'ls /var/lib/heartbeat/trace_ra/Dummy/*');

  expect([notes[0], notes[2]]).toEqual([[], []]);
});
