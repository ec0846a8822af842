/** A figure's last frame has to explain its outcome, so it keeps what earlier frames showed and the cluster forgets. */
import { addScores } from '../../pacemaker/scheduler/model/score';
import type { HistoryEntry } from '../../world/history';
import type { LostScore, NodeView, PlacedService, PlacementView, RankingView, ScoreView } from './placement-view';

const stickinessIn = ({ terms }: ScoreView) => terms.find(({ kind }) => kind === 'stickiness')?.value ?? 0;

function withLeft(service: PlacedService, before: PlacedService | undefined): PlacedService {
  const candidates = [...(before?.machines ?? []), before?.left];

  return { ...service, left: candidates.find((machine) => machine && !service.machines.includes(machine)) };
}

function withFormerPriority(node: NodeView, before: NodeView | undefined): NodeView {
  return node.priority === 0 ? { ...node, formerPriority: before?.priority || before?.formerPriority } : node;
}

function withEarlierHold(node: NodeView, before: NodeView | undefined): NodeView {
  return before?.heldWrites && !node.heldWrites ? { ...node, heldWrites: 'earlier' } : node;
}

function lostScoreOf({ scores }: RankingView, before: LostScore | undefined): LostScore | undefined {
  const holder = scores.find((each) => stickinessIn(each) > 0);
  if (holder && !holder.isChosen && !holder.isRuledOut && holder.total >= 0)
    return { machine: holder.machine, total: holder.total, stickiness: stickinessIn(holder) };

  // Once the rest of that node's score has changed, the old comparison explains nothing.
  const now = scores.find(({ machine }) => machine === before?.machine);
  return now && before && addScores(now.total, before.stickiness) === before.total ? before : undefined;
}

const resourcesIn = (entries: readonly HistoryEntry[], wanted: HistoryEntry['kind']) =>
  entries.flatMap(({ kind, facts }) => (kind === wanted ? String(facts.resource) : []));

/** `before` is the previous frame's, and `entries` the history since the figure began. */
export function withTrail(
  placement: PlacementView,
  before: PlacementView | undefined,
  entries: readonly HistoryEntry[],
): PlacementView {
  const { services, nodes, ranking } = placement;
  const serviceBefore = ({ id }: PlacedService) => before?.services.find((each) => each.id === id);
  const nodeBefore = ({ machine }: NodeView) => before?.nodes.find((each) => each.machine === machine);

  return {
    ...placement,
    services: services.map((service) => withLeft(service, serviceBefore(service))),
    nodes: nodes.map((node) => withEarlierHold(withFormerPriority(node, nodeBefore(node)), nodeBefore(node))),
    ranking: ranking && { ...ranking, lost: lostScoreOf(ranking, before?.ranking?.lost) },
    turns: { start: resourcesIn(entries, 'resource.started'), stop: resourcesIn(entries, 'resource.stopped') },
  };
}
