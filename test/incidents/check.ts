/** Holds an account against the truth. */

import { openIncident, type Story } from '../../src/incidents/incident';
import { isUnnamed } from '../../src/incidents/logs/writer';
import type { ToldEvent } from '../../src/incidents/story/topics';
import { bytesOf } from '../../src/machine/bytes';
import type { HistoryEntry } from '../../src/world/history';
import type { Generated } from './generate';
import { activity, downtimes, type Root, resourceOf, rootOf, servicesOf, wasNoticed, withFound } from './truth';

export interface Verdict {
  readonly events: number;
  readonly falseEvents: string[];
  /** Those that the account claims, and how many of them it times within two seconds. */
  readonly outages: number;
  readonly exactOutages: number;
  readonly falseOutages: string[];
  /** Real ones that the cluster noticed and the account lacks. */
  readonly missedOutages: string[];
  /** `none`: the faults had no consequence in the cluster, or no node was left to give a file. */
  readonly cause: 'named' | 'missed' | 'none';
  readonly causeNote: string;
}

const TOLERANCE_MS = 2_000;
/** A node logs a start a moment before the DC hears of it and the history has it. */
const REPORTING_MS = 50;
const PAST = Number.NEGATIVE_INFINITY;

export async function storyOf({ files, to }: Generated, sources: 'report' | 'logs'): Promise<Story | null> {
  const chosen = files.filter(({ isLog }) => isLog || sources === 'report');
  if (!chosen.some(({ content }) => /corosync|pacemaker/.test(content))) return null;
  const given = chosen.map(({ path, content }) => ({ path, bytes: bytesOf(content), time: to, isFromArchive: true }));
  return (await openIncident(given)).story;
}

export function judge(incident: Generated, story: Story): Verdict {
  const stamp = (time: number) => (Number.isFinite(time) ? new Date(time).toISOString().slice(11, 23) : '…');
  const falseOutages = story.outages
    .filter((outage) => !holds(incident, outage))
    .map(({ resource, role, from, to, minMs }) => {
      const real = downtimes(incident, resource, role).map((span) => span.map(stamp).join('–'));
      return `${resource} ${[from.earliest, from.latest, to.earliest, to.latest].map(stamp).join(' ')} at least ${minMs} ms; really ${real.join(', ')}`;
    });
  const missedOutages = [...servicesOf(incident)].flatMap(([resource, role]) =>
    downtimes(incident, resource, role)
      .filter(
        ([from, to]) =>
          from >= incident.from &&
          Math.min(to, incident.to) - from > TOLERANCE_MS &&
          wasNoticed(incident, [from, to], resource),
      )
      .filter(
        ([from, to]) =>
          !story.outages.some(
            (each) => each.resource === resource && each.from.earliest <= to && each.to.latest >= from,
          ),
      )
      .map((span) => `${resource} ${span.map(stamp).join('–')}`),
  );
  const root = rootOf(incident);
  const [first] = story.incidents.filter(({ time }) => time >= incident.began - 5_000).sort((a, b) => a.time - b.time);
  const named = story.events[first?.cause ?? -1];
  return {
    events: story.events.length,
    falseEvents: story.events
      .filter((event) => !isTrue(incident, event))
      .map(({ time, text }) => `${stamp(time)} ${text.en}`),
    outages: story.outages.length,
    exactOutages: story.outages.filter(({ from, to, minMs }) => to.latest - from.earliest - minMs <= TOLERANCE_MS)
      .length,
    falseOutages,
    missedOutages,
    cause: !root ? 'none' : named && names(named, root) ? 'named' : 'missed',
    causeNote: `really ${root?.kind} ${root?.node} ${root?.resource} at ${stamp(root?.time ?? PAST)}; told: ${named?.text.en}`,
  };
}

function names(event: ToldEvent, { kind, node, resource }: Root): boolean {
  switch (event.kind) {
    case 'node':
      if (event.change === 'lost')
        return (
          (kind === 'node' || kind === 'daemon') &&
          (event.node === node || (event.seenBy === node && event.isMinorityView === true))
        );
      return event.change === 'shutdown'
        ? kind === 'shutdown' && event.node === node
        : kind === 'change' && event.change.endsWith('standby');
    case 'corosync':
      return kind === 'node' && event.change === 'stalled' && event.node === node;
    case 'daemon':
    case 'fencing':
      return kind === event.kind && event.node === node;
    case 'failure':
      return kind === 'failure' && event.node === node && event.resource === resource;
    default:
      return kind === 'change' && (event.kind === 'configuration' || event.kind === 'attribute');
  }
}

