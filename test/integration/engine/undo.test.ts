import { afterAll, beforeAll, expect, test } from 'vitest';
import { realWallClock } from '../../../src/engine/clock/wall-clock';
import { Engine } from '../../../src/engine/engine';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { EngineHost } from '../../../src/engine/host';
import { labCatalogue } from '../../../src/engine/labs/catalogue';
import { memoryStore } from '../../../src/engine/persistence/stores';
import { answerPlayback } from '../../../src/engine/playback/requests';
import { simulations } from '../../../src/engine/simulations';
import type { LabMode } from '../../../src/lab/grading/display';
import type { Lock } from '../../../src/world/lab';

const engine = new Engine({
  factory: simulations,
  labs: labCatalogue([], async () => ({})),
  store: memoryStore(),
  world: 'after-practice-trio',
  wallClock: realWallClock(),
  seed: () => 1,
  emit: (notice) => {
    if (notice.kind === 'terminal.output')
      engine.notice({ kind: 'terminal.ack', terminal: 1, characters: notice.data.length });
  },
});
beforeAll(() => engine.start(null, false));
afterAll(() => engine.close());

const isAtPrompt = () => engine.simulation.runtime.tasks.idle && engine.terminals.portOf(1)?.state === 'prompt';
const prompt = () => expect.poll(() => engine.act(isAtPrompt), { timeout: 120_000, interval: 5 }).toBe(true);

async function type(line: string, machine = 'node1'): Promise<void> {
  await engine.openTerminal(1, machine, 200, 50);
  await prompt();
  engine.notice({ kind: 'terminal.input', terminal: 1, data: `${line}\r` });
  await prompt();
  expect(engine.world.history.findLast(({ kind }) => kind === 'command.typed')?.facts.line).toBe(line);
}

test('a refusal is shown without making an undo step, and not in a drill or a challenge', async () => {
  const { count } = engine.persistence.checkpoints;
  await type('curl node2:81');
  await expect.poll(() => publicViewOf(engine).refusals[0]?.stop.hop, { timeout: 120_000 }).toBe('firewall');
  expect(engine.persistence.checkpoints.count).toBe(count);

  const shownIn = async (locked: Lock[], mode: LabMode) =>
    engine.act(() => {
      const { world, simulation, labSession } = engine;
      simulation.runtime.kernel.restore({ ...world, lab: { id: 'lab', reached: {}, locked } });
      labSession.mode = mode;
      const { refusals } = publicViewOf(engine);
      simulation.runtime.kernel.restore(world);
      return refusals.length;
    });
  expect([await shownIn([], 'challenge'), await shownIn(['causes'], 'guided'), await shownIn([], 'guided')]).toEqual([
    0, 0, 1,
  ]);
});

test.each([
  ['pcs status --full; pcs config; crm_mon -1; pcs stonith history', 'node1'],
  ['corosync-quorumtool; corosync-cfgtool -s; crm_simulate -sL', 'node1'],
  ['journalctl -n 3 | cat; tail /var/log/messages', 'node1'],
  ['cat /proc/uptime /proc/mounts; cd /etc; ip a; df; ps ax; systemctl is-active pcsd; cat <(date)', 'node1'],
  ['ping -c 1 node2; curl -s 192.168.90.200', 'node1'],
  ['pcs resource disable nothing; nonsense', 'node1'],
  ['virsh list --all', 'host'],
])('looking makes no undo step: %s', async (line, machine) => {
  const { count } = engine.persistence.checkpoints;
  await type(line, machine);
  expect(engine.persistence.checkpoints.count).toBe(count);
});

test.each([
  'pcs node standby node2',
  'touch /root/note',
  'pkill -STOP corosync',
  'sleep 5; ip link set eth1 down',
  'rm -f /var/log/messages',
  ': > /var/log/messages',
])('undo names the last command that changed something: %s', async (line) => {
  await type(line);
  await type('ls');
  expect(await engine.undo()).toBe(`node1# ${line}`);
});

