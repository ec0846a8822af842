/** Somebody chose the lines of an excerpt, so those that were understood are told even if they add up to no event. */

import type { Run } from '../evidence/run';
import { placeKey } from '../evidence/sightings';
import { between, NEVER } from '../evidence/source';
import type { Fact, LogFacts } from '../logs/facts';
import { ofKind, type StoryEvent } from '../story/events';
import { abridged, lineSentence } from './line-sentences';
import { type Statement, statement } from './statement';

const TOLD_MAX = 12;
/** The daemons log one change within this time. */
const SAME_CHANGE_MS = 5_000;
/** Logs give whole seconds, so a result can seem to precede its own beginning. */
const ROUNDING_MS = 1_000;

export function otherLines(
  facts: LogFacts,
  events: readonly StoryEvent[],
  runs: readonly Run[],
  signs: readonly Statement[],
): Statement[] {
  const cited = new Set(signs.flatMap(({ sources }) => sources));
  const hasEvent = (node: string) =>
    events.some((event) => (event.kind === 'node' || event.kind === 'fencing') && event.node === node);
  const near = <Item extends { readonly time: number }>(items: readonly Item[], { time }: Fact) =>
    between(items, time - SAME_CHANGE_MS, time + SAME_CHANGE_MS);
  const moves = ofKind(events, 'node');

  /** Whether neither an event nor a more telling line says the same. */
  const isNews = (fact: Fact): boolean => {
    switch (fact.kind) {
      case 'start':
      case 'service':
      case 'fence-delay':
        return true;
      // An operation's result implies that it began.
      case 'begin':
        return !between(runs, fact.time - ROUNDING_MS, NEVER).some(
          (run) => placeKey(run) === placeKey(fact) && run.task === fact.task,
        );
      // A new ring says less than who joined or left it.
      case 'ring':
        return near(moves, fact).length + near(facts.of('peer'), fact).length === 0;
      case 'peer':
      case 'peer-lost':
      case 'dc-lost':
      case 'stranded':
        return !hasEvent(fact.node);
      case 'quorum':
        return fact.isQuorate && near(ofKind(events, 'quorum'), fact).length === 0;
      // Corosync's other words for having quorum.
      case 'primary-component':
        return near(facts.of('quorum'), fact).length === 0;
      // A lost token says more than the link that went down before it.
      case 'link':
        return events.length + facts.of('token').length === 0;
      // These are details of any event, so they are told only for lack of one.
      case 'action':
      case 'formed':
      case 'members':
      case 'unreachable':
      case 'token':
      case 'failed':
        return events.length === 0 && !cited.has(fact.source);
      default:
        return false;
    }
  };
  // None of these kinds quotes its line.
  const tell = (fact: Fact) =>
    statement((words) => lineSentence(fact, fact.source, words, () => '') ?? '', [fact.source]);
  const told = facts.all.filter(isNews).map((fact) => ({ ...tell(fact), time: fact.time }));
  const byText = Map.groupBy(told, ({ text }) => text.en);
  const distinct = told.filter(
    (each) =>
      each.text.en !== '' && between(byText.get(each.text.en) ?? [], each.time - SAME_CHANGE_MS, each.time)[0] === each,
  );
  return abridged(distinct, TOLD_MAX);
}
