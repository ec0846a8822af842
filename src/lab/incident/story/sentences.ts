/** Events in words. */

import { whyMessages } from '../../why/messages';
import { printable } from '../problems';
import { clockText } from '../time-text';
import type { ActionEvent, ConfigurationEvent, Decision, FencingEvent, ResourceEvent, StoryEvent } from './events';
import { asSentence, type Language, storyMessages } from './messages';

const CHANGES_TOLD = 4;

const nodeList = (nodes: readonly string[], language: Language) =>
  whyMessages[language].list(nodes.map(storyMessages[language].node));

/** `zone` is that of the times in the text. */
export const sentenceOf = (event: StoryEvent, language: Language, zone: number): string =>
  printable(wordsOf(event, language, zone));

function wordsOf(event: StoryEvent, language: Language, zone: number): string {
  const t = storyMessages[language];
  switch (event.kind) {
    case 'failure':
      return asSentence[language](t.failure(event, t.node(event.node)));
    case 'fencing':
      return fencingText(event, language, zone);
    case 'node': {
      const { change, after } = event;
      const wasAlready = after === null && (change === 'standby' || change === 'maintenance');
      return wasAlready
        ? t.already[change](t.node(event.node))
        : t.nodeChange[change](t.node(event.node), t.node(event.seenBy ?? ''));
    }
    case 'quorum': {
      const members = nodeList(event.members, language);
      return event.isQuorate ? t.quorumGained(members) : t.quorumLost(members, event.policy ?? '');
    }
    case 'action':
      return actionText(event, language, zone);
    case 'resource':
      return resourceText(event, language);
    case 'configuration':
      return configurationText(event, language);
  }
}

function causeText({ node, failure, cause, about }: FencingEvent, language: Language): string {
  const t = storyMessages[language];
  if (failure) return t.failure(failure, failure.node === node ? '' : t.node(failure.node));
  return (t.cause[cause] ?? t.cause.unclean)?.(about ?? '') ?? '';
}

/** The decision alone, without what became of it. */
export function fencingDecisionText(event: FencingEvent, language: Language): string {
  const t = storyMessages[language];
  const { node, outcome, decidedBy } = event;
  const decision = t.toBeFenced(t.node(node), causeText(event, language));
  const isWithheld = outcome === 'no-quorum' || outcome === 'no-fencing';
  return isWithheld ? `${decision} ${t.fenceOpen[outcome](t.node(decidedBy ?? 'DC'))}` : decision;
}

function fencingText(event: FencingEvent, language: Language, zone: number): string {
  const t = storyMessages[language];
  const { node, outcome, by, doneAt, failedAttempts, error } = event;
  const cause = causeText(event, language);
  const time = doneAt === null ? '' : clockText(doneAt, zone);
  const sentences = [(outcome === 'done' ? t.fenced : t.toBeFenced)(t.node(node), cause)];
  if (event.ownLog) sentences.push(t.ownLog[event.ownLog]);
  if (outcome === 'done' && by) sentences.push(t.fenceDone(event.action, t.node(by), time));
  if (error !== null)
    sentences.push((outcome === 'done' && by ? t.fenceRetried : t.fenceFailed)(failedAttempts, error));
  if (outcome === 'confirmed') sentences.push(t.fenceConfirmed(time));
  else if (outcome !== 'done' && outcome !== 'failed')
    sentences.push(t.fenceOpen[outcome](t.node(event.decidedBy ?? 'DC')));
  return sentences.join(' ');
}

export function decisionText(decision: Decision, language: Language, isDone = false): string {
  const [t, why] = [storyMessages[language], whyMessages[language]];
  const { verb, resources, from, to, isBlocked, reason } = decision;
  const [done, planned] = t.verb[verb](t.node(from ?? ''), t.node(to ?? ''));
  const phrase = t.action[isBlocked ? 'blocked' : isDone ? 'done' : 'planned'];
  const head = phrase(why.list(resources), resources.length > 1, isDone ? done : planned);
  return reason ? why.because(head, reason[language]) : why.plain(head);
}

function actionText(event: ActionEvent, language: Language, zone: number): string {
  const t = storyMessages[language];
  const { outcome, doneAt } = event;
  const sentence = decisionText(event, language, outcome === 'done');
  if (outcome === 'abandoned') return `${sentence} ${t.abandoned}`;
  const tookLong = outcome === 'done' && doneAt !== null && doneAt - event.time >= 3_000;
  return tookLong ? `${sentence} ${t.doneAt(clockText(doneAt, zone))}` : sentence;
}

function resourceText({ resource, change, nodes, threshold, why }: ResourceEvent, language: Language): string {
  const t = storyMessages[language];
  const where = nodeList(nodes, language);
  if (change === 'threshold') return t.threshold(resource, where, threshold ?? 0);
  if (change === 'multiple-active') return t.multipleActive(resource, where);
  return why?.[language] ?? t.cleared(resource, where);
}

function configurationText({ changes }: ConfigurationEvent, language: Language): string {
  const t = storyMessages[language];
  const told = changes.slice(0, CHANGES_TOLD).map(({ setting, before, after }) => {
    if (after === null) return t.removed(setting);
    return before === null ? t.added(setting, after) : t.changed(setting, before, after);
  });
  if (changes.length > CHANGES_TOLD) told.push(t.moreChanges(changes.length - CHANGES_TOLD));
  return told.join(' ');
}
