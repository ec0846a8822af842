import { expect, onTestFinished, test } from 'vitest';
import { shownVerdicts } from '../../lab/grading/display';
import { scoreOf } from '../../lab/grading/score';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { packBackup } from '../persistence/backup';
import { importWorld } from '../persistence/import-world';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { simulations } from '../simulations';
import { labCatalogue } from './catalogue';
import { isInterruption } from './interruptions';

const files = {
  'lab.yaml': `id: notes
title: Notes
world: ready
topology: {machines: [{name: node1}, {name: node2}]}
machines: [node1, node2]
goals:
  - {id: note, text: Note, checks: [{probe: {machine: node1, run: test -f /root/note && ping -c1 -W1 node2}, otherwise: missing}]}
  - {id: up, text: Up, checks: [{holds: machines.node1.running, otherwise: down}]}
`,
  'en.md': '# Notes',
  'solution.sh': 'node1# touch /root/note\n',
};

const PATIENT = { timeout: 30_000 };

async function startLab(labFiles: typeof files) {
  const store = memoryStore();
  const labs = labCatalogue([], async () => ({}));
  const wallClock = realWallClock();
  const engine = new Engine({ factory: simulations, labs, store, world: 'bare', wallClock, seed: () => 1, emit() {} });
  onTestFinished(() => engine.close());
  await engine.start(null, false);
  const imported = new ImportedLabs(engine, store);
  await imported.add({ files: labFiles });
  let terminal = 0;
  const standing = () => {
    const { goals = [], verdicts = [], ticks } = engine.labSession.view ?? {};
    const shown = scoreOf(goals, shownVerdicts({ verdicts, ticks })).points;
    return { shown, graded: scoreOf(goals, verdicts).points, ticks };
  };
  const reaches = (expected: ReturnType<typeof standing>) => expect.poll(standing, PATIENT).toEqual(expected);
  const type = async (machine: string, line: string) => {
    await engine.openTerminal(++terminal, machine, 80, 24);
    // A line that is typed ahead of the prompt makes no undo step.
    await expect.poll(() => engine.terminals.portOf(terminal)?.state, PATIENT).toBe('prompt');
    engine.notice({ kind: 'terminal.input', terminal, data: `${line}\r` });
  };
  return { engine, imported, type, reaches };
}

async function openLab() {
  const { engine, type, reaches } = await startLab(files);
  await reaches({ shown: 0, graded: 1, ticks: [{ goal: 'up', kind: 'early' }] });
  await type('node1', 'touch /root/note');
  await reaches({ shown: 2, graded: 2, ticks: [] });
  return { engine, type, reaches };
}

const KEPT = { shown: 2, graded: 1, ticks: [{ goal: 'note', kind: 'kept' as const }] };
const undoneBy = (line: string) => ({
  shown: 1,
  graded: 1,
  ticks: [{ goal: 'note', kind: 'undone' as const, machine: 'node1', line }],
});

test('a tick outlasts a fault and a reload, but not the command that undoes the work meanwhile', async () => {
  const { engine, type, reaches } = await openLab();
  await engine.fault({ kind: 'power', machine: 'node2', action: 'off' });
  await reaches(KEPT);

  engine.labSession.forgetVerdicts();
  engine.wake();
  await reaches(KEPT);

  await type('node1', 'touch /root/other');
  await expect.poll(() => engine.persistence.checkpoints.newest?.label, PATIENT).toContain('other');
  await engine.labSession.grade(engine.world);
  await reaches(KEPT);

  await type('node1', 'touch /root/first\rrm -f /root/note\rtouch /root/last');
  await reaches(undoneBy('rm -f /root/note'));
});

test('undo takes back the tick of the work that it undoes, and blames no command', async () => {
  const { engine, type, reaches } = await openLab();
  await type('node1', 'mv /root/note /root/moved');
  await reaches(undoneBy('mv /root/note /root/moved'));
  await engine.undo();
  await reaches({ shown: 2, graded: 2, ticks: [] });
  await engine.undo();
  await reaches({ shown: 0, graded: 1, ticks: [{ goal: 'up', kind: 'early' }] });
});

