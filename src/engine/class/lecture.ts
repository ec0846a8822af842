import * as z from 'zod/mini';
import { bytesOf, filesOf, type LabFiles } from '../../lab/format/files';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import type { InputAction } from '../replay/input-log';
import type { Stage } from '../replay/replay';
import { auditPatches } from './audit';
import { codeOf, readAs } from './code';
import { play, type Spectator, timekeeper } from './play';
import { RefusalError } from './refusal';
import { labIdOf, printOf } from './result';
import { runOf, runSchema } from './run';
import { type Step, Transcript } from './transcript';

const lectureSchema = z.object({
  quorate: z.literal('lecture'),
  format: z.literal(1),
  /** Of a lab that isn't the course's. */
  files: z.optional(z.record(z.string(), z.string())),
  worldPrint: z.string(),
  run: runSchema,
});

/** A step of a lecturer's run, with what its terminal got. */
export interface Scene extends Step {
  readonly columns: number;
  readonly rows: number;
  output: string;
}

export interface Lecture {
  readonly lab: string | null;
  readonly scenes: readonly Scene[];
  /** The start, then what each scene had led to when the next one began. */
  readonly worlds: readonly World[];
}

/** The run up to now as a code for others to follow. Throws RefusalError. */
export async function recordLecture(engine: Engine, stage: Stage): Promise<string> {
  const { run, world } = await engine.act(() => ({
    run: runOf(engine.timeline.log.moment),
    world: engine.simulation.closed(),
  }));
  if (!run) throw new RefusalError('start');
  const { lab } = run.start;
  const files = lab !== null && lab !== labIdOf(lab) ? await stage.labs.files?.(lab) : undefined;
  return codeOf({ quorate: 'lecture', format: 1, files, worldPrint: printOf(world), run } satisfies z.infer<
    typeof lectureSchema
  >);
}

/** Plays a lecturer's run beside the student's own. Throws RefusalError. */
export async function readLecture(
  code: string,
  stage: Stage,
  addLab: (files: LabFiles) => Promise<void>,
): Promise<Lecture> {
  const { files, worldPrint, run } = readAs(lectureSchema, code);
  auditPatches(run);
  if (files) await addLab(filesOf(Object.entries(files).map(([path, content]) => [path, bytesOf(content)])));
  const start = await stage.start(run.start);
  const camera = new Camera(start);
  const end = (await play(run, { ...stage, start: async () => start }, [camera, timekeeper()])).closed();
  if (printOf(end) !== worldPrint) throw new RefusalError('world');
  return { lab: run.start.lab, scenes: camera.scenes, worlds: [...camera.worlds, end] };
}

/** Characters that are kept of a command's output: its end. */
const OUTPUT_MAX = 32_000;

interface Screen {
  columns: number;
  rows: number;
  scene?: Scene;
}

/** Cuts a replay into scenes. */
class Camera implements Spectator {
  readonly scenes: Scene[] = [];
  readonly worlds: World[] = [];
  readonly #transcript: Transcript;
  readonly #screens = new Map<number, Screen>();
  /** The one that was written to last: a shell ends the line before it runs it. */
  #active: Screen = { columns: 80, rows: 24 };
  #before: World;

  constructor(start: World) {
    this.#before = start;
    this.#transcript = new Transcript(start, (step) => {
      const { columns, rows } = this.#active;
      const scene = { ...step, columns, rows, output: '' };
      if (step.machine !== null) this.#active.scene = scene;
      this.scenes.push(scene);
      this.worlds.push(this.#before);
    });
  }

  see(world: World): void {
    this.#transcript.see(world);
    this.#before = world;
  }

  hear(deed: InputAction, world: World): void {
    this.see(world);
    this.#transcript.hear(deed, world);
    if (deed.kind !== 'open' && deed.kind !== 'size') return;
    const scene = deed.kind === 'size' ? this.#screens.get(deed.terminal)?.scene : undefined;
    this.#screens.set(deed.terminal, { columns: deed.columns, rows: deed.rows, scene });
  }

  read(terminal: number, data: string, world: World): void {
    this.#transcript.see(world);
    this.#active = this.#screens.get(terminal) ?? this.#active;
    const { scene } = this.#active;
    if (!scene) return;
    scene.output += data;
    if (scene.output.length > 2 * OUTPUT_MAX) scene.output = scene.output.slice(-OUTPUT_MAX);
  }
}
