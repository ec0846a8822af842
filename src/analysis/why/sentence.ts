import { rcText } from '../../pacemaker/exit-status';
import type { Choice, Failure, Outcome, ResourceExplanation, RuledOut, Why } from '../../pacemaker/explain/index';
import { Exit } from '../../pacemaker/scheduler/model/history';
import { INFINITY } from '../../pacemaker/scheduler/model/score';
import type { ScoreTerm } from '../../pacemaker/scheduler/placement/terms';
import { inMaintenance, inStandby, MANUAL_CONSTRAINT, unmanaged } from '../causes/catalog';
import { isTestBan } from '../facts/test-ban';
import type { WhyMessages } from './messages';

/** A suggested fix: a command to type, or another resource to inspect. */
export interface Remedy {
  readonly text: string;
  readonly command: string | null;
  /** The id of the resource to inspect. */
  readonly look: string | null;
}

export interface PlacementSummary {
  /** Says why the resource is where it is, or why it isn't running, followed by any other excluded nodes. */
  readonly sentence: string;
  readonly remedy: Remedy | null;
}

/** Formats a score term with its sign: `+50`, `−∞`. */
export function termValue(value: number, t: WhyMessages): string {
  if (value >= INFINITY) return `+${t.infinity}`;
  if (value <= -INFINITY) return `−${t.infinity}`;
  return value < 0 ? `−${-value}` : `+${value}`;
}

const countText = (count: number): string => (count >= INFINITY ? 'INFINITY' : String(count));

/** Drops the domain from a node name. */
export const shortNode = (node: string): string => node.replace(/\..*$/, '');

/** Turns the scheduler's explanation into a sentence and a suggested fix. */
export function describePlacement(explanation: ResourceExplanation, t: WhyMessages): PlacementSummary {
  const { outcome } = explanation;
  const isRecovering =
    outcome.failed && PLACED_NORMALLY.includes(outcome.why.is) && outcome.running.includes(outcome.next ?? '');
  const clause = isRecovering ? null : reasonClause(explanation, outcome.why, t);
  const where = locationText(explanation, t);
  const more = otherExclusions(explanation, outcome.why, t);
  // Nothing happens to the resource before its nodes are fenced, so that comes first.
  const fenced = outcome.fencings.map(({ by, node, resource }) => t.fenced[by](shortNode(node), resource ?? ''));
  const placement = clause === null ? t.plain(where) : t.because(where, clause);
  const sentence = [failureSentence(explanation, t), ...fenced, placement, restartSentence(outcome, t), ...more]
    .filter(Boolean)
    .join(' ');
  return { sentence, remedy: remedyOf(explanation, outcome.why, t) };
}

function restartSentence({ restart }: Outcome, t: WhyMessages): string {
  if (!restart) return '';
  return restart.by === 'definition' ? t.redefined : t.restartsAfter(restart.other, restart.task);
}

/** For a resource that is failed or down after a failure: what its agent said. That is what the reader must fix. */
function failureSentence({ failures, outcome }: ResourceExplanation, t: WhyMessages): string {
  const { why, failed, running, about } = outcome;
  const failure =
    ('failure' in why && why.failure) || (failures.find(({ resource }) => resource === about) ?? failures[0]);
  const isAffected =
    failed || 'failure' in why || why.is === 'failures' || (running.length === 0 && why.is === 'ruled-out');
  if (!failure || !isAffected) return '';
  const text = failureText(failure, t).replace(/\.$/, '');
  return t.failed(failure.resource, failure.operation, shortNode(failure.node), text);
}

const PLACED_NORMALLY: readonly Why['is'][] = ['placed', 'member', 'clone'];
const LEFT_IN_PLACE: readonly Why['is'][] = ['unmanaged', 'no-fencing', 'blocked'];

