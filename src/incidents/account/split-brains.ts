/** Traces a resource that the scheduler found active on several nodes back to the loss of contact that let it start twice. */

import type { Run } from '../evidence/run';
import { between, byTime, lastBefore, NEVER, type Source } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { type NodeEvent, ofKind, type ResourceEvent, type StoryEvent } from '../story/events';

export interface SplitBrain {
  /** Of the node that already had the resource. */
  readonly loss: NodeEvent;
  /** The start or promotion on the other side. */
  readonly start: Run;
  /** Null if the scheduler didn't report it. */
  readonly finding: ResourceEvent | null;
  /** The logs of both nodes show it in that role at the same time. */
  readonly isProven: boolean;
  /** For how long it certainly was. */
  readonly minMs: number;
  /** The files show no end of it. */
  readonly isOngoing?: boolean;
  /** Nothing shows that the resource belongs on one node only. */
  readonly mayBeCloned?: boolean;
  readonly sources: readonly Source[];
}

type Suspicion = Pick<SplitBrain, 'loss' | 'start'> & { readonly finding: ResourceEvent };

/** Stamps may have whole seconds, and the nodes' clocks are only nearly alike. */
const SLACK_MS = 2_000;
/** The scheduler runs within this time after the sides have met, the election of a DC included. */
const ELECTION_MS = 90_000;

const showsRunning = ({ task, result }: Run) => task !== 'stop' && result === 'ok';

/** `events` and `runs` are in the order of time. */
export function splitBrainsOf(events: readonly StoryEvent[], runs: readonly Run[], facts: LogFacts): SplitBrain[] {
  const findings = ofKind(events, 'resource').filter(({ change }) => change === 'multiple-active');
  if (findings.length === 0) return [];

  const runsOf = Map.groupBy(runs, ({ resource }) => resource);
  const losses = ofKind(events, 'node').filter(({ change }) => change === 'lost');

  return findings.flatMap((finding) => {
    const own = runsOf.get(finding.resource) ?? [];
    const start = lastBefore(own, finding.time - SLACK_MS, (run) => run.task === 'start' && !run.isFailure);
    if (!start) return [];

    const lastLosses = new Map(between(losses, 0, start.time + SLACK_MS).map((loss) => [loss.node, loss]));
    lastLosses.delete(start.node);

    for (const loss of lastLosses.values()) {
      const suspicion = { loss, start, finding };
      const reunion = reunionOf(suspicion, events, facts);
      if (!reunion || wasReset(suspicion, events) || !bothKeptIt(suspicion, own, facts)) continue;

      const sources = [...start.sources, ...finding.sources, ...reunion];
      const minMs = provenMs(suspicion, own, facts);
      return { ...suspicion, isProven: minMs >= 1_000, minMs, sources };
    }
    return [];
  });
}

/** The evidence that the lost node came back after the start and just before the finding; null if it didn't. */
function reunionOf(
  { loss, start, finding }: Suspicion,
  events: readonly StoryEvent[],
  facts: LogFacts,
): Source[] | null {
  const until = finding.time + SLACK_MS;
  // Where both sides carried on, no event tells that either joined.
  const logged = between(facts.of('peer'), loss.time, until)
    .filter(({ isMember }) => isMember)
    .map(({ node, time, source }) => ({ node, time, sources: [source] }));
  const told = ofKind(between(events, loss.time, until), 'node').filter(({ change }) => change === 'joined');

  const back = [...logged, ...told].sort(byTime).find(({ node }) => node === loss.node);
  if (!back || back.time < (start.began ?? start.time) || finding.time - back.time > ELECTION_MS) return null;

  const unread = between(facts.unrecognised, back.time - SLACK_MS, until);
  return [...back.sources, ...unread.filter(({ text }) => text.startsWith('Another DC detected'))];
}

/** What runs on a node after a fencing or a boot was started again, and not left over from before the loss. */
function wasReset({ loss, finding }: Suspicion, events: readonly StoryEvent[]): boolean {
  return between(events, (loss.silentAt ?? loss.time) - SLACK_MS, finding.time - SLACK_MS).some((event) =>
    event.kind === 'fencing'
      ? event.node === loss.node && event.outcome === 'done'
      : event.kind === 'node' && event.node === loss.node && event.change === 'booted',
  );
}

/** Whether the finding is about these two nodes, and neither is known to have been without the resource meanwhile. */
function bothKeptIt({ loss, start, finding }: Suspicion, runs: readonly Run[], facts: LogFacts): boolean {
  return [loss.node, start.node].every((node) => {
    const own = runs.filter((run) => run.node === node);
    const before = between(own, 0, start.time).slice(-1);
    const known = [...before, ...between(own, start.time + 1, finding.time - SLACK_MS)];
    if (!known.every(showsRunning)) return false;
    if (finding.nodes.length > 0) return finding.nodes.includes(node);

    // The scheduler's line names no nodes, but its recovery stops the resource on each of them.
    const [next] = between(own, finding.time - SLACK_MS, finding.time + ELECTION_MS);
    return known.length > 0 || next?.task === 'stop' || facts.nodes.length === 2;
  });
}

/** Only a node's own log shows that it ran on while it was out of contact. */
function provenMs({ loss, start, finding }: Suspicion, runs: readonly Run[], facts: LogFacts): number {
  const upsets = between(facts.of('start', 'boot', 'stall', 'daemon'), loss.time, finding.time);
  const ranOn = (node: string) => {
    const watched = facts.coverage.get(node)?.watched;
    const isCovered = watched && watched.from <= start.time && watched.to >= finding.time - SLACK_MS;
    return isCovered && facts.isWhole(node) && !upsets.some(({ witness }) => witness === node);
  };
  // A machine that was frozen notices the loss only when it wakes.
  const hasNoticed = between(facts.of('peer'), (loss.silentAt ?? loss.time) - SLACK_MS, start.time + SLACK_MS).some(
    ({ witness, node, isMember }) => witness === loss.node && node === start.node && !isMember,
  );
  if (!hasNoticed || !ranOn(loss.node) || !ranOn(start.node)) return 0;

  const stop = between(runs, start.time + 1, NEVER).find(({ task }) => task === 'stop');
  return Math.max(0, Math.min(finding.time, stop?.began ?? stop?.time ?? NEVER) - start.ended.latest);
}
