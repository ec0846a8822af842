import { HandlerError } from '../../kernel/kernel';
import { withLabelEnforcement } from '../../kernel/label-enforcement';
import { seedRandom } from '../../kernel/random';
import { entryOf } from '../../kernel/records';
import type { Pause } from '../../kernel/runtime';
import { toolSetOf } from '../../kernel/tool-set';
import { FileError } from '../../machine/errno';
import { writeFile } from '../../machine/files';
import type { CommandResult } from '../../shell/command';
import { approachDeadline } from '../../simulation/deadline';
import { parseWorld, SavedWorldError } from '../../simulation/saved-world';
import { SCRIPTS } from '../../simulation/scripts/mistakes';
import { firstOutputLine, Sandbox } from '../../simulation/scripts/sandbox';
import { isDirective } from '../../simulation/scripts/script';
import { withToolSet } from '../../simulation/tool-set';
import { MistakeError } from '../../text/mistake';
import type { Machine } from '../../world/machine';
import type { ToolSetName } from '../../world/tool-set';
import type { World } from '../../world/world';
import { bytesOf } from '../format/files';
import { LIMITS } from '../format/limits';
import { FIELDS, FILES, unknown } from '../format/mistakes';
import type { Lab, Script } from '../format/model';
import { LabError, placed } from '../format/problem';
import { SEALED_START, sittingOf } from '../format/sitting-key';
import { machinesOf, performAction } from '../grading/actions';
import { comparesWithSetup, comparesWithStart, progressAtStart } from './progress';
import { withIntendedStart } from './released-setup';
import { rememberStart } from './starts';
import { storedWorld } from './store';
import { withoutSetupTraces, withoutTypedHistory } from './typed-history';
import { allWorldNames, startWorld, UnknownWorldError } from './worlds';

const SETTLE_MS = 60_000;

/** Looks up a lab by id, for labs that start where another ends. */
export type FindLab = (id: string) => Promise<Lab>;

export interface SetupObserver {
  /** Receives the last world of each instant of the set-up. */
  readonly onMoment?: (world: World) => void;
  /** Receives the world after `before.sh`, and after each fault. */
  readonly onStage?: (world: World) => void;
  /** Awaited after each command of `before.sh` and each fault. */
  readonly onProgress?: (done: number, of: number) => unknown;
  /** Lets other work run in the middle of a command. */
  readonly pause?: Pause;
}

/**
 * Builds the world that a lab starts in. The base is its named world, or the result of the first solution of the lab it
 * follows. Its files, `before.sh` and faults are then applied. `dependents` lists the labs being built on top of this
 * one, to detect cycles. The set-up uses the lab's own tool set, or else the course's. Throws LabError.
 */
export async function labWorld(
  template: Lab,
  seed: number,
  find: FindLab,
  dependents: readonly string[] = [],
  observer: SetupObserver = {},
): Promise<World> {
  if (sittingOf(template.id) && template.world === SEALED_START)
    return (await import('./sealed-start')).sealedStartOf(template);

  const lab = template.variant(seed);
  const { source, after, minutes } = lab;
  const origin = await placed(source.place([after === null ? 'world' : 'after']), () =>
    after === null ? namedWorld(lab, seed) : solvedWorld(after, seed, find, dependents),
  );
  const base = await withToolSet(withLabelEnforcement(origin, lab.enforcesLabels), lab.tools);
  if (toolSetOf(base) !== toolSetOf(lab))
    throw new LabError([source.problem([after === null ? 'world' : 'after'], FIELDS.otherTools(toolSetOf(base)))]);
  const isCompared = comparesWithSetup(lab);
  const stages: World[] = [];
  const onStage = (world: World) => {
    stages.push(world);
    observer.onStage?.(world);
  };
  const prepared = await preparedWorld(lab, base, isCompared ? { ...observer, onStage } : observer);
  if (isCompared) setups.set(lab, { seed, stages: [stages[0] ?? base, ...stages.slice(1)] });
  const progress = progressAtStart(lab, prepared, seed);
  const world = { ...(hidesSetup(lab) ? withoutSetupTraces(base, prepared) : prepared), lab: progress };
  rememberStart(lab, world);
  if (minutes === null) return world;
  const limit = { deadline: world.now + Math.ceil(minutes * 60_000), ...(lab.freeWaits && { freeWaits: true }) };
  const timed = new Sandbox({ ...world, lab: { ...progress, ...limit } });
  timed.runtime.transact(approachDeadline);
  return timed.world;
}

