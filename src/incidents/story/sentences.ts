/** Events in words. */

import { whyMessages } from '../../analysis/why/messages';
import type { Language } from '../../text/translated';
import { printable } from '../problems';
import { clockText } from '../time-text';
import {
  type ActionEvent,
  beginningOf,
  type ConfigurationEvent,
  type Decision,
  type FenceNeed,
  type FencingEvent,
  type ResourceEvent,
  type StoryEvent,
} from './events';
import { asSentence, storyMessages } from './messages';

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
      const { change, after, silentAt } = event;
      if (after === null && (change === 'standby' || change === 'maintenance' || change === 'lost'))
        return t.already[change](t.node(event.node));
      const sentence = t.nodeChange[change](t.node(event.node), t.node(event.seenBy ?? ''));
      const silence = silentAt !== undefined && t.silentAt(clockText(silentAt, zone));
      return [sentence, silence, event.wasDc && t.wasDc(t.node(event.node)), event.isOnRequest && t.onRequest]
        .filter(Boolean)
        .join(' ');
    }
    case 'corosync': {
      const { change, node, ms, link } = event;
      const time = ms === null ? '' : t.duration(ms < 10_000 ? Math.floor(ms / 100) / 10 : Math.round(ms / 1000));
      const sentence = t.corosync[change](t.node(node), time, link?.number ?? '', t.node(link?.peer ?? ''));
      if (change !== 'stalled') return sentence;
      return `${sentence} ${t.lasted(clockText(beginningOf(event), zone), clockText(event.time, zone))}`;
    }
    case 'daemon':
      return t.daemon(t.node(event.node), event.daemon, event.how);
    case 'attribute':
      return t.attribute(t.node(event.node), event.setting, event.before ?? t.unset, event.after ?? t.unset);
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

function causeText({ node, failure, cause, about }: Omit<FenceNeed, 'obstacle'>, language: Language): string {
  const t = storyMessages[language];
  if (failure) return t.failure(failure, failure.node === node ? '' : t.node(failure.node));
  return (t.cause[cause] ?? t.cause.unclean)?.(about ?? '') ?? '';
}

/** The decision alone, without what became of it. */
export function fencingDecisionText(need: FenceNeed, dc: string | null, language: Language): string {
  const t = storyMessages[language];
  const decision = t.toBeFenced(t.node(need.node), causeText(need, language));
  return need.obstacle ? `${decision} ${t.fenceOpen[need.obstacle](t.node(dc ?? 'DC'))}` : decision;
}

function fencingText(event: FencingEvent, language: Language, zone: number): string {
  const t = storyMessages[language];
  const { node, outcome, by, doneAt, failedAttempts, error, devices } = event;
  const cause = causeText(event, language);
  const time = doneAt === null ? '' : clockText(doneAt, zone);
  const sentences = [(outcome === 'done' ? t.fenced : t.toBeFenced)(t.node(node), cause)];
  if (event.ownLog) sentences.push(t.ownLog[event.ownLog]);
  if (event.rejoinedAt) sentences.push(t.rejoined(clockText(event.rejoinedAt, zone)));
  const failed = devices.filter(({ failures }) => failures > 0);
  for (const each of failed)
    sentences.push(t.deviceFailed(t.device(each.device, each.level), each.failures, each.error));
  for (const each of (failed.length > 0 && outcome === 'done') || outcome === 'unconfirmed' ? devices : [])
    if (each.hasSucceeded) sentences.push(t.deviceSucceeded(t.device(each.device, each.level)));
  for (const { device, level, successes } of devices)
    if (successes) sentences.push(t.deviceRepeated(t.device(device, level), t.node(node), successes));
  if (outcome === 'done' && doneAt === null) sentences.push(t.fenceInferred);
  if (outcome === 'done' && doneAt !== null) sentences.push(t.fenceDone(event.action, t.node(by ?? 'Pacemaker'), time));
  const isTold = failed.some((each) => each.error === error);
  if (error !== null && !(isTold && outcome === 'done'))
    sentences.push((outcome === 'done' && by ? t.fenceRetried : t.fenceFailed)(failedAttempts, isTold ? '' : error));
  if (outcome === 'confirmed') sentences.push(t.fenceConfirmed(time));
  else if (outcome === 'refuted') sentences.push(t.fenceConfirmed(time), t.fenceRefuted);
  else if (outcome === 'unconfirmed' && devices.some(({ hasSucceeded }) => hasSucceeded))
    sentences.push(t.noFinalResult);
  else if (outcome !== 'done' && outcome !== 'failed')
    sentences.push(t.fenceOpen[outcome](t.node(event.decidedBy ?? 'DC')));
  return sentences.join(' ');
}

export function decisionText(
  decision: Decision,
  language: Language,
  mood: 'done' | 'planned' | 'hypothetical',
): string {
  const [t, why] = [storyMessages[language], whyMessages[language]];
  const { verb, resources, from, to, isBlocked, reason } = decision;
  const [done, planned] = t.verb[verb](t.node(from ?? ''), t.node(to ?? ''));
  const phrase = t.action[isBlocked ? 'blocked' : mood];
  const head = phrase(why.list(resources), resources.length > 1, mood === 'done' ? done : planned);
  return reason ? why.because(head, reason[language]) : why.plain(head);
}

function actionText(event: ActionEvent, language: Language, zone: number): string {
  const t = storyMessages[language];
  const { outcome, doneAt, isBlocked, isHypothetical } = event;
  const sentence = decisionText(
    event,
    language,
    isHypothetical ? 'hypothetical' : outcome === 'done' ? 'done' : 'planned',
  );
  if (outcome !== 'done') return isBlocked || isHypothetical ? sentence : `${sentence} ${t.notShown}`;
  const tookLong = doneAt !== null && doneAt - event.time >= 1_500;
  return tookLong ? `${sentence} ${t[event.isEndImplied ? 'doneBy' : 'doneAt'](clockText(doneAt, zone))}` : sentence;
}

function resourceText({ resource, change, nodes, threshold, why }: ResourceEvent, language: Language): string {
  const t = storyMessages[language];
  const where = nodeList(nodes, language);
  if (change === 'threshold') return t.threshold(resource, where, threshold ?? 0);
  if (change === 'multiple-active') return t.multipleActive(resource, where);
  return why?.[language] ?? t.cleared(resource, where);
}

function configurationText({ changes, isLogged }: ConfigurationEvent, language: Language): string {
  const t = storyMessages[language];
  if (changes.length === 0) return t.replaced;
  const told = changes.slice(0, CHANGES_TOLD).map(({ setting, before, after }) => {
    if (after === null) return t.removed(setting);
    if (isLogged) return t.set(setting, after);
    return before === null ? t.added(setting, after) : t.changed(setting, before, after);
  });
  if (changes.length > CHANGES_TOLD) told.push(t.moreChanges(changes.length - CHANGES_TOLD));
  return told.join(' ');
}
