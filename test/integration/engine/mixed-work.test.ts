// Random work in a lab and in clusters, compared after every action with a list of what was done and undone.
import { expect, onTestFinished, test } from 'vitest';
import { auditPatches } from '../../../src/engine/class/audit';
import { checkResult } from '../../../src/engine/class/check';
import { handIn } from '../../../src/engine/class/hand-in';
import { momentOf, runOf, runSchema } from '../../../src/engine/class/run';
import { publicViewOf } from '../../../src/engine/feeds/public-view';
import { ImportedLabs } from '../../../src/engine/persistence/imported-labs';
import { collectWork } from '../../../src/engine/portfolio/collect';
import { type Portfolio, readPortfolio } from '../../../src/engine/portfolio/file';
import { mergeWork } from '../../../src/engine/portfolio/merge';
import { replay } from '../../../src/engine/replay/replay';
import { stageOf } from '../../../src/engine/replay/stage-of';
import { simulations } from '../../../src/engine/simulations';
import { randomInteger, seedRandom } from '../../../src/kernel/random';
import type { World } from '../../../src/world/world';
import { Workspace } from './workspace';

const SEEDS = process.env.QUORATE_SEED ? [Number(process.env.QUORATE_SEED)] : [1, 2, 3];
const ACTIONS = 60;
const WORLD = 'bare';
const MACHINES = ['node1', 'node1', 'node2', 'node2'];
/** The terminal for watchers. Commands are typed in those before it. */
const WATCHER = 3;
const WATCHERS = ['watch cat notes', 'tail -F notes', 'journalctl -f | grep node', 'ping localhost'];

const LAB = {
  'lab.yaml': `id: notes
title: Notes
world: ${WORLD}
machines: [node1]
goals: [{id: last, text: Last, checks: [{probe: {machine: node1, run: grep -q last /root/notes}, otherwise: missing}]}]
`,
  'en.md': '# Notes',
  'solution.sh': 'node1# echo last > notes\n',
};

interface Note {
  readonly machine: string;
  readonly text: string;
}

/** A lab or a cluster, and what it should hold. */
interface Place {
  readonly id: string;
  readonly done: Note[];
  undone: Note[];
}

const commandOf = ({ text }: Note) => `echo ${text} >> notes`;
const labelOf = (note: Note | undefined) => (note ? `${note.machine}# ${commandOf(note)}` : null);

class Learner {
  readonly places: Place[] = [];
  page!: Workspace;
  here!: Place;
  isWatching = false;
  readonly #random: World;
  #notes = 0;

  constructor(seed: number) {
    this.#random = { random: seedRandom(seed) } as World;
  }