/** All real downtime that the claim touches lies within its bounds, and is at least as long as it says. */
function holds(incident: Generated, { resource, role, from, to, minMs }: Story['outages'][number]): boolean {
  const real = downtimes(incident, resource, role).filter(
    ([a, b]) => a <= to.latest && b >= from.earliest + (a < from.earliest - TOLERANCE_MS ? REPORTING_MS : 0),
  );
  const [first, last] = [real[0], real.at(-1)];
  if (!first || !last) return minMs <= TOLERANCE_MS;
  const total = real.reduce((sum, [a, b]) => sum + Math.min(b, to.latest, incident.to) - Math.max(a, from.earliest), 0);
  const within = (time: number, earliest: number, latest: number) =>
    time >= earliest - TOLERANCE_MS && time <= latest + TOLERANCE_MS;
  const isOpenAtStart = first[0] < incident.from;
  return (
    total >= minMs - TOLERANCE_MS &&
    (isOpenAtStart ? first[0] <= from.latest : within(first[0], from.earliest, from.latest)) &&
    within(last[1], to.earliest, to.latest)
  );
}

const RESULTS: Readonly<Record<string, string>> = {
  Stop: 'resource.stopped',
  Demote: 'resource.demoted',
  Promote: 'resource.promoted',
  'Re-promote': 'resource.promoted',
  Migrate: 'resource.migrated',
};

