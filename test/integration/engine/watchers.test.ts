import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { auditPatches } from '../../../src/engine/class/audit';
import { momentOf, runOf, runSchema } from '../../../src/engine/class/run';
import { replay } from '../../../src/engine/replay/replay';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { Workspace } from './workspace';

const [WATCHER, SHELL, OTHER] = [0, 1, 2];
const REFUSED = 'quorate: not continued, because it would change something';

let page: Workspace;

beforeAll(async () => {
  page = await Workspace.open('after-practice-trio', ['node1', 'node1', 'node2']);
  await page.ask('speed', { speed: 10 });
  await page.type(
    SHELL,
    'echo first > notes; ssh-keygen -q -N "" -f .ssh/id_watch; echo "IdentityFile ~/.ssh/id_watch" >> .ssh/config',
  );
  await page.type(
    OTHER,
    `mkdir -p .ssh; echo '${page.file('node1', '/root/.ssh/id_watch.pub')?.trim()}' >> .ssh/authorized_keys`,
  );
  await page.type(SHELL, 'ssh -o StrictHostKeyChecking=no node2 true');
}, 120_000);

afterEach(async () => {
  if (page.stateOf(WATCHER) !== 'prompt') await page.interrupt(WATCHER);
  expect(page.failures).toEqual([]);
});
afterAll(() => page.engine.close());

const typedLines = () => page.engine.world.history.filter(({ kind }) => kind === 'command.typed').length;

/** Makes a step in another terminal while `line` runs, and undoes it. */
async function undoBeside(line: string): Promise<void> {
  await page.type(WATCHER, line);
  await page.reaches(WATCHER, 'realtime');
  await page.type(SHELL, 'echo second >> notes');
  expect(await page.enter('undo', null)).toBe('node1# echo second >> notes');
}

test.each([
  ['crm_mon', 'Online: ['],
  ['watch -n1 pcs status', 'Online: ['],
  [
    "watch 'corosync-quorumtool | grep Quorate; curl -s 192.168.90.200 >/dev/null; tail -1 /var/log/messages'",
    'Quorate:',
  ],
  [
    "watch 'ip a; ss -tn; df; lsblk; ps ax; systemctl status pcsd; cat /proc/mounts <(date); crm_simulate -sL; pcs config; echo end'",
    'Every',
  ],
  ['journalctl -f', 'node1'],
  ['journalctl -f -n 500 2>&1 | grep -v nothing 2>/dev/null | grep node1', 'node1'],
  ['tail -f /var/log/messages', 'node1'],
  ['ping node2', 'bytes from'],
  ['sudo journalctl -f', 'node1'],
  ['ssh node2 journalctl -f', 'node2'],
  ['ssh -t node2 crm_mon', 'Online: ['],
  ['name=node2; WORD=hello watch "echo $name \\$WORD"', 'node2 hello'],
])('%s goes on after Undo and Redo, and makes no step', async (line, shown) => {
  await undoBeside(line);
  const typed = typedLines();
  await page.shows(WATCHER, shown);
  expect([page.stateOf(WATCHER), typedLines()]).toEqual(['realtime', typed]);

  expect(await page.enter('redo', null)).toBe('node1# echo second >> notes');
  await page.shows(WATCHER, shown);
  expect(page.stateOf(WATCHER)).toBe('realtime');
  expect(page.screen(WATCHER)).not.toContain(REFUSED);
});

test('top goes on, and takes keys', async () => {
  await page.type(WATCHER, 'top');
  await page.type(SHELL, 'touch beside-top');
  await page.enter('undo', null);
  await page.shows(WATCHER, 'load average');
  await page.type(WATCHER, 'q');
  await page.shows(WATCHER, /\]# $/);
});

test('a watcher shows the restored world, and the rest of its line does not run', async () => {
  await page.type(SHELL, 'mkdir logs; echo old > logs/a');
  await page.type(WATCHER, 'cd logs; tail -f a; touch /root/rest');
  await page.type(SHELL, 'echo new >> logs/a');
  await page.enter('undo', null);
  await page.type(SHELL, 'echo other >> logs/a');
  await page.shows(WATCHER, /^old\r\nother\r\n$/);

  await page.interrupt(WATCHER);
  await page.type(WATCHER, 'pwd; history 3; cd');
  await page.shows(WATCHER, /\/root\/logs\r\n.*echo new >> logs\/a\r\n/s);
  expect(page.file('node1', '/root/.bash_history')).toContain('cd logs; tail -f a; touch /root/rest\n');
  expect(page.file('node1', '/root/rest')).toBeUndefined();
});