function locationText({ id, outcome }: ResourceExplanation, t: WhyMessages): string {
  const { where } = t;
  const { running, next, why, promoted, pending, failed } = outcome;
  const settled = PLACED_NORMALLY.includes(why.is);
  const subject = settled ? id : outcome.about;
  const nodes = t.list(running.map(shortNode));
  if (why.is === 'clone') {
    const nodesOf = (instances: typeof why.instances) => t.list(instances.map(({ node }) => shortNode(node)));
    if (running.length === 0) return where.toStart(subject, nodesOf(why.instances));
    const leaders = why.instances.filter((each) => each.promoted);
    return leaders.length > 0 ? where.promoted(subject, nodesOf(leaders)) : where.runs(subject, nodes);
  }
  if (running.length === 0) {
    if (!settled || next === null) return where.stopped(subject);
    return (pending === 'start' ? where.starting : where.toStart)(subject, shortNode(next));
  }
  if (LEFT_IN_PLACE.includes(why.is)) return where.left(subject, nodes);
  if (next === null || !settled) return where.stopping(subject, nodes);
  if (!running.includes(next)) return where.moving(subject, nodes, shortNode(next));
  if (failed) return where.recovering(subject, nodes);
  if (pending === 'start') return where.starting(subject, nodes);
  return promoted ? where.promoted(subject, nodes) : where.runs(subject, nodes);
}

/** What follows "because". */
export function reasonClause(explanation: ResourceExplanation, why: Why, t: WhyMessages): string | null {
  const { clause } = t;
  switch (why.is) {
    case 'placed':
      return choiceClause(explanation, why.choice, t);
    case 'member':
      return clause.member(why.before, why.group);
    case 'clone':
      return why.promotion ? clause.promotion(countText(why.promotion.score)) : clause.clone(why.most);
    case 'unmanaged':
      if (why.by === 'is-managed' && why.on === explanation.outcome.about) return clause.unmanagedItself;
      return clause[why.by](why.by === 'node-maintenance' ? shortNode(why.on) : why.on);
    case 'disabled':
      if (why.on === null) return clause.disabledByDefault;
      return why.on === explanation.outcome.about ? clause.disabledItself : clause.disabled(why.on);
    case 'no-quorum':
      return clause.noQuorum(why.policy);
    case 'blocked':
      return why.failure ? clause.blocked(why.failure.operation, shortNode(why.failure.node)) : clause.blockedUnknown;
    case 'stopped-by-failure':
      return clause.onFailStop(why.failure?.operation ?? 'monitor');
    case 'no-node':
      return clause.noNode(exclusionList(explanation, why.ruledOut, t));
    case 'banned':
      if (why.term.kind === 'ticket') return clause.ticket(why.term.from ?? '');
      if (isTestBan(why.term.from)) return clause.movedByTest;
      return why.term.kind === 'location' && why.term.from !== null
        ? clause.banned(why.term.from)
        : clause.bannedBy(t.term[why.term.kind](why.term.from ?? '', why.term.other ?? ''));
    case 'failures':
      return clause.failures(failureCounts(why.counts, t));
    case 'hard-failure':
      // Only "not configured" bans a resource from every node at once.
      return why.failure?.rc === Exit.NotConfigured ? clause.hardFailure : clause.hardFailures;
    case 'ruled-out':
      return clause.ruledOut(exclusionList(explanation, why.ruledOut, t));
    case 'without-primary':
      return clause.withoutPrimary(why.other);
    case 'waits-for':
      return clause.waitsFor(why.other, why.task);
    case 'waits-for-probe':
      return clause.waitsForProbe(shortNode(why.node));
    case 'waits-for-fencing':
      return clause.waitsForFencing(shortNode(why.node));
    case 'unknown':
      return why.reason === null ? clause.unknown : clause.opt(why.reason);
    default:
      return clause[why.is];
  }
}

/** INFINITY is no number of failures, and a threshold of INFINITY or 0 is no limit. */
export function failCountText(count: number, threshold: number, t: WhyMessages): string {
  if (count >= INFINITY) return t.count.infinite;
  return threshold >= INFINITY || threshold === 0 ? t.count.unlimited(count) : t.count.limited(count, threshold);
}

const failureCounts = (counts: readonly { node: string; count: number; threshold: number }[], t: WhyMessages): string =>
  counts.map(({ node, count, threshold }) => `${shortNode(node)}: ${failCountText(count, threshold, t)}`).join('; ');