function isTrue(incident: Generated, event: ToldEvent): boolean {
  const { time } = event;
  const isLogged = event.evidence.some(({ step }) => step === null);
  const find = (kind: RegExp, fits: (entry: HistoryEntry) => boolean, from: number, to: number) =>
    incident.history.filter(
      (entry) =>
        kind.test(entry.kind) && entry.time >= from - TOLERANCE_MS && entry.time <= to + TOLERANCE_MS && fits(entry),
    );
  // What only an input shows has happened by its time.
  const has = (
    kind: RegExp,
    fits: (entry: HistoryEntry) => boolean = () => true,
    from = isLogged ? time : PAST,
    to = time,
  ) => find(kind, fits, from, to).length > 0;
  const on = (node: string) => (entry: HistoryEntry) => (entry.facts.node ?? entry.machine) === node || isUnnamed(node);
  const lists = (key: 'members' | 'joined' | 'left' | 'lost', node: string) => (entry: HistoryEntry) =>
    (entry.facts[key] as (string | number)[]).some(
      (each) => each === node || each === incident.nodeIds[node] || `nodeid ${each}` === node,
    );
  const MEMBERSHIP = /^(membership\.formed|pacemaker\.membership)$/;
  const leaves = (node: string) => (entry: HistoryEntry) =>
    lists(entry.kind === 'membership.formed' ? 'left' : 'lost', node)(entry);
  switch (event.kind) {
    case 'failure': {
      const task = event.operation === 'probe' ? 'monitor' : event.operation;
      const fits = (entry: HistoryEntry) =>
        on(event.node)(entry) && resourceOf(entry) === event.resource && entry.facts.operation === task;
      return has(/^resource\.failed$/, fits, time, time + (isLogged ? 0 : (event.timeoutMs ?? 0)));
    }
    case 'action': {
      const { verb, from, to, doneAt, resources } = event;
      if (event.outcome !== 'done' || verb === 'Reload')
        return event.outcome === 'done' || /^(.* (was|were) to |.* could not |.* would )/.test(event.text.en);
      const node = (verb === 'Stop' || verb === 'Demote' ? from : to) ?? '';
      const kind = new RegExp(RESULTS[verb] ?? 'resource.started');
      const results = resources.map((id) =>
        find(kind, (entry) => on(node)(entry) && resourceOf(entry) === id, time, doneAt ?? time),
      );
      const wasThere = (id: string) =>
        has(/^resource\.(started|failed)$/, (entry) => on(from ?? '')(entry) && resourceOf(entry) === id, PAST);
      // "Done by" claims only the span, to which `results` are held.
      const isTimed =
        event.text.en.includes(' Done by ') ||
        results.flat().some((entry) => Math.abs(entry.time - (doneAt ?? 0)) <= TOLERANCE_MS);
      return (
        results.every(({ length }) => length > 0) &&
        isTimed &&
        (from === null || from === to || to === null || resources.every(wasThere))
      );
    }
    case 'fencing': {
      const { node, outcome, doneAt, cleanAt, by, cause, ownLog, failedAttempts } = event;
      const ended = (ok: boolean, from: number, to: number) =>
        find(
          /^pacemaker\.fenced$/,
          (entry) => on(node)(entry) && entry.facts.ok === ok && (!ok || !by || entry.facts.by === by),
          from,
          to,
        );
      const isOutcome =
        outcome !== 'done' ||
        (doneAt === null ? ended(true, time, cleanAt ?? time) : ended(true, doneAt, doneAt)).length > 0;
      // Where an excerpt lacks the request, the event has the time of its result. The request is then one that was still open.
      const isResultOnly = doneAt !== null && doneAt - time < TOLERANCE_MS;
      const lastResult = find(/^pacemaker\.fenced$/, on(node), PAST, time - 2 * TOLERANCE_MS).at(-1)?.time ?? PAST;
      const askedSince = isResultOnly ? lastResult + TOLERANCE_MS : time;
      const isCause =
        cause === 'left-cluster'
          ? has(MEMBERSHIP, leaves(node), PAST)
          : cause === 'resource-failed'
            ? has(/^resource\.failed$/, (entry) => on(node)(entry) && resourceOf(entry) === event.about, PAST)
            : cause !== 'client' ||
              has(
                /^pacemaker\.fencing$/,
                (entry) => on(node)(entry) && String(entry.facts.client).startsWith('stonith_admin'),
                isLogged ? askedSince : PAST,
              );
      const isOwnLog =
        ownLog !== 'cut-off' ||
        has(
          /^(token\.lost|membership\.formed)$/,
          ({ machine }) => machine === node,
          time - 30_000,
          doneAt ?? time + 90_000,
        );
      return isOutcome && isCause && isOwnLog && ended(false, time, incident.to).length >= failedAttempts;
    }
    case 'node': {
      const { node, change, seenBy, silentAt } = event;
      const isOrderly = has(/^corosync\.stopping$/, on(node), time - 3_000, time - TOLERANCE_MS);
      const isSilent =
        silentAt === undefined ||
        has(
          /^token\.lost$/,
          (entry) => Math.abs(entry.time - Number(entry.facts.token) - silentAt) <= TOLERANCE_MS,
          silentAt,
        );
      if (change === 'lost')
        return (
          has(
            MEMBERSHIP,
            (entry) => leaves(node)(entry) && (!isLogged || entry.machine === seenBy || isUnnamed(seenBy ?? '')),
          ) &&
          !isOrderly &&
          isSilent
        );
      if (change === 'left') return has(MEMBERSHIP, leaves(node));
      if (change === 'joined') return has(MEMBERSHIP, lists('joined', node));
      if (change === 'shutdown') return has(/^pacemaker\.stopping$/, on(node));
      if (change === 'booted') return has(/^power\.(on|booted)$/, on(node), time - 30_000, time + 30_000);
      return has(
        change === 'dc' ? /^pacemaker\.dc$/ : /^pacemaker\.configured$/,
        change === 'dc' ? on(node) : () => true,
      );
    }
    case 'quorum':
      return event.members.every((node) => {
        const states = find(
          /^(quorum\.(lost|gained)|power\.on|corosync\.ended)$/,
          ({ machine }) => machine === node || isUnnamed(node),
          PAST,
          time,
        );
        const near = states.filter((_, at) => (states[at + 1]?.time ?? time) >= time - TOLERANCE_MS);
        return near.some(({ kind }) => (kind === 'quorum.gained') === event.isQuorate);
      });
    case 'corosync':
      if (event.change === 'stalled') return has(/^(power\.resumed|fault\.process)$/, on(event.node));
      if (event.change === 'link-down') return has(/^link\.down$/, on(event.node));
      return event.change === 'token-lost'
        ? has(/^token\.lost$/, on(event.node))
        : has(/^(fault\.|power\.|link\.down)/, () => true, time - 60_000) &&
            !has(/^token\.lost$/, on(event.node), time + TOLERANCE_MS, time);
    case 'daemon':
      return has(/^(fault\.process|corosync\.ended|unit\.failed)$/, on(event.node));
    case 'configuration':
      return has(/^pacemaker\.configured$/);
    case 'attribute':
      return incident.history.some(
        ({ kind, time: at }) => kind === 'pacemaker.transition' && Math.abs(at - time) < 40_000,
      );
    case 'resource': {
      // A clone is banned for the failure of a member, and the history doesn't say what its members are.
      const isOwn = (entry: HistoryEntry) =>
        event.nodes.some((node) => on(node)(entry)) &&
        (event.resource === resourceOf(entry) || event.resource.endsWith('-clone'));
      if (event.change === 'threshold' || event.change === 'cleared') return has(/^resource\.failed$/, isOwn, PAST);
      if (event.change !== 'multiple-active') return true;
      const places = [...activity(withFound(incident), event.resource, 'running').values()];
      const isActiveTwice = (at: number) =>
        places.filter((spans) => spans.some(([from, to]) => from <= at && at < to)).length > 1;
      // A stamp may have whole seconds.
      const starts = places.flat().flatMap(([from]) => (from > time && from < time + 1_000 ? from : []));
      if ([time, ...starts].some(isActiveTwice)) return true;
      const hasRunTwice = places.filter((spans) => spans.some(([from]) => from <= time)).length > 1;
      return hasRunTwice && event.text.en.includes('may have been');
    }
  }
}