/** Students are to find what is wrong by themselves. A drill keeps the record for its debrief, and hides it with `causes`. */
const hidesSetup = ({ locked, aged }: Lab): boolean =>
  aged.length > 0 || (locked.includes('diagnosis') && !locked.includes('causes'));

/**
 * A lab's start world for a student who chose `tools`. The choice is applied after the set-up, so that the set-up scripts of
 * a lab run with the tools that they were written for.
 */
export const withChosenTools = (lab: Lab, start: World, tools?: ToolSetName): Promise<World> =>
  withToolSet(start, lab.tools ?? tools);

/** The healthy world after `before.sh`, then that after each fault. */
export type SetupStages = readonly [World, ...World[]];

const setups = new WeakMap<Lab, { readonly seed: number; readonly stages: SetupStages }>();

/** How a world of a drill, or of a lab with `noWorse`, began. The stages aren't saved with it, so after a reload they are built again. */
export async function setupStagesOf(lab: Lab, world: World): Promise<SetupStages> {
  const seed = world.lab?.setupSeed ?? 1;
  const variant = lab.variant(seed);
  if (setups.get(variant)?.seed !== seed) await labWorld(variant, seed, () => Promise.resolve(variant));
  const stages = setups.get(variant)?.stages as SetupStages;
  const withSameTools: [World, ...World[]] = [...stages];
  for (const [at, stage] of stages.entries()) withSameTools[at] = await withToolSet(stage, world.tools);
  return withSameTools;
}

/**
 * The seed alone may be the one that built the world, and a repeated DRBD UUID hides a split brain. Work that is compared with
 * its start may have been stored, so such a start must stay as it was.
 */
function reseeded(exported: World, lab: Lab, seed: number): World {
  const isFresh = !comparesWithStart(lab);
  return { ...exported, random: seedRandom(isFresh ? seed ^ exported.random[0] : seed) };
}

async function namedWorld(lab: Lab, seed: number): Promise<World> {
  const { world: name, topology, files } = lab;
  if (topology) return (await import('./declared-world')).declaredWorld(name, topology, seed);
  try {
    if (!Object.hasOwn(files, name)) return await startWorld(name, seed);
    const bytes = bytesOf(entryOf(files, name) as string);
    const { gunzip } = await import('../format/pack');
    const text = bytes[0] === 0x1f ? gunzip(bytes, name, LIMITS.world, FILES.world('gzip')) : bytes;
    const world = reseeded(parseWorld(new TextDecoder().decode(text)), lab, seed);
    (await import('../../simulation/validation/validate-world')).validateWorld(world);
    // Run a supplied world briefly, to check that it works.
    await new Sandbox(world).wait(SETTLE_MS);
    return new Sandbox(withoutTypedHistory(world)).world;
  } catch (error) {
    if (error instanceof SavedWorldError || error instanceof HandlerError)
      throw new MistakeError(FILES.world(error.message));
    if (!(error instanceof UnknownWorldError)) throw error;
    const saved = Object.keys(files).filter((path) => /\.json(\.gz)?$/.test(path));
    throw new MistakeError(
      name.includes('.') ? unknown('file', name, saved) : unknown('start world', name, await allWorldNames()),
    );
  }
}

async function solvedWorld(id: string, seed: number, find: FindLab, dependents: readonly string[]): Promise<World> {
  if (dependents.includes(id)) throw new MistakeError(FIELDS.circle([...dependents, id]));
  try {
    const lab = (await find(id)).variant(seed);
    if (lab.isStudentEdition) throw new MistakeError(FIELDS.studentEdition());
    const start = await labWorld(lab, seed, find, [...dependents, id]);
    const solution = lab.solutions[0] as Script;

    return await storedWorld({ builder: 'lab-world', inputs: { start, solution } }, async () => {
      const sandbox = new Sandbox(start);
      await runScript(sandbox, solution);
      return sandbox.world;
    });
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(
      error.problems.map((each) => (each.file.startsWith('../') ? each : { ...each, file: `../${id}/${each.file}` })),
    );
  }
}