/** The agent's exit reason, or else the timeout or exit status. */
export function failureText(failure: Failure, t: WhyMessages): string {
  if (failure.reason !== '') return failure.reason;
  return failure.timedOut ? t.timedOut : `${rcText(failure.rc)} (${t.exit(failure.rc)})`;
}

function choiceClause(explanation: ResourceExplanation, choice: Choice, t: WhyMessages): string {
  const { clause } = t;
  switch (choice.by) {
    case 'terms':
      return t.reasons(choice.terms.map((term) => termClause(explanation, term, choice.rival ?? '', t)));
    case 'only':
      return choice.ruledOut.length === 0
        ? clause.onlyNode
        : clause.only(exclusionList(explanation, choice.ruledOut, t));
    default:
      return clause[choice.by];
  }
}

/** Whether a colocation constraint has a negative score. */
function isAntiColocation({ constraints }: ResourceExplanation, id: string | null): boolean {
  const found = constraints.find((each) => each.kind === 'colocation' && each.id === id);
  return found?.kind === 'colocation' && found.score.startsWith('-');
}

function termClause(explanation: ResourceExplanation, term: ScoreTerm, rival: string, t: WhyMessages): string {
  const { clause } = t;
  const value = termValue(term.value, t);
  const [from, other, node] = [term.from ?? '', term.other ?? '', shortNode(rival)];
  const mandatory = Math.abs(term.value) >= INFINITY;
  switch (term.kind) {
    case 'location':
      if (isTestBan(from)) return clause.movedByTest;
      if (term.value > 0) return clause.prefers(from, value);
      return mandatory ? clause.bans(from, node) : clause.disfavours(from, node, value);
    case 'stickiness':
      return clause.stickiness(value);
    case 'colocation': {
      const apart = isAntiColocation(explanation, term.from);
      if (mandatory) return (apart ? clause.mustNotBeWith : clause.mustBeWith)(other, from);
      return (apart ? clause.ratherNotWith : clause.likesToBeWith)(other, value);
    }
    case 'group':
      return clause.follows(other);
    case 'wishes':
      return clause.wishes(other, value);
    case 'failures':
    case 'failed-operation':
      return clause.failedThere(node);
    case 'health':
      return clause.unhealthy(node);
    case 'promotion':
      return clause.promotion(value);
    default:
      return clause.higher(value);
  }
}

/** Lists the excluded nodes, each with its reason. */
function exclusionList(explanation: ResourceExplanation, ruledOut: readonly RuledOut[], t: WhyMessages): string {
  return t.list(ruledOut.map((each) => exclusionText(explanation, each, t)));
}

export function exclusionText(
  explanation: ResourceExplanation,
  { node, obstacle, term }: RuledOut,
  t: WhyMessages,
): string {
  const { out } = t;
  const name = shortNode(node);
  if (obstacle) return out[obstacle](name);
  switch (term?.kind) {
    case 'location':
      return isTestBan(term.from) ? out.test(name) : out.constraint(name, term.from ?? '');
    case 'failures':
    case 'failed-operation':
      return out.failures(name);
    case 'colocation':
    case 'group':
      return (isAntiColocation(explanation, term.from) ? out.apart : out.with)(name, term.other ?? '');
    case 'ticket':
      return out.ticket(name, term.from ?? '');
    case 'health':
      return out.health(name);
    case 'clone-max':
    case 'clone-node-max':
    case undefined:
      return out.full(name);
    case 'wishes':
      return out.wishes(name, term.other ?? '');
    default:
      return out.other(name);
  }
}

/** Describes the excluded nodes that the main sentence doesn't mention. */
function otherExclusions(explanation: ResourceExplanation, why: Why, t: WhyMessages): string[] {
  const told = (sentence: (reasons: string) => string, nodes: readonly RuledOut[]) =>
    nodes.length === 0 ? [] : [sentence(exclusionList(explanation, nodes, t))];
  if (why.is === 'clone') {
    const isLeaving = ({ node }: RuledOut) => explanation.outcome.running.includes(node);
    const [leaving, idle] = [why.idle.filter(isLeaving), why.idle.filter((each) => !isLeaving(each))];
    return [...told(t.leaving, leaving), ...told(t.idle, idle)];
  }
  if (why.is !== 'placed' || why.choice.by === 'only') return [];
  const alreadyListed = why.choice.rival === null;
  const banned = alreadyListed ? [] : why.choice.ruledOut.filter(({ term }) => term !== null);
  const scoreOf = (name: string) => explanation.scores.find(({ node }) => node === name)?.score ?? 0;
  const better = why.choice.ruledOut.filter(
    ({ node, obstacle }) => obstacle !== null && scoreOf(node) > scoreOf(why.choice.node),
  );
  return [...told(t.better, better), ...told(t.alsoOut, banned)];
}

