/** Troubles that the files show beginning and not ending. */

import type { Run } from '../evidence/run';
import { placeKey } from '../evidence/sightings';
import { between, NEVER, type Source } from '../evidence/source';
import type { LogFacts } from '../logs/facts';
import { type FailureEvent, ofKind, type StoryEvent } from '../story/events';
import { asSentence, storyMessages } from '../story/messages';
import { causedBy } from './causes';
import { unreadResult } from './doubts';
import { type Statement, statement } from './statement';

/** The lines of one run of the scheduler lie within this time. */
const RUN_MS = 2_000;

/** What a status would show of failures, for files that end without one. */
export function openFailures(events: readonly StoryEvent[], runs: readonly Run[], facts: LogFacts): Statement[] {
  const successes = Map.groupBy(
    runs.filter(({ isFailure }) => !isFailure),
    ({ resource }) => resource,
  );
  const isSettled = ({ resource, node, operation, time }: FailureEvent) =>
    between(successes.get(resource) ?? [], time, NEVER).some(
      (run) =>
        /^(start|promote|migrate_from)$/.test(run.task) ||
        (run.node === node && (operation === 'stop' || (run.task !== 'stop' && /^(ok|promoted)$/.test(run.result)))),
    ) ||
    (operation === 'stop' &&
      events.some((each) =>
        each.kind === 'fencing'
          ? each.node === node && (each.doneAt ?? each.cleanAt ?? 0) >= time
          : each.kind === 'node' && each.node === node && each.change === 'booted' && each.time >= time,
      ));
  const last = new Map(ofKind(events, 'failure').map((event) => [placeKey(event), event]));
  const failures = [...last.values()]
    .filter((event) => !isSettled(event))
    .map(
      (event) =>
        unreadResult(facts, event) ??
        statement(({ t, language, nodes }) => {
          // What the agent said is left to the event, where the report can withhold the values in it.
          const failure = storyMessages[language].failure({ ...event, reason: '' }, nodes([event.node]));
          return t[event.operation === 'stop' ? 'notStopped' : 'notRecovered'](asSentence[language](failure));
        }, event.sources),
    );
  // The scheduler repeats a ban in every run for as long as it holds.
  const lastRun = facts.of('transition').at(-1)?.time ?? 0;
  const bans = Map.groupBy(between(facts.of('threshold'), lastRun - RUN_MS, NEVER), ({ resource }) =>
    resource.replace(/:\d+$/, ''),
  );
  return [
    ...failures,
    ...[...bans].map(([resource, own]) =>
      causedBy(
        'fail-count',
        statement(
          ({ t, nodes }) => t.forcedAway(resource, nodes([...new Set(own.map(({ node }) => node))])),
          own.slice(-1).map(({ source }) => source),
        ),
      ),
    ),
  ];
}

/** The nodes whose corosync last reported no quorum, where no controller's log tells more. */
export function missingQuorum(facts: LogFacts): Statement[] {
  const reports = facts
    .of('symptom', 'primary-component')
    .filter((fact) => fact.source.daemon === 'corosync' && (fact.kind !== 'symptom' || fact.symptom === 'noQuorum'));
  return [...new Map(reports.map((fact) => [fact.witness, fact])).values()]
    .filter(({ kind, witness }) => kind === 'symptom' && !facts.hasController(witness))
    .map(({ witness, source }) => statement(({ t, nodes }) => t.lacksQuorum(nodes([witness])), [source]));
}

/** The links and the quorum device. No CIB shows them. */
export function brokenConnections(events: readonly StoryEvent[]): Statement[] {
  const troubles = ofKind(events, 'corosync');
  const links = new Map(
    troubles.flatMap(({ node, link, ms, sources }) =>
      link && ms === null ? [[`${node} ${link.number} ${link.peer}`, { node, ...link, sources }] as const] : [],
    ),
  );
  const lost = troubles.filter(({ change }) => change === 'qdevice-lost');
  const device = statement(
    ({ t, nodes }) => t.noQuorumDevice(nodes([...new Set(lost.map(({ node }) => node))].sort())),
    lost.flatMap(({ sources }) => sources),
  );
  return [
    ...[...links.values()].map(({ node, number, peer, sources }) =>
      statement(({ t, nodes }) => t.linkDown(number, nodes([node]), nodes([peer])), sources),
    ),
    ...(lost.length > 0 ? [device] : []),
  ];
}

/** The fence devices whose last attempt at a node failed. No status shows that. */
export function brokenDevices(events: readonly StoryEvent[]): Statement[] {
  const last = new Map<string, { node: string; device: string; hasSucceeded: boolean; sources: readonly Source[] }>();
  for (const { node, devices, sources } of ofKind(events, 'fencing'))
    for (const { device, hasSucceeded } of devices)
      last.set(`${node} ${device}`, { node, device, hasSucceeded, sources });
  return [...last.values()]
    .filter(({ hasSucceeded }) => !hasSucceeded)
    .map(({ node, device, sources }) =>
      causedBy(
        'device-failed',
        statement(({ t, nodes }) => t.brokenDevice(device, nodes([node])), sources),
      ),
    );
}