async function preparedWorld(lab: Lab, base: World, observer: SetupObserver): Promise<World> {
  const { handouts, before, faults, aged } = lab;
  if (handouts.length === 0 && !before && faults.length === 0) return base;

  const build = () => applySetup(lab, base, observer);
  if (observer.onMoment || observer.onProgress || observer.onStage) return build();
  return storedWorld(
    { builder: 'lab-world', inputs: { base, handouts, before, faults, ...(aged.length > 0 && { aged }) } },
    build,
  );
}

async function applySetup(
  { handouts, before, faults, aged, source }: Lab,
  base: World,
  { onMoment, onProgress, onStage, pause }: SetupObserver,
): Promise<World> {
  const sandboxOf = (world: World) => {
    const sandbox = new Sandbox(world);
    if (pause) sandbox.runtime.pause = pause;
    if (onMoment) sandbox.runtime.onLeave = onMoment;
    return sandbox;
  };

  let sandbox = sandboxOf(base);
  for (const [at, handout] of handouts.entries())
    await placed(source.place(['files', at]), async () => installHandout(sandbox, handout));
  let done = 0;
  const advance = () => onProgress?.(++done, (before?.steps.length ?? 0) + faults.length);
  if (before)
    await runScript(sandbox, withIntendedStart(before), (command, result) => {
      mustSucceed(command, result);
      return advance();
    });
  if (aged.length > 0) sandbox = sandboxOf((await import('./aged')).aged(base, sandbox.world, aged));
  onStage?.(sandbox.world);
  for (const [at, action] of faults.entries()) {
    await placed(source.place(['faults', at]), async () => {
      for (const machine of machinesOf(action)) mustExist(sandbox, machine);
      const result = await performAction(sandbox, action);
      if (result && 'run' in action) mustSucceed(action.run.command, result);
      await advance();
    });
    onStage?.(sandbox.world);
  }
  return sandbox.world;
}

function installHandout(
  sandbox: Sandbox,
  { from, machine, to = '/root/', mode = '644', content }: Lab['handouts'][number],
): void {
  if (machine === undefined) return;
  mustExist(sandbox, machine);
  const path = to.endsWith('/') ? to + from.split('/').at(-1) : to;
  try {
    sandbox.runtime.transact(({ machines, epoch, now }) => {
      writeFile(entryOf(machines, machine) as Machine, path, content, {
        time: epoch + now,
        mode: Number.parseInt(mode, 8),
        makeParents: true,
      });
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    throw new MistakeError(SCRIPTS.impossible(`${path}: ${error.text}`));
  }
}

function mustExist({ world: { machines } }: Sandbox, name: string): void {
  if (!Object.hasOwn(machines, name)) throw new MistakeError(unknown('machine', name, Object.keys(machines)));
}

/** A failed set-up command is an error, since the lab wouldn't start in the state its author intended. */
function mustSucceed(command: string, result: CommandResult): void {
  if (result.status === 124) throw new MistakeError(SCRIPTS.endless());
  if (result.status !== 0) throw new MistakeError(SCRIPTS.failed(command, result.status, firstOutputLine(result)));
}

/** Runs a script, then lets the world settle. */
async function runScript(
  sandbox: Sandbox,
  { file, steps }: Script,
  check?: (command: string, result: CommandResult) => unknown,
): Promise<void> {
  for (const step of steps) {
    await placed({ file, line: step.line }, async () => {
      if (!isDirective(step)) mustExist(sandbox, step.machine);
      const result = await sandbox.step(step);
      await check?.(step.command, result);
    });
  }
  await placed({ file, line: steps.at(-1)?.line ?? 1 }, () => sandbox.wait(SETTLE_MS));
}
