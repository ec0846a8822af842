/**
 * Finds split brains in each side's starts and promotions. The scheduler reports none before the sides meet again, and
 * never a second promotion.
 */

import type { Run } from '../evidence/run';
import type { ResourceKind } from '../evidence/sightings';
import { between, lastBefore, NEVER } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { type NodeEvent, ofKind, type StoryEvent } from '../story/events';
import { clonedResources } from './clones';
import type { SplitBrain } from './split-brains';

/** Stamps may have whole seconds, and the nodes' clocks are only nearly alike. */
const SLACK_MS = 2_000;
/** The logs of one loss lie within this time. */
const LOSS_MS = 30_000;
/** The container of a bundle's replica, and the connection to it. */
const REPLICA = /-(?:podman|docker|rkt|bundle)-\d+$/;

interface Evidence {
  readonly events: readonly StoryEvent[];
  /** In the order of time. */
  readonly runs: readonly Run[];
  readonly facts: LogFacts;
  readonly kinds: ReadonlyMap<string, ResourceKind>;
}

/** `start` is a start or a promotion, and `held` the last sign of that role on a node that is out of contact. */
interface Takeover {
  readonly start: Run;
  readonly held: Run;
  readonly loss: NodeEvent;
}

export function overlapsOf(evidence: Evidence): SplitBrain[] {
  const { events, facts, kinds } = evidence;
  const losses = ofKind(events, 'node').filter(({ change }) => change === 'lost');
  if (losses.length === 0) return [];

  const cloned = clonedResources(facts);
  const scheduled = new Set(facts.of('action').map(({ instance }) => instance));
  const isCloned = (resource: string) => kinds.get(resource)?.isCloned ?? cloned.has(resource);

  return [...takeovers('start', losses, evidence), ...takeovers('promote', losses, evidence)].flatMap((takeover) => {
    const { start, held, loss } = takeover;
    const { resource, task } = start;
    if ((task === 'start' && isCloned(resource)) || wasReset(takeover, evidence)) return [];
    // Only the log of the side that took over shows that there was no fencing.
    if (!facts.isWhole(start.node) && !hasNoticed(takeover, facts)) return [];

    const isSingle = !REPLICA.test(resource) && (kinds.has(resource) || scheduled.has(resource));
    return {
      ...{ loss, start, finding: null },
      ...spanOf(takeover, evidence),
      mayBeCloned: task === 'start' && !isSingle,
      sources: [...start.sources, ...held.sources],
    };
  });
}

const endsRole = (task: string, run: Run) =>
  /^(?:stop|migrate_to)$/.test(run.task) ||
  (task === 'promote' && (run.task === 'demote' || run.task === 'start')) ||
  run.result === 'not running';

function showsRole(task: string, run: Run): boolean {
  if (run.isFailure) return false;
  if (task === 'promote') return run.task === 'promote' || /^(?:promoted|master)$/.test(run.result);

  return /^(?:start|migrate_from|monitor)$/.test(run.task) && run.result === 'ok';
}

function takeovers(task: 'start' | 'promote', losses: readonly NodeEvent[], { runs, facts }: Evidence): Takeover[] {
  const found: Takeover[] = [];
  /** By resource and node. */
  const holders = new Map<string, Map<string, Run>>();
  /** Those that one partition has given this role on several nodes, as with two primaries. */
  const shared = new Set<string>();

  for (const run of runs) {
    const own = holders.get(run.resource) ?? new Map<string, Run>();
    holders.set(run.resource, own);
    if (endsRole(task, run)) own.delete(run.node);
    if (!showsRole(task, run)) continue;

    const others = run.task === task && !own.has(run.node) ? [...own.values()] : [];
    for (const held of others) {
      const loss = lossOf(held.node, run, losses, facts);
      if (loss) {
        if (!shared.has(run.resource)) found.push({ start: run, held, loss });
      } else if (facts.isWhole(held.node)) shared.add(run.resource);
      // The end of that role is missing from the files.
      else own.delete(held.node);
    }
    own.set(run.node, run);
  }
  return found;
}

/** The loss of a node that the side of `run` has not seen since. */
function lossOf(node: string, run: Run, losses: readonly NodeEvent[], facts: LogFacts): NodeEvent | undefined {
  const seen = lastBefore(facts.of('peer'), run.time + 1, (each) => each.witness === run.node && each.node === node);
  if (!seen || seen.isMember) return undefined;

  return between(losses, seen.time - LOSS_MS, seen.time + LOSS_MS).findLast((loss) => loss.node === node);
}

/** A machine that was frozen or had crashed doesn't notice the loss. */
const hasNoticed = ({ start, held, loss }: Takeover, facts: LogFacts) =>
  between(facts.of('peer'), (loss.silentAt ?? loss.time) - SLACK_MS, start.time + SLACK_MS).some(
    ({ witness, node, isMember }) => witness === held.node && node === start.node && !isMember,
  );

/** When a node was fenced or booted. */
const resetsOf = (node: string, events: readonly StoryEvent[]): number[] =>
  events.flatMap((event) => {
    if (event.kind === 'node') return event.node === node && event.change === 'booted' ? event.time : [];
    const isDone = event.kind === 'fencing' && /^(?:done|confirmed)$/.test(event.outcome);

    return isDone && event.node === node ? (event.doneAt ?? event.time) : [];
  });

function wasReset(takeover: Takeover, { events, facts }: Evidence): boolean {
  const { start, held } = takeover;
  const since = resetsOf(held.node, events).filter((time) => time > held.time);
  if (since.some((time) => time <= start.time + SLACK_MS)) return true;

  // Its log breaks off before the start, and goes on with a boot.
  const boot = facts.of('boot').find(({ witness, time }) => witness === held.node && time > held.time);
  return boot !== undefined && (boot.previous ?? 0) < start.time && !hasNoticed(takeover, facts);
}

function spanOf(takeover: Takeover, { events, runs, facts }: Evidence) {
  const { start, held } = takeover;
  const nodes = [start.node, held.node];
  const end = between(runs, start.time, NEVER).find(
    (run) => run !== start && run.resource === start.resource && nodes.includes(run.node) && endsRole(start.task, run),
  );
  const resets = nodes.flatMap((node) => resetsOf(node, events)).filter((time) => time > start.time);
  const upsets = between(facts.of('start', 'boot', 'stall', 'daemon'), takeover.loss.time, NEVER)
    .filter(({ witness }) => nodes.includes(witness))
    .map(({ kind, time, previous }) => (kind === 'boot' ? (previous ?? 0) : time));

  const endedAt = Math.min(end?.began ?? end?.time ?? NEVER, ...resets, ...upsets);
  const watchedTo = Math.min(...nodes.map((node) => facts.coverage.get(node)?.watched.to ?? 0));
  const minMs = Math.max(0, Math.min(endedAt, watchedTo) - start.ended.latest);
  // The lost node's side has dealt with the loss, and has left the resource where it was.
  const wasKept =
    endedAt === NEVER &&
    watchedTo >= start.time &&
    between(facts.of('transition-end'), takeover.loss.time, NEVER).some(
      ({ witness, isComplete }) => isComplete && witness === held.node,
    );
  const isProven =
    hasNoticed(takeover, facts) && nodes.every((node) => facts.isWhole(node)) && (minMs > SLACK_MS || wasKept);

  return { isProven, minMs: isProven ? minMs : 0, isOngoing: !end && resets.length === 0 };
}
