/** An administrator's word that a node is down is only a claim, which the node's own log may refute. */

import { between, NEVER } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import type { ActionEvent, FencingEvent } from './events';

/** Stamps may have whole seconds, and the nodes' clocks are only nearly alike. */
const SLACK_MS = 2_000;

/** Changes the outcome of each confirmation after which the node's cluster daemons go on without a new start. */
export function refuteConfirmations(fencing: readonly FencingEvent[], facts: LogFacts): void {
  for (const event of fencing) {
    const { node, outcome, doneAt } = event;
    if (outcome !== 'confirmed' || doneAt === null || !facts.isWhole(node)) continue;

    const isOwn = ({ witness }: { witness: string }) => witness === node;
    const sign = between(facts.of('transition', 'peer', 'fence-request'), doneAt + SLACK_MS, NEVER).find(isOwn);
    if (!sign || between(facts.of('boot', 'start'), doneAt - SLACK_MS, sign.time).some(isOwn)) continue;

    event.outcome = 'refuted';
    event.sources.splice(1, 0, sign.source);
  }
}

/** The scheduler takes such a node's resources for stopped, so what it calls a move is a second start. */
export function withoutFalseMove(action: ActionEvent, fencing: readonly FencingEvent[]): ActionEvent {
  const { verb, from, time, doneAt } = action;
  const isRefuted = (each: FencingEvent) =>
    each.outcome === 'refuted' &&
    each.node === from &&
    time <= (each.doneAt ?? 0) + SLACK_MS &&
    (doneAt ?? time) >= each.time;

  return verb === 'Move' && fencing.some(isRefuted) ? { ...action, verb: 'Start', from: null } : action;
}
