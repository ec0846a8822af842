/** What students could be asked to achieve under one fault. Whether a cluster achieves it is found by looking at its run. */
import { machineRunning } from '../../analysis/facts/selected-resources';
import { votersOf } from '../../analysis/stress/faults';
import type { CheckFile } from '../../lab/format/schema';
import type { Translated } from '../../text/translated';
import type { World } from '../../world/world';
import { isTrue, passes } from '../chooser/observer';
import type { Candidate } from '../chooser/sift';
import { uniqueId } from '../lab-yaml';
import type { PlannedFault } from './common-faults';
import * as cel from './conditions';
import { DEMANDS, OUTCOMES } from './messages';
import type { Test } from './model';
import { mirrorChecks, quorumDeviceChecks, takeoverChecks } from './rest-demands';
import type { Run } from './run';
import type { WatchedService } from './services';
import { isPreferred, type Subject } from './subject';

export interface FaultCandidate extends Candidate<Run> {
  readonly id: string;
  readonly test: Extract<Test, { kind: 'trial' }>;
  /** What is seen in a run that misses it. */
  readonly missed: (run: Run) => Translated;
  /** What is seen in one that meets it, if that says more than the outage does. */
  readonly met?: Translated;
}

/** Another right repair may well have a fence delay of half a minute, or monitor once a minute. */
const GENEROUS_S = 90;
const LIMITS_S = [15, 20, 30, 45, 60, 90, 120, 180, 240, 300];

const limitAbove = (seconds: number) => LIMITS_S.find((limit) => limit >= seconds) ?? Math.ceil(seconds);

/** The file that a client saves just before its node is lost. */
export const SAVED = { name: '.saved-before-the-fault', text: 'saved' };

/** One fault on both clusters. It can't be played on a broken one that is down already. */
export interface Played {
  readonly subject: Subject;
  readonly fault: PlannedFault;
  readonly repaired: Run;
  readonly broken: Run | null;
}

type Wording = Pick<FaultCandidate, 'id' | 'text' | 'demanded' | 'missed' | 'met'>;

const atEnd = (wording: Wording, checks: readonly CheckFile[], { repaired }: Played): FaultCandidate => ({
  ...wording,
  test: { kind: 'trial', expect: checks.map((check) => ({ ...check, within: repaired.seconds })) },
  isMetBy: ({ end }) => passes(checks, end),
});

/** The expectation keeps the trial running, even if it is the only demand. */
const throughout = (wording: Wording, always: string, { repaired }: Played, last = always): FaultCandidate => ({
  ...wording,
  test: { kind: 'trial', always, expect: [{ holds: last, within: repaired.seconds }] },
  isMetBy: ({ moments, end }) => isTrue(last, end) && moments.every((world) => isTrue(always, world)),
});

const outageText = (service: WatchedService, run: Run, isFirst: boolean): Translated => {
  const outage = run.outageOf(service);
  if (outage !== null) return OUTCOMES.backIn(Math.ceil(outage));
  return isFirst ? OUTCOMES.staysDown : OUTCOMES.missing(service.name);
};

/** A generous limit, unless the repair only makes the recovery faster. Then it lies between the two. */
function limitsOf(service: WatchedService, { fault, repaired, broken }: Played, back: number) {
  const slow = broken?.backAfter(service) ?? null;
  const generous = Math.min(limitAbove(Math.max(GENEROUS_S, back * 1.5)), repaired.seconds);
  const between =
    slow !== null && slow >= 2 * back + 15 && LIMITS_S.findLast((limit) => limit <= (back + 2 * slow) / 3);
  const usual = between && between > back + 5 ? Math.min(between, generous) : generous;
  const tight = limitAbove(Math.max(30, back + 10));

  return { usual, tight: back > 0 && fault.picture !== 'restart' && tight < usual ? tight : undefined };
}

function recoveries(service: WatchedService, played: Played): FaultCandidate[] {
  const { repaired, subject } = played;
  const back = repaired.backAfter(service);
  if (back === null) return [];

  const { usual, tight } = limitsOf(service, played, back);
  const within = (id: string, seconds: number, demanded: FaultCandidate['demanded']): FaultCandidate => ({
    id: uniqueId(`${id} ${service.id}`, []),
    text: DEMANDS.within(service.text, seconds),
    demanded,
    test: {
      kind: 'trial',
      expect: [
        { ...service.check, within: seconds },
        ...(seconds < repaired.seconds
          ? [{ ...service.check, within: repaired.seconds, text: DEMANDS.atEnd(service.text) }]
          : []),
      ],
    },
    isMetBy: async (run) => (run.backAfter(service) ?? Infinity) <= seconds && (await passes([service.check], run.end)),
    missed: (run) => outageText(service, run, service === subject.services[0]),
  });

  return [within('back', usual, 'always'), ...(tight ? [within('soon', tight, 'on-request')] : [])];
}