test.each([
  'rm -f victim',
  'echo x >> victim',
  'echo x >> /var/log/messages',
  'touch victim',
  'sync',
  'rm -f .bash_history',
  'dmesg -C',
  'pcs node standby node2',
  'pkill corosync',
  'ssh node2 pcs node standby node2',
  'lab reset',
])('watch is ended before it runs %s, even if it had changed nothing so far', async (change) => {
  await page.type(SHELL, 'echo kept > victim; touch armed');
  await page.type(SHELL, 'rm -f armed');
  await page.type(WATCHER, `watch 'test -f armed && ${change}'`);
  await page.enter('undo', null);
  const state = () => {
    const { root, pacemaker, log } = page.engine.world.machines.node1!;
    return [
      JSON.stringify(root).match(/"victim":\{.*?\}/)?.[0],
      pacemaker?.cib?.attributes.epoch,
      page.file('node1', '/root/.bash_history'),
      log.some(({ cleared }) => cleared),
    ];
  };
  const before = state();

  await page.shows(WATCHER, REFUSED);
  await page.reaches(WATCHER, 'prompt');
  expect(page.screen(WATCHER)).toContain('\x1b[?1049l');
  expect(state()).toEqual(before);
  expect(page.file('node1', '/root/victim')).toBe('kept\n');
  expect(page.engine.persistence.checkpoints.next?.label).toBe('node1# rm -f armed');
});

test('a pipe into a file is ended before it writes', async () => {
  await undoBeside('tail -f -n +1 notes | tee copy');
  await page.shows(WATCHER, REFUSED);
  expect(page.file('node1', '/root/copy')).toBe(page.file('node1', '/root/notes'));
});

test.each([
  'tail -f notes > copy',
  'ping node2 2>> errors',
  'tail -f notes | while read line; do echo $line; done',
  'bash -c "ping node2; true"',
  'ssh node2\rcrm_mon',
])('%j is not started again', async (line) => {
  await undoBeside(line);
  expect(page.stateOf(WATCHER)).toBe('prompt');
  await page.shows(WATCHER, /\[root@node1 ~\]# $/);
});

test('a watcher that ended with its machine returns when the fault is undone', async () => {
  await page.type(OTHER, 'crm_mon');
  await page.ask('fault', { kind: 'power', machine: 'node2', action: 'off' });
  await page.reaches(OTHER, 'closed');

  for (const [request, state] of [
    ['undo', 'realtime'],
    ['redo', 'closed'],
    ['undo', 'realtime'],
  ] as const) {
    await page.enter(request, null);
    expect(page.stateOf(OTHER)).toBe(state);
  }
});

test('it outlasts two steps at once, and is drawn while the clock is paused', async () => {
  await page.type(SHELL, 'touch one');
  await page.type(SHELL, 'touch two');
  await page.ask('speed', { speed: 0 });
  await page.ask('undo', null);
  await page.enter('undo', null);
  await page.shows(OTHER, 'Online: [');
  await page.ask('speed', { speed: 10 });
});

test('all of this replays to the byte from the form in which a result has it', async () => {
  const { engine } = page;
  const { closedWorld, moment } = await engine.persistence.snapshot();
  const run = runSchema.parse(JSON.parse(JSON.stringify(runOf(moment))));
  auditPatches(run);
  const { player } = await replay(momentOf(run), {
    stage: stageOf(engine, simulations),
    pacing: 'recorded',
    observers: [],
  });

  expect(JSON.stringify(run)).toContain('"watcher"');
  expect(player.simulation.closed()).toEqual(closedWorld);
}, 120_000);

test('starting over ends the watchers', async () => {
  await page.enter('reset', null);
  expect(page.stateOf(OTHER)).toBe('prompt');
});