  pick<T>(choices: readonly T[]): T {
    return choices[randomInteger(this.#random, 0, choices.length - 1)] as T;
  }

  async begin(): Promise<void> {
    this.page = await Workspace.open(WORLD, MACHINES);
    for (const name of ['Monday', 'Tuesday']) {
      const { id } = await this.page.ask('cluster.copy', { name });
      this.places.push({ id, done: [], undone: [] });
    }
    await this.page.enter('lab.add', { files: LAB, student: 'Kim' });
    this.here = { id: String(this.page.engine.lab), done: [], undone: [] };
    this.places.push(this.here);
  }

  async write(terminal = this.pick([0, 1, 2]), text = `note${this.#notes++}`): Promise<void> {
    const note = { machine: MACHINES[terminal] as string, text };
    await this.page.type(terminal, commandOf(note));
    this.here.done.push(note);
    this.here.undone = [];
  }

  look(): Promise<void> {
    return this.page.type(this.pick([0, 1, 2]), 'cat notes; ls');
  }

  async watch(): Promise<void> {
    if (this.isWatching) await this.page.interrupt(WATCHER);
    await this.page.type(WATCHER, this.pick(WATCHERS));
    this.isWatching = true;
  }

  async undo(): Promise<void> {
    const note = this.here.done.pop();
    if (!note) return;

    expect(await this.page.enter('undo', null)).toBe(labelOf(note));
    this.here.undone.push(note);
  }

  async redo(): Promise<void> {
    const note = this.here.undone.pop();
    expect(await this.page.enter('redo', null)).toBe(labelOf(note));
    if (note) this.here.done.push(note);
  }

  async go(place = this.pick(this.places)): Promise<void> {
    if (place === this.here) return;

    await this.#open(place);
    [this.here, this.isWatching] = [place, false];
  }

  /** The tab closes with only its journal written. */
  async reload(): Promise<void> {
    const { engine, store } = this.page;
    await engine.persistence.autosave.append();
    await this.#moveTo(() => Workspace.open(WORLD, MACHINES, store));
  }

  /** Goes on at another computer, with the file of all work. */
  async backUp(): Promise<void> {
    const labsOf = ({ engine, store }: Workspace) => new ImportedLabs(engine, store);
    const { bytes } = await collectWork(labsOf(this.page), simulations, { name: 'Kim' }, null);

    await this.#moveTo(() => Workspace.open(WORLD, MACHINES));
    await mergeWork(labsOf(this.page), simulations, readPortfolio(bytes) as Portfolio);
    await this.#open(this.here);
  }

  expectWork(story: string): void {
    const { page, here } = this;
    const notesOn = (machine: string) =>
      here.done.flatMap((note) => (note.machine === machine ? `${note.text}\n` : []));
    const { undo, redo } = publicViewOf(page.engine);

    for (const machine of new Set(MACHINES))
      expect(page.file(machine, '/root/notes') ?? '', story).toBe(notesOn(machine).join(''));
    expect({ undo: undo?.label ?? null, redo }, story).toEqual({
      undo: labelOf(here.done.at(-1)),
      redo: labelOf(here.undone.at(-1)),
    });
    expect(page.stateOf(WATCHER), story).toBe(this.isWatching ? 'realtime' : 'prompt');
    expect(page.failures, story).toEqual([]);
  }

  #open({ id }: Place): Promise<null> {
    return id.includes('@') ? this.page.enter('lab.open', { lab: id }) : this.page.enter('cluster.switch', { id });
  }

  async #moveTo(open: () => Promise<Workspace>): Promise<void> {
    await this.page.engine.close();
    await this.page.engine.persistence.autosave.settled();
    this.page = await open();
    this.isWatching = false;
  }
}

const WEIGHTS = { write: 7, undo: 6, redo: 4, watch: 2, go: 2, reload: 2, look: 1, backUp: 1 };
const CHOICES = Object.entries(WEIGHTS).flatMap(([name, weight]) => Array<string>(weight).fill(name));

async function expectExactReplay({ engine }: Workspace): Promise<void> {
  const { closedWorld, moment } = await engine.persistence.snapshot();
  const run = runSchema.parse(JSON.parse(JSON.stringify(runOf(moment))));
  auditPatches(run);

  const stage = stageOf(engine, simulations);
  const { player } = await replay(momentOf(run), { stage, pacing: 'recorded', observers: [] });
  expect(player.simulation.closed().machines).toEqual(closedWorld.machines);
}

test.each(SEEDS)('nothing is lost, and the work replays: seed %i', { timeout: 180_000 }, async (seed) => {
  const learner = new Learner(seed);
  await learner.begin();
  onTestFinished(() => learner.page.engine.close());

  const story: string[] = [];
  while (story.length < ACTIONS) {
    const action = learner.pick(CHOICES) as keyof typeof WEIGHTS;
    story.push(action);
    await learner[action]();
    learner.expectWork(story.join(' '));
  }

  for (const place of learner.places) {
    await learner.go(place);
    learner.expectWork(`at the end, in ${place.id}`);
    while (place.undone.length > 0) await learner.redo();
    learner.expectWork(`after redoing everything in ${place.id}`);
    await expectExactReplay(learner.page);
  }

  await learner.write(0, 'last');
  await learner.undo();
  await learner.redo();
  const { engine } = learner.page;
  const stage = stageOf(engine, simulations);
  const { file } = await handIn(engine, stage, 'Kim', false);
  expect((await checkResult(JSON.parse(file), LAB, stage)).score).toMatchObject({ points: 1, of: 1 });
});
