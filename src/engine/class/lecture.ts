import * as z from 'zod/mini';
import { RELEASE } from '../../kernel/release';
import { runFormatOf } from '../../kernel/tool-set';
import { bytesOf, filesOf, type LabFiles } from '../../lab/format/files';
import { labKey, readLab } from '../../lab/format/read-lab';
import { studentEdition } from '../../lab/format/student-edition';
import type { World } from '../../world/world';
import type { Engine } from '../engine';
import type { ReplayDifference } from '../protocol';
import { type InputAction, releaseOf } from '../replay/input-log';
import { labIdOf } from '../replay/lab-stage';
import { recordOutcome } from '../replay/outcome';
import type { ReplayObserver } from '../replay/player';
import { differenceOf } from '../replay/reproduce';
import type { Stage } from '../replay/stage';
import { stageWithOwnStart } from '../revisions/own-start';
import { refuseSittingCopy } from '../sittings/access';
import { codeOf, readAs } from './code';
import { RefusalError } from './refusal';
import { reproduceRun, watchdog } from './reproduce-run';
import { formatSchema, hasItsFormat, momentOf, outcomeSchema, type Run, releaseSchema, runOf, runSchema } from './run';
import { type Step, Transcript } from './transcript';
import { worldPrintOf } from './world-print';

export const lectureSchema = z
  .object({
    quorate: z.literal('lecture'),
    format: formatSchema,
    release: z.optional(releaseSchema),
    /** The files of an imported lab. */
    files: z.optional(z.record(z.string(), z.string())),
    outcome: z.optional(outcomeSchema),
    worldPrint: z.string(),
    run: runSchema,
  })
  .check(hasItsFormat);

/** A step of a lecturer's run, with its terminal's output. */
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
  readonly difference?: ReplayDifference;
}

type StoredLecture = z.infer<typeof lectureSchema>;

/** The run so far as a code for others to follow. It has no solutions. Throws RefusalError. */
export async function recordLecture(engine: Engine, stage: Stage): Promise<string> {
  const { run, world } = await engine.act(() => ({
    run: runOf(engine.timeline.log.moment),
    world: engine.simulation.closed(),
  }));
  if (!run) throw new RefusalError('start');
  return codeOf(inStudentEdition(await lectureOf(run, world, stage), world));
}

/** `world` is where the run ends, with its terminals closed. */
export const lectureCode = async (run: Run, world: World, stage: Stage): Promise<string> =>
  codeOf(await lectureOf(run, world, stage));

async function lectureOf(run: Run, world: World, stage: Stage): Promise<StoredLecture> {
  const { lab } = run.start;
  refuseSittingCopy(lab);
  const verdicts = await (await stage.lab(world))?.grade(world);
  return {
    quorate: 'lecture',
    format: runFormatOf(run.start),
    release: RELEASE,
    files: lab !== null && lab !== labIdOf(lab) ? await stage.labs.files?.(lab) : undefined,
    outcome: verdicts && recordOutcome(verdicts),
    worldPrint: worldPrintOf(world),
    run,
  };
}

/** A lab's key depends on its files, so the run and its world get that of the student edition. */
function inStudentEdition(lecture: StoredLecture, world: World): StoredLecture {
  const { files, run } = lecture;
  if (!files || readLab(null, files).isStudentEdition) return lecture;

  const edition = studentEdition(files);
  const [from, to] = [JSON.stringify(run.start.lab), JSON.stringify(labKey(edition))];
  const moved = <Data>(data: Data): Data => JSON.parse(JSON.stringify(data).replaceAll(from, to));
  return { ...lecture, files: edition, run: moved(run), worldPrint: worldPrintOf(moved(world)) };
}

/** Replays a lecturer's run, leaving the student's own world alone. Throws RefusalError. */
export async function readLecture(
  code: string,
  stage: Stage,
  addLab: (files: LabFiles) => Promise<void>,
): Promise<Lecture> {
  const lecture = readAs(lectureSchema, code);
  const { files, worldPrint, outcome, run } = lecture;
  if (files) await addLab(filesOf(Object.entries(files).map(([path, content]) => [path, bytesOf(content)])));
  const made = await reproduceRun(run, worldPrint, {
    stage: stageWithOwnStart(stage, momentOf(run)),
    recorded: outcome,
    observe: (start) => new SceneRecorder(start),
    watchdog: watchdog(),
  });
  const { scenes, worlds } = made.observer;
  return {
    lab: run.start.lab,
    scenes,
    worlds: [...worlds, made.closed],
    // A class server's copy of a sitting has no world to compare with.
    ...(worldPrint !== '' && differenceOf(made, releaseOf(lecture), outcome)),
  };
}

/** Characters that are kept from the end of a command's output. */
const OUTPUT_MAX = 32_000;

interface Screen {
  columns: number;
  rows: number;
  scene?: Scene;
}

/** Cuts a replay into scenes. */
class SceneRecorder implements ReplayObserver {
  readonly scenes: Scene[] = [];
  readonly worlds: World[] = [];
  readonly #transcript: Transcript;
  readonly #screens = new Map<number, Screen>();
  /** The screen written to last. A shell echoes the Enter before it runs a line, so this is the command's screen. */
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

  onWorld(world: World): void {
    this.#transcript.onWorld(world);
    this.#before = world;
  }

  onAction(action: InputAction, world: World): void {
    this.onWorld(world);
    this.#transcript.onAction(action, world);
    if (action.kind !== 'open' && action.kind !== 'size') return;
    const scene = action.kind === 'size' ? this.#screens.get(action.terminal)?.scene : undefined;
    this.#screens.set(action.terminal, { columns: action.columns, rows: action.rows, scene });
  }

  onOutput(terminal: number, data: string, world: World): void {
    this.#transcript.onWorld(world);
    this.#active = this.#screens.get(terminal) ?? this.#active;
    const { scene } = this.#active;
    if (!scene) return;
    scene.output += data;
    if (scene.output.length > 2 * OUTPUT_MAX) scene.output = scene.output.slice(-OUTPUT_MAX);
  }
}
