import { toolSetOf } from '../../kernel/tool-set';
import { sittingOf } from '../../lab/format/sitting-key';
import { installedPcs } from '../../machine/packages/updates';
import type { CommandView } from '../../views/command-view';
import { locksCauses } from '../../views/stage/stage-view';
import type { EngineContext } from '../context';
import { isOutdated } from '../exam/tested-work';
import { offersCauses } from '../explain/offers-causes';
import { NO_ORDERS } from '../orders/orders-feed';
import { isUntouched } from '../replay/input-log';
import type { PublicView } from '../view';
import { accountViews } from './account-feed';
import { concealed, withoutLosses, withoutLostFiles, withoutVerdict } from './concealment';

const NO_LOCKS: PublicView['locked'] = [];

/** In a drill or a challenge, finding the cause is the student's task. */
const withholdsCauses = ({ world, lab, labSession }: EngineContext): boolean =>
  (lab !== null && labSession.mode === 'challenge') || locksCauses(world.lab?.locked ?? NO_LOCKS);

/** A test gives no more help with a command than with a failure. */
const showsEffects = (engine: EngineContext): boolean =>
  !withholdsCauses(engine) && (engine.lab === null || engine.labSession.view?.findsCauses === true);

/** An exam with a fault to find, until its result is shown. Before its lab has loaded, any timed lab may be one. */
function withholdsVerdict({ world: { lab }, labSession, examClock, sittingAccess }: EngineContext): boolean {
  if (lab?.deadline === undefined || !lab.locked?.includes('causes')) return false;
  return labSession.lab?.id !== lab.id || examClock.isRunning || !!examClock.withheld || sittingAccess.isSealed;
}

const labTextOf =
  ({ labSession, world }: EngineContext) =>
  () =>
    labSession.lab?.text('en', world) ?? '';

export const commandsOf = (engine: EngineContext): CommandView[] =>
  showsEffects(engine) ? engine.typedLines.views(engine.world, labTextOf(engine)) : [];

/** Whether the lab may still ask for a figure that the stage would give away. */
function awaitsAnswer({ labSession: { lab, view } }: EngineContext): boolean {
  if (!view) return !!lab;
  const isMet = (id: string) => view.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  return view.goals.some(({ id, question }) => question && !question.choices?.length && !isMet(id));
}

/** Collects everything that the page displays. */
export function publicViewOf(engine: EngineContext): PublicView {
  const { displayedWorld: world, projector, timeline, persistence, labSession } = engine;
  const { checkpoints, progress, exam } = persistence;
  const undo = checkpoints.newest;
  const lab = labSession.view;
  // Also before a new world is first graded, or the page would show the guided text and so end a challenge.
  const hasChallenge = lab?.hasChallenge ?? labSession.lab?.display?.(engine.world).hasChallenge;
  const { endsAt, isPractice, withheld } = engine.examClock;
  const { isSealed, isLocked } = engine.sittingAccess;
  // A world whose time has run out is graded all the same.
  const ungraded = (withheld || isSealed) &&
    (lab?.isOver || lab?.isGrading) && { isOver: false, isGrading: false, verdicts: [] };
  const { labs } = labSession.catalogue;
  const earlier =
    labSession.playback && !timeline.shown ? labSession.playback.leadingTo(world) : timeline.leadingTo(world);
  const hidesLosses = withholdsCauses(engine) || awaitsAnswer(engine);
  const machines = projector.machines(world);
  const resources = projector.resources(world);
  const clients = projector.clients(world, earlier);
  const view: PublicView = {
    world: world.name,
    tools: toolSetOf(world),
    pcs: installedPcs(toolSetOf(world), Object.values(world.machines)),
    clock: {
      now: world.now,
      epoch: world.epoch,
      ...engine.loop.view,
      speed: (labSession.playback?.clock ?? engine.loop).speed,
    },
    machines,
    networks: projector.networks(world),
    ...resources,
    ...clients,
    ...accountViews(engine, world, earlier, hidesLosses),
    mechanism: projector.mechanism(world),
    roles: hidesLosses ? withoutLosses(projector.roles(world)) : projector.roles(world),
    disks: hidesLosses ? withoutLostFiles(projector.disks(world)) : projector.disks(world),
    ...NO_ORDERS,
    faults: projector.faults(world),
    blocks: projector.blocks(world),
    lastCommand:
      world === engine.world && showsEffects(engine) ? engine.typedLines.latest(world, labTextOf(engine)) : null,
    refusals: world === engine.world ? engine.refusals.viewsOf(world) : [],
    repairs: projector.repairs(world),
    locked: engine.world.lab?.locked ?? NO_LOCKS,
    stage: locksCauses(engine.world.lab?.locked ?? NO_LOCKS)
      ? null
      : engine.stage.viewOf(world, withholdsCauses(engine), clients.health.issues),
    undo: undo ? { label: undo.label, count: checkpoints.count } : null,
    hasWork: !isUntouched(timeline.log.branch),
    past: timeline.past,
    playback: labSession.playback?.view ?? null,
    timelineRevision: timeline.revision,
    saving: persistence.view,
    labs,
    labId: engine.lab,
    lab: lab && {
      ...lab,
      hints: engine.explainer?.withHints(lab.hints) ?? lab.hints,
      hasChallenge,
      ...(offersCauses(engine) && { offersCauses: true }),
      exam,
      ...(exam && isOutdated(exam, checkpoints) && { isExamOutdated: true }),
      endsAt,
      ...(isPractice && { isPractice }),
      withheld,
      ...(sittingOf(lab.id) && { sitting: isSealed ? 'sealed' : 'review' }),
      ...ungraded,
    },
    isOutsideLabs: engine.lab === null,
    isExamLocked: isLocked,
    unknownLab: labs.some(({ id }) => id === engine.lab) ? null : engine.lab,
    marks: progress.marks,
  };

  const orders = hidesLosses ? NO_ORDERS : engine.orders.viewOf(view);
  const shown = concealed(engine.world, { ...view, ...orders }, withholdsCauses(engine));
  return withholdsVerdict(engine) ? withoutVerdict(shown) : shown;
}
