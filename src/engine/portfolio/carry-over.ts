import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import { continuesStart } from '../../lab/format/repeated-start';
import { hasSameStart, labRevision } from '../../lab/format/revision';
import type { World } from '../../world/world';
import { orRefused } from '../class/refusal';
import { replayForOtherGoals } from '../class/reproduce-run';
import { runOf } from '../class/run';
import type { Engine } from '../engine';
import { slotOf } from '../persistence/lab-progress';
import type { LabState } from '../persistence/world-store';
import type { Branch, Moment, Origin } from '../replay/input-log';
import { labIdOf } from '../replay/lab-stage';
import { stageOf } from '../replay/stage';
import { compare, hasWork, isOwn, stateOf } from './lab-work';

/**
 * An imported lab's key changes with every edit. This gives the lab `key` the work that a learner did in another version with
 * the same start. `used` has the keys of imported labs, the one that was opened last at the end.
 */
export async function carryOver(engine: Engine, key: string, used: readonly string[], learner?: number): Promise<void> {
  const { persistence, labSession } = engine;
  await persistence.restore(engine.lab);
  const filesOf = async (lab: string) => (await labSession.catalogue.files?.(lab)) ?? {};
  const files = await filesOf(key);
  const here = await ownState(engine, key, learner);
  if (here.slot === engine.lab) return;
  const versions = used
    .slice(here.state ? used.indexOf(key) + 1 : 0)
    .filter((lab) => lab !== key && labIdOf(lab) === labIdOf(key));

  for (const version of versions.toReversed()) {
    const { state, slot } = await ownState(engine, version, learner);
    const before = await filesOf(version);
    if (!state || !hasWork(state) || !('lab.yaml' in before) || !continuesStart(before, files)) continue;
    const run = state.moment ? runOf(state.moment) : null;
    if (compare(here.state, { run }, { isShifted: !hasSameStart(before, files) }) !== 'newer') return;

    persistence.progress.put(here.slot, await continued(engine, renamed(state, key), before, files));
    const mark = entryOf(persistence.progress.marks, version);
    if (!mark) return;
    // A mark describes whoever has the lab now, but a running exam's clock goes on for everybody.
    const { examEnds = {}, ...progress } = mark;
    if (slot === version && here.slot === key) persistence.progress.mark(key, progress);
    for (const [name, end] of Object.entries(examEnds))
      if (persistence.progress.examEnd(key, name) === undefined) persistence.progress.setExamEnd(key, name, end);
    return;
  }
}

/** On a shared computer, a learner's work may have been put aside for someone else's. */
async function ownState(engine: Engine, lab: string, learner?: number) {
  const present = await stateOf(engine, lab);
  if (learner === undefined || !present || isOwn(present, learner)) return { slot: lab, state: present };
  const slot = slotOf(lab, learner);
  return { slot, state: await engine.persistence.progress.find(slot) };
}

/** A world remembers goals that were met or broken in the past. So for other goals, the work is replayed. */
async function continued(engine: Engine, state: LabState, before: LabFiles, files: LabFiles): Promise<LabState> {
  if (labRevision(before) === labRevision(files)) return state;

  const run = state.moment && runOf(state.moment);
  const stage = stageOf(engine, engine.options.factory);
  const replayed = run && (await orRefused(() => replayForOtherGoals(run, stage)));
  if (!replayed || 'refused' in replayed) return { ...state, exam: null };
  return { world: replayed.closed, moment: replayed.moment, undo: [], exam: null, learner: state.learner };
}

function renamed({ world, moment, undo, exam, learner }: LabState, key: string): LabState {
  const worldIn = (world: World): World => {
    const { lab } = world;
    return lab
      ? { ...world, lab: { ...lab, id: key, ...(lab.handedIn && { handedIn: worldIn(lab.handedIn) }) } }
      : world;
  };
  const originIn = (origin: Origin): Origin => {
    if ('from' in origin) return { ...origin, from: momentIn(origin.from) };
    return 'start' in origin ? { start: { ...origin.start, lab: key } } : { world: worldIn(origin.world) };
  };
  // Undo steps share their branches, and must go on sharing them in the store.
  const branches = new Map<Branch, Branch>();
  const momentIn = (moment: Moment): Moment => {
    const branch = branches.get(moment.branch) ?? { ...moment.branch, origin: originIn(moment.branch.origin) };
    branches.set(moment.branch, branch);
    return { ...moment, branch };
  };
  return {
    world: worldIn(world),
    moment: moment && momentIn(moment),
    undo: undo.map((step) => ({ ...step, world: worldIn(step.world), moment: step.moment && momentIn(step.moment) })),
    exam,
    learner,
  };
}
