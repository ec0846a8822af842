import { afterEach, expect, test, vi } from 'vitest';
import { readFileIfThere } from '../machine/files';
import { realWallClock } from './clock/wall-clock';
import { Engine } from './engine';
import { EngineHost } from './host';
import { labCatalogue } from './labs/catalogue';
import { ImportedLabs } from './persistence/imported-labs';
import { memoryStore } from './persistence/stores';
import type { FromEngine } from './protocol';
import { shareRun } from './replay/shared-run';
import { simulations } from './simulations';

const labOf = (id: string) => ({
  'lab.yaml': `id: ${id}
title: A note
world: bare
machines: [node1]
goals:
  - {id: note, text: A note, checks: [{probe: {machine: node1, run: test -f /root/note}, otherwise: missing}]}
`,
  'en.md': '# A note',
  'solution.sh': 'node1# touch note\n',
});

const engines: Engine[] = [];
afterEach(() => Promise.all(engines.splice(0).map((engine) => engine.close())));

async function openTab(store: ReturnType<typeof memoryStore>): Promise<Engine> {
  const options = { factory: simulations, labs: labCatalogue([], async () => ({})), store, world: 'bare' };
  const engine = new Engine({ ...options, wallClock: realWallClock(), seed: () => 1, emit: () => {} });
  engines.push(engine);
  await engine.start(null, false);
  return engine;
}

const hasNote = ({ world }: Engine) => readFileIfThere(world.machines.node1!, '/root/note') === '';

test("a run's link that a new tab opens first finds its stored lab", async () => {
  const store = memoryStore();
  const first = await openTab(store);
  const labs = new ImportedLabs(first, store);
  await labs.add({ files: labOf('monday'), student: 'Kim' });
  await first.openTerminal(1, 'node1', 80, 24);
  await vi.waitUntil(() => first.terminals.states[0] === 'prompt', 60_000);
  first.notice({ kind: 'terminal.input', terminal: 1, data: 'touch note\r' });
  await vi.waitUntil(() => hasNote(first), 60_000);
  const { run, print } = await shareRun(first);
  await labs.add({ files: labOf('tuesday'), student: 'Kim' });
  await first.save();

  const second = await openTab(store);
  expect(hasNote(second)).toBe(false);
  const sent: FromEngine[] = [];
  const host = new EngineHost(second, { factory: simulations, store }, (message) => sent.push(message));
  await host.receive({ id: 1, request: 'replay', params: { run } });
  expect(sent).toMatchObject([{ answerTo: 1, answer: { error: null, print } }]);
  expect(hasNote(second)).toBe(true);
});

test('Undo during a replay only ends the replay, and the next one takes back the command', async () => {
  const store = memoryStore();
  const engine = await openTab(store);
  const host = new EngineHost(engine, { factory: simulations, store }, () => {});
  const start = engine.world;
  await engine.openTerminal(1, 'node1', 80, 24);
  await vi.waitUntil(() => engine.terminals.states[0] === 'prompt', 60_000);
  engine.notice({ kind: 'terminal.input', terminal: 1, data: 'touch note\r' });
  await vi.waitUntil(() => hasNote(engine) && engine.persistence.checkpoints.count === 1, 60_000);
  await engine.labSession.play({ trial: 'power-cut' }, [start, engine.world]);

  await host.receive({ id: 1, request: 'undo', params: null });
  expect([engine.labSession.playback, hasNote(engine)]).toEqual([null, true]);

  await host.receive({ id: 2, request: 'undo', params: null });
  expect(hasNote(engine)).toBe(false);
});