function staying(service: WatchedService, returning: string, played: Played): FaultCandidate {
  // A service that never left its node didn't move back.
  const isAway = (world: World) => (machineRunning(world, service.selector) ?? returning) !== returning;
  const hasMoved = played.broken?.moments.some(isAway);

  const wording: Wording = {
    id: uniqueId(`stays ${service.id}`, []),
    text: DEMANDS.staysPut(service.name),
    demanded: played.subject.stickier.includes(service) ? 'always' : hasMoved ? 'if-changed' : 'on-request',
    missed: (run) => (run.moments.some(isAway) ? OUTCOMES.movesBack : OUTCOMES.neverLeaves(returning)),
    met: OUTCOMES.staysPut,
  };
  return atEnd(wording, [{ holds: `!(${cel.runsOn(service.selector, returning)})` }], played);
}

/** Where a service ends up is the task only if the repair changes what decides that. */
function placements(service: WatchedService, played: Played): FaultCandidate[] {
  const { subject, fault, repaired, broken } = played;
  const holder = service.holder && repaired.holderOf(service);
  if (!holder || fault.rivals || fault.picture === 'restart') return [];

  const elsewhere = broken?.holderOf(service);
  const isTask = isPreferred(service, holder, repaired.end, subject);
  if (fault.returns && holder !== fault.returns && (!isTask || subject.stickier.includes(service)))
    return [staying(service, fault.returns, played)];
  if (!isTask && (elsewhere ?? holder) === holder) return [];

  const wording: Wording = {
    id: uniqueId(`on ${service.id}`, []),
    text: DEMANDS.runsOn(service.name, holder),
    demanded: isTask ? 'always' : 'on-request',
    missed: (run) => {
      const other = run.holderOf(service);
      return other ? OUTCOMES.endsOn(other) : OUTCOMES.staysDown;
    },
    met: OUTCOMES.endsOn(holder),
  };
  return [atEnd(wording, [{ holds: cel.runsOn(service.selector, holder) }], played)];
}

const wentOff = (machine: string, { moments }: Run) =>
  moments.some((world) => !isTrue(cel.areRunning([machine]), world));

function survivals(played: Played): FaultCandidate[] {
  const { subject, fault, repaired } = played;
  const healthy = votersOf(subject.repaired).filter((name) => !fault.victims.includes(name));
  const missed = (run: Run) => {
    const off = healthy.filter((name) => wentOff(name, run));
    if (off.length === 2 && healthy.length === 2) return OUTCOMES.bothOff;
    return off[0] ? OUTCOMES.goesOff(off[0]) : OUTCOMES.byChance;
  };

  const survivors = healthy.filter((name) => !wentOff(name, repaired));
  const [winner] = survivors;
  if (winner === undefined) return [];

  if (survivors.length === healthy.length) {
    const wording: Wording = { id: 'nobody-fenced', text: DEMANDS.nobodyFenced, demanded: 'always', missed };
    return [throughout(wording, cel.areRunning(healthy), played)];
  }

  const loser = fault.rivals?.find((name) => name !== winner);
  const text = DEMANDS.survives(survivors.join(', '));
  const always = cel.areRunning(survivors);
  if (!loser) return [throughout({ id: 'survives', text, demanded: 'always', missed }, always, played)];

  // Unless the repair decides who wins, either winner is right.
  const wording: Wording = { id: 'survives', text, demanded: 'if-changed', missed };
  return [throughout(wording, always, played, cel.winsEveryDraw(winner, loser))];
}

/** It is read off the delays at the moment of the cut, since a run without any can end well by luck. */
function oneWinner({ fault: { rivals }, subject }: Played): FaultCandidate[] {
  if (!rivals || !isTrue(cel.isTwoNode(rivals[0]), subject.starts.repaired)) return [];

  const holds = cel.hasOneWinner(...rivals);
  const missed = (run: Run) => (rivals.every((name) => wentOff(name, run)) ? OUTCOMES.bothOff : OUTCOMES.byChance);

  return [
    {
      id: 'one-winner',
      text: DEMANDS.oneWinner,
      demanded: 'always',
      test: { kind: 'trial', expect: [{ holds, within: 0 }] },
      isMetBy: ({ moments }) => isTrue(holds, moments[0]),
      missed,
    },
  ];
}