test('restored work has no undo steps, but keeps the tick of a goal that was met out of order', async () => {
  const last =
    '  - {id: last, text: Last, checks: [{probe: {machine: node1, run: test -f /root/last}, otherwise: missing}]}\n';
  const longer = { ...files, 'lab.yaml': files['lab.yaml'].replace(/ {2}- \{id: up.*\n/, last) };
  const standing = { shown: 1, graded: 1, ticks: [] };
  const monday = await startLab(longer);
  await monday.reaches({ shown: 0, graded: 0, ticks: [] });
  await monday.type('node1', 'touch /root/last');
  await monday.reaches(standing);

  const tuesday = await startLab(longer);
  await importWorld(new Uint8Array(await packBackup(monday.imported)), simulations, tuesday.imported, {
    source: 'record',
  });
  // In a browser that didn't have the lab open, the import itself is no undo step either.
  tuesday.engine.persistence.checkpoints.replace([]);
  tuesday.engine.labSession.forgetVerdicts();
  tuesday.engine.wake();
  await tuesday.reaches(standing);
});

test('work that follows an unanswered question gets its tick', async () => {
  const question = "goals:\n  - {id: sum, text: Sum, checks: [{answer: '2', otherwise: wrong}]}\n";
  const { type, reaches } = await startLab({ ...files, 'lab.yaml': files['lab.yaml'].replace('goals:\n', question) });
  const ticks = [{ goal: 'up', kind: 'early' as const }];
  await reaches({ shown: 0, graded: 1, ticks });
  await type('node1', 'touch /root/note');
  await reaches({ shown: 2, graded: 2, ticks: [] });
});

test('a goal that holds from the start gets no tick when undo leads back there past other commands', async () => {
  const { engine, type, reaches } = await startLab(files);
  const atStart = { shown: 0, graded: 1, ticks: [{ goal: 'up', kind: 'early' as const }] };
  await reaches(atStart);
  await type('node1', 'ls');
  await type('node1', 'touch /root/note');
  await reaches({ shown: 2, graded: 2, ticks: [] });
  await engine.undo();
  await reaches(atStart);
});

test('a fault that a script makes keeps the tick too', async () => {
  const { type, reaches, engine } = await openLab();
  await type('node1', "echo 'iptables -I OUTPUT -p icmp -j DROP' > cut.sh\rsh ./cut.sh");
  await reaches(KEPT);
  await engine.labSession.grade(engine.world);
  await reaches(KEPT);
});

test.each([
  ['virsh destroy node3; sleep 15', true],
  ['sleep 1 && pcs  node standby --wait', true],
  ["for n in a b; do ssh $n 'pcs cluster stop'; done", true],
  ['pcs node unstandby', false],
  ['pcs resource delete reboot', false],
  ['pcs cluster destroy', false],
  ['rm kill-list', false],
  ['tcpdump -i eth1', false],
])('%s is an interruption: %s', (line, expected) => {
  expect(isInterruption(line)).toBe(expected);
});

test('the step that an earlier goal asks for is not blamed for a goal that held only without it', async () => {
  const last = `  - {id: last, text: Last, checks: [{probe: {machine: node1, run: 'test -f /root/last && ! test -f /root/note'}, otherwise: missing}]}\n`;
  const { type, reaches } = await startLab({ ...files, 'lab.yaml': files['lab.yaml'] + last });
  await reaches({ shown: 0, graded: 1, ticks: [{ goal: 'up', kind: 'early' }] });
  await type('node1', 'touch /root/last');
  await reaches({ shown: 1, graded: 2, ticks: [{ goal: 'up', kind: 'early' }] });

  await type('node1', 'touch /root/note');
  await reaches({ shown: 2, graded: 2, ticks: [] });
});