test('undo reaches a fault past the commands that watched the cluster react to it', async () => {
  await engine.fault({ kind: 'split', island: ['node1'] });
  await type('for n in 1 2 3; do sleep 8; pcs status; done', 'node2');
  expect(engine.world.history.some(({ kind }) => kind === 'pacemaker.fenced')).toBe(true);
  expect(await engine.undo()).toBe('split: node1');
  expect(engine.world.faults).toEqual([]);
});

test('redo brings back what followed the fault, with its past on the timeline', async () => {
  const undoneAt = engine.world.now;
  const hasFenced = (history = engine.displayedWorld.history) =>
    history.some(({ kind }) => kind === 'pacemaker.fenced');
  expect(await engine.redo()).toBe('split: node1');
  expect([hasFenced(), hasFenced([...engine.timeline.histories(engine.world).present.history])]).toEqual([true, true]);

  await engine.look('present', undoneAt + 1_000);
  expect([engine.displayedWorld.faults.length > 0, hasFenced()]).toEqual([true, false]);
  engine.show(null);
  await engine.undo();
});

test('a change ends redo, and looking does not', async () => {
  await type('pcs status');
  expect(publicViewOf(engine).redo).toBe('split: node1');
  await type('touch /root/other');
  expect([publicViewOf(engine).redo, await engine.redo()]).toEqual([null, null]);
});

test('undo in a debugged copy takes back the copy’s changes, and never the user’s own', async () => {
  await type('touch /root/mine');
  await engine.labSession.play({ trial: 'any' }, [engine.world]);
  await answerPlayback(engine, ['debug']);
  await engine.fault({ kind: 'power', machine: 'node3', action: 'off' });
  expect(engine.displayedWorld.machines.node3?.power).toBe('off');
  await engine.undo();
  expect(engine.displayedWorld.machines.node3?.power).toBe('running');
  expect(await engine.undo()).toBeNull();
  await engine.redo();
  expect(engine.displayedWorld.machines.node3?.power).toBe('off');
  expect(engine.labSession.playback?.view.isDebugging).toBe(true);
  engine.show(null);
  expect(await engine.undo()).toBe('node1# touch /root/mine');
});

test('a debugged copy logs again, and says that its trial did not', async () => {
  const before = engine.world.machines.node3?.log.length;
  await engine.labSession.play({ trial: 'any' }, [{ ...engine.world, discardsLogs: true }]);
  await answerPlayback(engine, ['debug']);
  await engine.fault({ kind: 'process', machine: 'node3', name: 'pacemakerd', action: 'kill' });

  const sinceTrial = () => engine.displayedWorld.machines.node3?.log.slice(before).map(({ message }) => message);
  expect(sinceTrial()?.[0]).toContain("The test's events were not logged");
  await expect.poll(() => sinceTrial()?.join(), { timeout: 60_000 }).toContain('pacemaker.service');
  expect(engine.labSession.playback?.view.lacksLogs).toBe(true);
  engine.show(null);
});

test('the browser and uploads act on a debugged copy, and keep it open', async () => {
  const answers: unknown[] = [];
  const host = new EngineHost(engine, engine.options, (answer) => answers.push(answer));
  await engine.labSession.play({ trial: 'any' }, [engine.world]);
  await answerPlayback(engine, ['debug']);
  await engine.fault({ kind: 'power', machine: 'node3', action: 'off' });
  await host.receive({ id: 1, request: 'visit', params: { machine: 'node3', url: 'http://192.168.90.200/' } });
  expect(answers.pop()).toMatchObject({ answer: { trouble: 'off' } });

  await answerPlayback(engine, ['open', -1, 'node1', 80, 24]);
  const upload = async () => {
    const file = { name: 'note', content: 'YQ==', replace: false };
    await host.receive({ id: 2, request: 'file.upload', params: { terminal: -1, file } });
    return answers.pop();
  };
  await expect.poll(upload, { timeout: 60_000 }).toMatchObject({ answer: { problem: null } });
  expect(engine.labSession.playback?.view.undo).toBe('node1: upload note');
  expect(engine.persistence.checkpoints.newest?.label).not.toBe('node1: upload note');
  engine.show(null);
});
