import { afterEach, beforeEach, expect, test } from 'vitest';
import { peekInode } from '../../machine/files';
import { checkResult } from '../class/check';
import { handIn } from '../class/hand-in';
import { realWallClock } from '../clock/wall-clock';
import { Engine } from '../engine';
import { labCatalogue } from '../labs/catalogue';
import { ImportedLabs } from '../persistence/imported-labs';
import { memoryStore } from '../persistence/stores';
import { stageOf } from '../replay/stage-of';
import { simulations } from '../simulations';

const NODES = ['node1', 'node2', 'node3'];
const PATIENT = { timeout: 60_000, interval: 10 };

const both = (text: string) => ({ ko: text, en: text });
const goalOf = (node: string) => ({
  id: node,
  text: both('Note'),
  checks: [{ holds: `file('${node}', '/root/note') != ''`, otherwise: both('none') }],
});
const FILES = {
  'lab.yaml': JSON.stringify({
    id: 'notes',
    title: both('Notes'),
    world: 'bare',
    machines: NODES,
    goals: NODES.map(goalOf),
  }),
  'ko.md': '메모',
  'en.md': 'Notes',
  'solution.sh': NODES.map((node) => `${node}# hostname > note\n`).join(''),
};

let engine: Engine;
let stroke = 0;

const atPrompts = () => expect.poll(() => engine.terminals.states, PATIENT).toEqual(NODES.map(() => 'prompt'));

async function openTerminals(): Promise<void> {
  for (const [at, node] of NODES.entries()) await engine.openTerminal(at + 1, node, 80, 24);
  await atPrompts();
}

const nodesWith = (path: string) =>
  Object.values(engine.world.machines).flatMap((machine) => (peekInode(machine, path) ? machine.name : []));

/** The terminals get the keys one after the other, and a quick command may have ended on one before the next has them. */
async function writeOnAll(path: string): Promise<void> {
  stroke++;
  for (const [at, node] of NODES.entries()) {
    engine.notice({ kind: 'terminal.input', terminal: at + 1, data: `hostname > ${path}\r`, stroke });
    await expect.poll(() => nodesWith(path), PATIENT).toContain(node);
  }
  await atPrompts();
}

beforeEach(async () => {
  const store = memoryStore();
  engine = new Engine({
    factory: simulations,
    labs: labCatalogue([], async () => ({})),
    store,
    wallClock: realWallClock(),
    world: 'bare',
    seed: () => 1,
    emit: () => {},
  });
  await engine.start(null, false);
  expect((await new ImportedLabs(engine, store).add({ files: FILES })).problems).toEqual([]);
  await openTerminals();
});

afterEach(() => engine.close());

test('a command that is typed on several machines is one undo step, and its result replays', async () => {
  await writeOnAll('/root/note');
  await writeOnAll('/root/slip');
  await engine.undo();
  expect([nodesWith('/root/note').sort(), nodesWith('/root/slip')]).toEqual([NODES, []]);

  await openTerminals();
  await writeOnAll('/root/later');
  await engine.act(() => engine.terminals.close(2));

  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'Student', false);
  expect(await checkResult(JSON.parse(file), FILES, stage)).toMatchObject({ score: { points: 3 } });
});
