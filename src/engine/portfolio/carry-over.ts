import { labOfStudent } from '../../drills/student-lab';
import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import { labKey } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import { sittingOf } from '../../lab/format/sitting-key';
import type { World } from '../../world/world';
import { orRefused } from '../class/refusal';
import { runOf } from '../class/run';
import type { Engine } from '../engine';
import { seedOf, switchLab } from '../labs/lab-switching';
import { slotOf } from '../persistence/lab-progress';
import type { LabState } from '../persistence/world-store';
import type { Branch, Moment, Origin } from '../replay/input-log';
import { labIdOf } from '../replay/lab-stage';
import { stageOf } from '../replay/stage-of';
import { sharesStart } from '../revisions/legacy';
import { moveRun } from '../revisions/move-run';
import { ownStartOf } from '../revisions/own-start';
import type { Checkpoint } from '../timeline/checkpoints';
import { markWithTest } from './completion';
import { compare, earlierAttempts, hasWork, isOwn, stateOf, workPrint } from './lab-work';

/** An imported lab's key changes with every edit. Each key is a version, and a learner's work follows them to the one they open. */

const filesOf = async ({ labSession }: Engine, lab: string) => (await labSession.catalogue.files?.(lab)) ?? {};

/**
 * Gives the version `key` the work of other versions with the same start. If each has work that the other lacks, both stay, and
 * the mark of `key` names the rival for the learner to choose. Of `keys`, the one that was opened last comes last.
 */
export async function carryOver(engine: Engine, key: string, keys: readonly string[], learner?: number): Promise<void> {
  if (sittingOf(key)) return;

  const { progress } = engine.persistence;
  await engine.persistence.restore(engine.lab);
  const files = await filesOf(engine, key);
  const versions = keys.filter((lab) => lab !== key && lab.startsWith(`${labIdOf(key)}@`) && !sittingOf(lab));
  let rival: string | undefined;

  for (const version of versions.toReversed()) {
    const { state, slot } = await ownState(engine, version, learner);
    const { movedWork, declinedWork } = entryOf(progress.marks, version) ?? {};
    const work = workPrint(state ?? {});
    progress.amend(version, { isOfOtherLearner: slot !== version || undefined });
    if (work === movedWork || work === declinedWork || (!state && slot !== version)) continue;
    progress.amend(version, { movedWork: undefined });

    if (state && hasWork(state)) {
      const before = await filesOf(engine, version);
      if (!('lab.yaml' in before)) continue;
      // The learner may never see this version's goals again, and what they earned by them still counts.
      if (slot === version && labRevision(before) !== labRevision(files)) await markWithTest(engine, version, state);
      if (!sharesStart(before, files)) continue;

      const { state: here } = await ownState(engine, key, learner);
      const isLeftOver = here && entryOf(progress.marks, key)?.movedWork === workPrint(here);
      const relation = compare(here, { run: state.moment ? runOf(state.moment) : null }, { isShifted: true });
      if (relation === 'conflict' && !isLeftOver) {
        rival ??= version;
        continue;
      }
      if (relation !== 'known') await moveWork(engine, version, key, learner, relation === 'conflict');
    }
    progress.amend(version, { movedWork: work });
  }
  if (versions.length > 0)
    progress.amend(key, { rival, movedWork: undefined, declinedWork: undefined, isOfOtherLearner: undefined });
}

/** Whether a student's work in the version `key` can go on in the lab `files`. Null if they draw that very version from it. */
export async function previewUpdate(engine: Engine, key: string, files: LabFiles, student: string) {
  const own = await labOfStudent(files, seedOf(student));
  return labKey(own) === key ? null : { keepsMachines: sharesStart(await filesOf(engine, key), own) };
}

/** Settles the open lab's rival. Work that is replaced becomes an undo step, and work that is declined stays in the list of labs. */
export async function chooseWork(engine: Engine, takesRival: boolean): Promise<void> {
  const { lab, persistence, labSession } = engine;
  const { progress, learner } = persistence;
  const rival = entryOf(progress.marks, lab ?? '')?.rival;
  if (lab === null || rival === undefined) return;

  const keys = labSession.catalogue.labs.map(({ id }) => id);
  const work = workPrint((await ownState(engine, rival, learner)).state ?? {});
  if (takesRival && keys.includes(rival)) await moveWork(engine, rival, lab, learner, true);
  progress.amend(rival, takesRival ? { movedWork: work } : { declinedWork: work });
  progress.amend(lab, { rival: undefined });

  await carryOver(engine, lab, keys, learner);
  await engine.settle();
  await engine.save();
}

async function moveWork(engine: Engine, from: string, to: string, learner: number | undefined, isUndoable: boolean) {
  const { progress } = engine.persistence;
  const source = await ownState(engine, from, learner);
  if (!source.state) return;
  const moved = await continued(engine, source.state, from, to);

  // Only a lab that is closed can be given another state.
  const isOpen = engine.lab === to;
  if (isOpen) await switchLab(engine, from);
  const { slot, state: here } = await ownState(engine, to, learner);
  const replaced = here && isUndoable ? [{ label: 'import', world: here.world, moment: here.moment }] : [];
  progress.put(slot, { ...moved, undo: [...(here ? earlierAttempts(here) : []), ...moved.undo, ...replaced] });

  // A mark describes whoever has the lab now, but a running exam's clock goes on for everybody.
  const mark = entryOf(progress.marks, from);
  const examEnds = { ...mark?.examEnds, ...entryOf(progress.marks, to)?.examEnds };
  const sittings = entryOf(progress.marks, to)?.sittings;
  if (mark && source.slot === from && slot === to)
    progress.mark(to, { ...mark, isEarlier: entryOf(progress.marks, to)?.isEarlier });
  progress.amend(to, { examEnds, sittings: sittings ?? mark?.sittings, movedWork: undefined });
  if (isOpen) await engine.openLab(to);
}

/** On a shared computer, a learner's work may have been put aside for someone else's. */
async function ownState(engine: Engine, lab: string, learner?: number) {
  const present = await stateOf(engine, lab);
  if (learner === undefined || !present || isOwn(present, learner)) return { slot: lab, state: present };
  const slot = slotOf(lab, learner);
  return { slot, state: await engine.persistence.progress.find(slot) };
}

async function continued(engine: Engine, state: LabState, from: string, to: string): Promise<LabState> {
  const before = await filesOf(engine, from);
  const revision = labRevision(before);
  if (revision === labRevision(await filesOf(engine, to))) return renamed(state, to);

  const run = state.moment && runOf(state.moment);
  const stage = stageOf(engine, engine.options.factory);
  const start = (run && (await ownStartOf(stage, run))) ?? before;
  const replayed = run && (await orRefused(() => moveRun(stage, run, { lab: to, revision, start })));
  if (!replayed || 'refused' in replayed) return { ...renamed(state, to), exam: null };
  return { world: replayed.closed, moment: replayed.moment, undo: [], exam: null, learner: state.learner };
}

function renamed({ world, moment, undo, redo, exam, learner }: LabState, key: string): LabState {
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
  const stepIn = (step: Checkpoint): Checkpoint => ({
    ...step,
    world: worldIn(step.world),
    moment: step.moment && momentIn(step.moment),
  });
  return {
    world: worldIn(world),
    moment: moment && momentIn(moment),
    undo: undo.map(stepIn),
    redo: redo?.map(stepIn),
    exam,
    learner,
  };
}
