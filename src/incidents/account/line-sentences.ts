/** What one line states, in words that claim nothing beyond it. */

import type { LogLine } from '../logs/parse';
import type { Statement as Stated } from '../logs/wordings';
import { asSentence, storyMessages } from '../story/messages';
import { lineMessages } from './line-messages';
import type { Quote } from './loose-ends';
import { type Statement, statement, type Words } from './statement';
import { symptomMessages } from './symptom-messages';

/** '' for a routine line, and null for one that has no sentence. */
export const lineSentence = (stated: Stated, line: LogLine, words: Words, quote: Quote): string | null =>
  ofResource(stated, line, words, quote) ?? ofNode(stated, line, words, quote);

/** Keeps both ends of a list that is too long. */
export function abridged(told: Statement[], max: number): Statement[] {
  const excess = told.length - max;
  if (excess <= 0) return told;
  const omission = statement(({ language }) => lineMessages[language].omitted(excess));
  return told.toSpliced(max / 2, excess, omission);
}

function ofResource(stated: Stated, line: LogLine, { t, language, nodes }: Words, quote: Quote): string | null {
  const [story, own] = [storyMessages[language], lineMessages[language]];
  const where = nodes([('node' in stated && stated.node) || line.node]);
  const failure = ({ task, resource, result }: Extract<Stated, { task: string; result: string }>, reason = '') =>
    asSentence[language](
      story.failure(
        {
          operation: task,
          resource,
          node: where,
          result: quote(result),
          reason: quote(reason),
          timedOut: false,
          timeoutMs: null,
          expected: null,
        },
        where,
      ),
    );
  switch (stated.kind) {
    case 'result':
      if (/^(cancelled|pending)$/i.test(stated.result)) return '';
      if (stated.task === 'probe' && stated.result === 'not running') return '';
      if (!/^(ok|promoted)$/i.test(stated.result)) return failure(stated, stated.reason);
      return /probe|monitor|notify/.test(stated.task) ? '' : own.succeeded(stated.task, stated.resource, where);
    case 'failure-echo':
      return failure(stated);
    case 'verdict':
      return stated.result === stated.expected || stated.task === 'probe' ? null : failure(stated);
    case 'begin':
      return /probe|monitor|notify/.test(stated.task) ? '' : own.requested(stated.task, stated.resource, where);
    case 'stranded':
      return own.stranded(stated.task, stated.resource, where);
    case 'recorded-failure':
      return t.earlierFailure(failure(stated, stated.reason), stated.date);
    case 'agent-output':
      return t.agentSaid(stated.resource, where, quote(stated.text));
    case 'threshold':
      return story.threshold(stated.resource, where, 0);
    case 'action':
      return own[stated.isBlocked ? 'blocked' : 'planned'](
        `${stated.verb} ${stated.instance} (${quote(stated.details)})`,
      );
    default:
      return null;
  }
}

function ofNode(stated: Stated, line: LogLine, { t, language, nodes }: Words, quote: Quote): string | null {
  const [story, own] = [storyMessages[language], lineMessages[language]];
  const witness = nodes([line.node]);
  const node = 'node' in stated ? nodes([stated.node]) : '';
  const named = (ids: readonly string[]) => nodes(ids.map((id) => `nodeid ${id}`));
  switch (stated.kind) {
    case 'symptom': {
      const [first = '', second = ''] = stated.names;
      if (stated.symptom === 'toBeFenced') return own.toBeFenced(nodes([first]));
      return symptomMessages[language][stated.symptom](witness, first, second);
    }
    case 'unclean':
      return own.unclean(node, quote(stated.reason)) + (stated.canFence ? ` ${own.toBeFenced(node)}` : '');
    case 'fence-request':
      return own.fenceRequested(node);
    case 'fence-result':
      return own.fenceResult(node, quote(stated.result));
    case 'device-result': {
      const device = story.device(stated.device, null);
      return stated.isOk ? story.deviceSucceeded(device) : story.deviceFailed(device, 1, null);
    }
    case 'agent-error':
      return t.fenceAgentSaid(witness, quote(stated.text));
    case 'peer':
      return stated.isMember ? story.nodeChange.joined(node, '') : own.lost('Pacemaker', witness, node);
    case 'peer-lost':
      return own.lost(line.daemon, witness, node);
    case 'dc-lost':
      return own.dcLost(witness, node);
    case 'fence-delay':
      return own.fenceDelayed(witness, story.duration(stated.ms / 1000));
    case 'start':
      return own.service.starting('Pacemaker', witness);
    case 'service':
      return own.service[stated.change](stated.name, witness);
    case 'primary-component':
      return own.hadQuorum(witness);
    case 'ring':
      return (['left', 'joined'] as const)
        .filter((change) => stated[change].length > 0)
        .map((change) => story.nodeChange[change](named(stated[change]), ''))
        .join(' ');
    case 'formed':
      return own.formed(witness);
    case 'failed':
      return story.nodeChange.lost(named(stated.ids), witness);
    case 'members':
      return stated.ids.length > 0 ? t.members(witness, named(stated.ids)) : null;
    case 'token':
      return t.token(witness, stated.isLost);
    case 'stall':
      return story.corosync.stalled(witness, story.duration(stated.ms / 1000), '', '');
    case 'link':
      return own.link(stated.link, witness, stated.id && named([stated.id]), stated.isUp);
    case 'unreachable':
      return t.unreachable(witness, named([stated.id]));
    case 'quorum':
      return stated.isQuorate ? story.quorumGained(witness) : story.quorumLost(witness, '');
    case 'shutdown':
      return story.nodeChange.shutdown(node, '');
    case 'daemon':
      return story.daemon(witness, quote(stated.daemon), quote(stated.how));
    default:
      return null;
  }
}
