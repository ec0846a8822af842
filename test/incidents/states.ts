/** Holds what a summary says of states and of absences against the truth. It reads the sentences, as the user does. */

import type { Story } from '../../src/incidents/incident';
import type { Generated } from './generate';
import { activity, downtimes, type Span, servicesOf, wasNoticed, withFound } from './truth';

const TOLERANCE_MS = 2_000;

const namesIn = (list: string) => list.split(/, | and /);

/** `span` is from the first given line to the last. */
export function falseStates(incident: Generated, story: Story, [first, last]: Span): string[] {
  // A state is that after the last event that is told, or any later one within the lines.
  const lastTold = story.events.reduce(
    (time, event) => Math.max(time, event.time, ('doneAt' in event && event.doneAt) || 0),
    first,
  );
  const holdsAtEnd = (spans: readonly Span[] = []) =>
    spans.some(([from, to]) => from <= last + TOLERANCE_MS && to >= lastTold - TOLERANCE_MS);
  const wasCalm = () =>
    ![...servicesOf(incident)].some(([resource, role]) =>
      downtimes(incident, resource, role).some(
        ([from, to]) =>
          from >= first &&
          Math.min(to, last) - from > TOLERANCE_MS &&
          wasNoticed(incident, [from, Math.min(to, last)], resource),
      ),
    );
  const wasFenced = incident.history.some(
    ({ kind, time, facts }) => kind === 'pacemaker.fenced' && facts.ok && time > first && time < last,
  );
  const isTrue = (sentence: string) => {
    const [, resources = '', role, nodes = ''] = /^(.+) (?:is|are) (running|promoted) on (.+)\.$/.exec(sentence) ?? [];
    if (role === 'running' || role === 'promoted')
      return namesIn(resources).every(
        (id) =>
          !servicesOf(incident).has(id) ||
          namesIn(nodes).every((node) => holdsAtEnd(activity(withFound(incident), id, role).get(node))),
      );
    const [, stopped, unpromoted] = /^(?:(\S+) is not running|(\S+) has no promoted instance)\.$/.exec(sentence) ?? [];
    const down = stopped ?? unpromoted;
    if (down) return holdsAtEnd(downtimes(incident, down, stopped ? 'running' : 'promoted'));
    if (sentence.startsWith('These files show no outage')) return wasCalm() && !wasFenced;
    if (sentence.startsWith('These files show no resource down')) return story.outages.length > 0 || wasCalm();
    return !sentence.startsWith('These files show no fencing') || story.incidents.length > 1 || !wasFenced;
  };
  return [
    ...story.nodes.filter((node) => !Object.hasOwn(incident.nodeIds, node)).map((node) => `${node} is a node`),
    ...story.summary
      .flatMap(({ statements }) => statements.map(({ text }) => text.en))
      .filter((sentence) => !isTrue(sentence)),
  ];
}
