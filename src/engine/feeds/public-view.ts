import { toolSetOf } from '../../kernel/tool-set';
import { installedPcs } from '../../machine/packages/updates';
import type { CommandView } from '../../views/command-view';
import type { EngineContext } from '../context';
import { isOutdated } from '../exam/tested-work';
import { withBlamedTicks } from '../labs/blamed-ticks';
import { declaredServiceOf } from '../labs/declared-service';
import { NO_ORDERS } from '../orders/orders-feed';
import { isUntouched } from '../replay/input-log';
import type { PublicView } from '../view';
import { accountViews } from './account-feed';
import { concealed, withoutLosses, withoutLostFiles } from './concealment';

const NO_LOCKS: PublicView['locked'] = [];

const labTextOf =
  ({ labSession, world }: EngineContext) =>
  () =>
    labSession.lab?.text('en', world) ?? '';

export const commandsOf = (engine: EngineContext): CommandView[] =>
  engine.policy.showsEffects ? engine.typedLines.views(engine.world, labTextOf(engine)) : [];

/** Whether the lab may still ask for a figure that the stage would give away. */
function awaitsAnswer({ labSession: { lab, view } }: EngineContext): boolean {
  if (!view) return !!lab;
  const isMet = (id: string) => view.verdicts.some(({ goal, verdict }) => goal === id && verdict === 'met');
  return view.goals.some(({ id, question }) => question && !question.choices?.length && !isMet(id));
}

/** Collects everything that the page displays. */
export function publicViewOf(engine: EngineContext): PublicView {
  const { displayedWorld: world, projector, timeline, persistence, labSession, policy } = engine;
  const { checkpoints, progress, exam } = persistence;
  const undo = checkpoints.newest;
  const lab = labSession.view;
  // Also before a new world is first graded, or the page would show the guided text and so end a challenge.
  const hasChallenge = lab?.hasChallenge ?? labSession.lab?.display?.(engine.world).hasChallenge;
  const { endsAt, withheld } = engine.examClock;
  // A world whose time has run out is graded all the same.
  const ungraded = !policy.showsResult &&
    (lab?.isOver || lab?.isGrading) && { isOver: false, isGrading: false, verdicts: [] };
  const { labs } = labSession.catalogue;
  const earlier =
    labSession.playback && !timeline.shown ? labSession.playback.leadingTo(world) : timeline.leadingTo(world);
  const hidesLosses = !policy.showsDiagnosis || awaitsAnswer(engine);
  const machines = projector.machines(world);
  const resources = projector.resources(world);
  const definition = labSession.lab?.variantFor?.(engine.world);
  const clients = projector.clients(world, earlier, definition && declaredServiceOf(definition, policy.showsTrials));
  const view: PublicView = {
    world: world.name,
    tools: toolSetOf(world),
    usesCrm: world.rehearsal?.usesCrm === true,
    mayBeReal: world.rehearsal || world.ownSite ? true : undefined,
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
    storage: projector.storage(world),
    ...NO_ORDERS,
    faults: projector.faults(world),
    blocks: projector.blocks(world),
    lastCommand:
      world === engine.world && policy.showsEffects ? engine.typedLines.latest(world, labTextOf(engine)) : null,
    refusals: world === engine.world ? engine.refusals.viewsOf(world) : [],
    repairs: projector.repairs(world),
    locked: engine.world.lab?.locked ?? NO_LOCKS,
    policy,
    stage: policy.showsSettings ? engine.stage.viewOf(world, !policy.showsDiagnosis, clients.health.issues) : null,
    undo: undo ? { label: undo.label, count: checkpoints.count } : null,
    redo: checkpoints.next?.label ?? null,
    hasWork: !isUntouched(timeline.log.branch),
    past: timeline.past,
    playback: labSession.playback?.view ?? null,
    timelineRevision: timeline.revision,
    saving: persistence.view,
    recheck: engine.recheck.notice,
    labs,
    labId: engine.lab,
    lab: lab && {
      ...lab,
      hints: engine.explainer?.withHints(lab.hints) ?? lab.hints,
      hasChallenge,
      exam,
      ...(exam && isOutdated(exam, checkpoints) && { isExamOutdated: true }),
      endsAt,
      withheld,
      ...ungraded,
    },
    isOutsideLabs: engine.lab === null,
    cluster: persistence.clusters.open ?? null,
    clusters: persistence.clusters.own,
    unknownLab: labs.some(({ id }) => id === engine.lab) ? null : engine.lab,
    marks: progress.marks,
  };

  const orders = policy.showsOrders && !hidesLosses ? engine.orders.viewOf(view) : NO_ORDERS;
  const shown = concealed(
    engine.world,
    { ...view, ...orders, lab: view.lab && withBlamedTicks(view.lab, orders.orders?.orders ?? []) },
    policy,
  );
  return engine.placement.addTo(shown, world);
}