const run = (text: string, command: string): Remedy => ({ text, command, look: null });

/** Suggests a fix; null if there is none to suggest. */
function remedyOf(explanation: ResourceExplanation, why: Why, t: WhyMessages): Remedy | null {
  const { remedy } = t;
  const { about } = explanation.outcome;
  switch (why.is) {
    case 'no-fencing':
      return run(remedy.noFencing, 'pcs property set stonith-enabled=false');
    case 'disabled':
      return run(remedy.enable, `pcs resource enable ${why.on ?? about}`);
    case 'stop-all':
      return run(remedy.stopAll, 'pcs property set stop-all-resources=false');
    case 'unmanaged':
      return run(why.by === 'is-managed' ? remedy.manage : remedy.endMaintenance, unmanaged(about, why).fix);
    case 'no-quorum':
      return run(remedy.quorum, 'pcs cluster start --all');
    case 'blocked':
    case 'failures':
    case 'hard-failure':
    case 'stopped-by-failure':
      return run(remedy.cleanup, `pcs resource cleanup ${about}`);
    case 'no-node':
      return nodeRemedy(why.ruledOut, t);
    case 'without-primary':
    case 'waits-for':
      return { text: remedy.primary(why.other), command: null, look: why.other };
    case 'banned':
      return banRemedy(explanation, why.term, t);
    case 'ruled-out':
    case 'placed': {
      const out = why.is === 'placed' ? why.choice.ruledOut : why.ruledOut;
      const failed = out.find(({ term }) => term?.kind === 'failures' || term?.kind === 'failed-operation');
      if (failed) return run(remedy.cleanup, `pcs resource cleanup ${about}`);
      const ban = out.find(({ term }) => isManualBan(term));
      return ban?.term ? banRemedy(explanation, ban.term, t) : null;
    }
    default:
      return null;
  }
}

/** Whether the term comes from `pcs resource move` or `pcs resource ban`. */
const isManualBan = (term: ScoreTerm | null): boolean =>
  term?.kind === 'location' && MANUAL_CONSTRAINT.test(term.from ?? '');

function banRemedy({ outcome, constraints }: ResourceExplanation, term: ScoreTerm, t: WhyMessages): Remedy | null {
  const { remedy } = t;
  const ban = constraints.find(({ id }) => id === term.from);
  const banned = ban?.kind === 'location' ? ban.resource : outcome.about;
  if (isTestBan(term.from)) return null;
  if (isManualBan(term)) return run(remedy.clear, `pcs resource clear ${banned}`);
  if (term.kind === 'location' && term.from !== null)
    return run(remedy.removeConstraint, `pcs constraint delete ${term.from}`);
  if (term.kind === 'ticket' && term.from !== null)
    return run(remedy.ticket, `crm_ticket --ticket ${term.from} --grant --force`);
  return null;
}

function nodeRemedy(ruledOut: readonly RuledOut[], { remedy }: WhyMessages): Remedy | null {
  const standby = ruledOut.find(({ obstacle }) => obstacle === 'standby');
  if (standby) return run(remedy.unstandby, inStandby(standby.node, [standby.node]).fix);
  const maintained = ruledOut.find(({ obstacle }) => obstacle === 'maintenance');
  if (maintained) return run(remedy.endMaintenance, inMaintenance(maintained.node, [maintained.node]).fix);
  const offline = ruledOut.find(({ obstacle }) => obstacle === 'offline' || obstacle === 'unclean');
  return offline ? run(remedy.startNode, `pcs cluster start ${offline.node}`) : null;
}
