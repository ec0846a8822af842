/** Plays one fault on both clusters, and words what differs. */
import { votersOf } from '../../analysis/stress/faults';
import type { ActionFile } from '../../lab/format/schema';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Translated } from '../../text/translated';
import { isTrue } from './checks';
import type { PlannedFault } from './common-faults';
import { HAS_QUORUM } from './conditions';
import { type Candidate, candidatesFor, type Played, SAVED, savesFile } from './fault-demands';
import { OUTCOMES } from './messages';
import type { Demand, Outcome, Row } from './model';
import { Run, WATCHED_MAX_S } from './run';
import type { Subject } from './subject';

/** Seconds by which a race is tried again later, when other timers are due and other delays are drawn. */
const LATER_S = [7.3, 19.1];

/** What a recovery must leave of the time that is watched, so that a slower right repair isn't cut off. */
const RECOVERY_SHARE = 0.6;

function actionsOf(fault: PlannedFault, subject: Subject): readonly ActionFile[] {
  const { mount } = subject;
  if (!mount || !savesFile(fault, subject)) return fault.actions;

  const command = `echo ${SAVED.text} > ${quoteIfNeeded(`${mount.directory}/${SAVED.name}`)} && sync`;
  return [{ run: { machine: `runs(${mount.selector})`, command } }, ...fault.actions];
}

async function repairedRun(actions: readonly ActionFile[], { starts, services }: Subject): Promise<Run | null> {
  const run = await Run.of(starts.repaired, actions);
  if (!run) return null;

  const isLate = services.some((service) => (run.backAfter(service) ?? Infinity) > run.seconds * RECOVERY_SHARE);
  return !(isLate || run.isBusy) || (await run.goOnUntil(WATCHED_MAX_S)) ? run : null;
}

async function metBy(candidates: readonly Candidate[], run: Run): Promise<Candidate[]> {
  const met: Candidate[] = [];
  for (const candidate of candidates) if (await candidate.isMetBy(run)) met.push(candidate);
  return met;
}

/** Leaves out what the repaired cluster achieves only at some moments. */
async function reliable(met: readonly Candidate[], actions: readonly ActionFile[], seconds: number, subject: Subject) {
  let kept = met;
  for (const wait of LATER_S) {
    const run = await Run.of(subject.starts.repaired, [{ wait }, ...actions], seconds);
    kept = run ? await metBy(kept, run) : [];
  }
  return kept;
}

/** The outcome of a run that misses nothing. */
function goodText(run: Run, met: readonly Candidate[], { fault: { picture }, subject }: Played): Translated {
  const [service] = subject.services;
  const told = met.find((each) => each.met)?.met;
  const outage = Math.max(0, ...subject.services.map((each) => run.outageOf(each) ?? 0));
  const holder = service && run.holderOf(service);
  if (told) return told;
  // Most of a restart's outage is the trial's own waiting.
  if (outage && picture === 'restart') return OUTCOMES.comesBack;
  if (outage) return OUTCOMES.backIn(Math.ceil(outage));

  if (!service) return OUTCOMES.hasQuorum;
  return holder ? OUTCOMES.keepsServing(holder) : OUTCOMES.works;
}

const bad = (text: Translated): Outcome => ({ isGood: false, text });

/** Without these, a run is no success, whatever else it achieves. */
const isEssential = ({ id }: Candidate, { services }: Subject) =>
  services.length === 0 ? id === 'quorum' : /^(one-holder|back-)/.test(id);

async function outcomeOf(run: Run, judged: readonly Candidate[], telling: readonly Candidate[], played: Played) {
  const met = await metBy(judged, run);
  const missed = judged.filter((each) => !met.includes(each));
  if (missed[0]) return { missed, outcome: bad(missed[0].missed(run)) };

  const [service] = played.subject.services;
  const isDown = service !== undefined && run.outageOf(service) === null && !telling.some((each) => each.met);
  const outcome = isDown ? bad(OUTCOMES.staysDown) : { isGood: true, text: goodText(run, telling, played) };
  return { missed, outcome };
}

/** Once half of three or more nodes are lost, stopping is right, unless the other cluster shows that it could go on. */
function withRightStop(outcome: Outcome, { fault, subject, repaired, broken }: Played): Outcome {
  const voters = votersOf(subject.repaired);
  const lost = voters.filter((name) => fault.victims.includes(name));
  const isMinority = voters.length > 2 && lost.length * 2 >= voters.length;
  const couldGoOn = [repaired, broken].some((run) => run && isTrue(HAS_QUORUM, run.end));

  const isRight = outcome.text === OUTCOMES.staysDown && isMinority && !couldGoOn;
  return isRight ? { isGood: true, text: OUTCOMES.stopsWithoutQuorum } : outcome;
}

export async function faultRow(fault: PlannedFault, subject: Subject): Promise<Row> {
  const actions = actionsOf(fault, subject);
  const about = {
    id: fault.id,
    picture: fault.picture,
    name: fault.name,
    actions,
    ...(fault.fault && { fault: fault.fault }),
  };

  const repaired = await repairedRun(actions, subject);
  if (!repaired) {
    const outcome = bad(OUTCOMES.impossible);
    return { ...about, group: 'fails', broken: outcome, repaired: outcome, demands: [] };
  }

  const broken = subject.isDown ? null : await Run.of(subject.starts.broken, actions, repaired.seconds);
  const played = { subject, fault, repaired, broken };
  const candidates = candidatesFor(played);
  const once = await metBy(candidates, repaired);
  const met = fault.rivals ? await reliable(once, actions, repaired.seconds, subject) : once;

  const lacking = broken ? await metBy(met, broken).then((both) => met.filter((each) => !both.includes(each))) : [];
  const changed = lacking.filter(({ demanded }) => demanded !== 'on-request');

  const essential = candidates.filter((each) => isEssential(each, subject));
  const after = await outcomeOf(repaired, essential, changed, played);
  const isChance = essential.some((each) => once.includes(each) && !met.includes(each));
  const isGood = after.outcome.isGood && !isChance;

  const judged = candidates.filter((each) => essential.includes(each) || changed.includes(each));
  const before = broken && (await outcomeOf(broken, judged, [], played)).outcome;

  const demands = met.map(
    (candidate): Demand => ({
      id: candidate.id,
      text: candidate.text,
      test: candidate.test,
      differs: lacking.includes(candidate),
      isDefault: changed.includes(candidate) || (isGood && candidate.demanded === 'always'),
    }),
  );

  return {
    ...about,
    group: changed.length > 0 ? 'differs' : isGood ? 'kept' : before?.isGood ? 'worse' : 'fails',
    broken: before ? withRightStop(before, played) : bad(subject.isDown ? OUTCOMES.downBefore : OUTCOMES.impossible),
    repaired: isChance ? bad(OUTCOMES.byChance) : withRightStop(after.outcome, played),
    demands,
  };
}