function memberships(played: Played): FaultCandidate[] {
  const { subject, fault, repaired } = played;
  const [service] = subject.services;
  const quorum: Wording = {
    id: 'quorum',
    text: DEMANDS.quorum,
    demanded: service ? 'if-changed' : 'always',
    missed: () => OUTCOMES.noQuorum,
  };

  const fallen = votersOf(subject.repaired).filter((name) => wentOff(name, repaired));
  const rejoining: Wording = {
    id: 'rejoins',
    text: fault.picture === 'restart' ? DEMANDS.online : DEMANDS.rejoins(fallen),
    demanded: fault.picture === 'restart' ? 'always' : 'if-changed',
    missed: ({ end }) => OUTCOMES.staysOut(fallen.filter((name) => !isTrue(cel.areOnline([name]), end))),
  };

  return [
    atEnd(quorum, [{ holds: cel.HAS_QUORUM }], played),
    ...(fallen.length > 0 ? [atEnd(rejoining, [{ holds: cel.areOnline(fallen) }], played)] : []),
  ];
}

function safeties(played: Played): FaultCandidate[] {
  const { subject, fault, repaired } = played;
  const [service] = subject.services;
  const candidates: FaultCandidate[] = [];

  if (service?.address && fault.picture !== 'kill' && fault.picture !== 'restart' && !fault.isFinal) {
    const wording: Wording = {
      id: 'one-holder',
      text: DEMANDS.oneHolder,
      demanded: 'always',
      missed: () => OUTCOMES.twoHolders,
    };
    candidates.push(throughout(wording, cel.hasOneHolder(service.address), played));
  }

  if (service && !isTrue(cel.HAS_QUORUM, repaired.end)) {
    const wording: Wording = {
      id: 'stops',
      text: DEMANDS.stops(service.name),
      demanded: 'if-changed',
      missed: () => OUTCOMES.runsWithoutQuorum,
      met: OUTCOMES.stopsWithoutQuorum,
    };
    candidates.push(atEnd(wording, [{ holds: `!${cel.isServed(service.selector)}` }], played));
  }

  return candidates;
}

/** A resource that the repair adds may be no part of any service that is watched. */
function additions(played: Played): FaultCandidate[] {
  const { subject, fault, repaired } = played;
  const running = subject.added.filter((selector) => machineRunning(repaired.end, selector) !== undefined);
  if (fault.picture !== 'power' || running.length === 0) return [];

  const wording: Wording = { id: 'added', text: DEMANDS.added, demanded: 'always', missed: () => OUTCOMES.stopped };
  const checks = running.map((selector) => ({ running: selector }));
  return [atEnd(wording, checks, played)];
}

function data(played: Played): FaultCandidate[] {
  const { subject, fault } = played;
  const { mount } = subject;
  if (!mount || !savesFile(fault, subject)) return [];

  const wording: Wording = { id: 'writes', text: DEMANDS.writes, demanded: 'always', missed: () => OUTCOMES.lostFile };
  const holds = cel.fileStartsWith(mount.selector, `${mount.directory}/${SAVED.name}`, SAVED.text);
  return [atEnd(wording, [{ holds }], played)];
}

export const savesFile = ({ picture, victims }: PlannedFault, { mount }: Subject): boolean =>
  picture === 'power' && mount !== undefined && victims.includes(mount.holder);

/** A cure that lasts only until a reboot shows on the nodes that have to take over afterwards. */
function lastingCures(played: Played): FaultCandidate[] {
  const { subject, fault } = played;
  const [service] = subject.services;
  if (fault.picture !== 'restart') return [];

  const mirrors = mirrorChecks(subject.repaired);
  const votes = quorumDeviceChecks(subject.repaired);
  const takeover = service && takeoverChecks(service, subject.repaired);
  const lasting = (id: string, text: Translated, missed: Translated, checks: readonly CheckFile[]) =>
    atEnd({ id, text, demanded: 'always', missed: () => missed }, checks, played);

  return [
    ...(mirrors.length > 0 ? [lasting('mirrored', DEMANDS.mirrored, OUTCOMES.notMirrored, mirrors)] : []),
    ...(votes.length > 0 ? [lasting('votes', DEMANDS.deviceVotes, OUTCOMES.noDeviceVote, votes)] : []),
    ...(takeover ? [lasting('takeover', takeover.text, takeover.missed, takeover.checks)] : []),
  ];
}

/** The gravest come first, since the first that a run misses names its outcome. */
export function candidatesFor(played: Played): FaultCandidate[] {
  const { services } = played.subject;

  return [
    ...safeties(played),
    ...survivals(played),
    ...oneWinner(played),
    ...services.flatMap((service) => recoveries(service, played)),
    ...additions(played),
    ...data(played),
    ...memberships(played),
    ...services.flatMap((service) => placements(service, played)),
    ...lastingCures(played),
  ];
}
