/** Plays one fault on both clusters, and words what differs. */
import { votersOf } from '../../analysis/stress/faults';
import type { ActionFile } from '../../lab/format/schema';
import { quoteIfNeeded } from '../../shell/bash/quote';
import type { Translated } from '../../text/translated';
import { isTrue } from '../chooser/observer';
import { sifted, type Verdict } from '../chooser/sift';
import type { PlannedFault } from './common-faults';
import { HAS_QUORUM } from './conditions';
import { candidatesFor, type FaultCandidate, type Played, SAVED, savesFile } from './fault-demands';
import { OUTCOMES } from './messages';
import type { Outcome, Row } from './model';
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

type Tried = FaultCandidate & Verdict;

const isAmong = (candidates: readonly FaultCandidate[], wanted: string) => candidates.some(({ id }) => id === wanted);

/** Leaves out what the repaired cluster achieves only at some moments. */
async function reliable(met: readonly Tried[], actions: readonly ActionFile[], seconds: number, subject: Subject) {
  let kept = met;
  for (const wait of LATER_S) {
    const run = await Run.of(subject.starts.repaired, [{ wait }, ...actions], seconds);
    kept = run ? await sifted(kept, { solution: run, other: null }) : [];
  }
  return met.filter(({ id }) => isAmong(kept, id));
}

/** The outcome of a run that misses nothing. */
function goodText(run: Run, met: readonly FaultCandidate[], { fault: { picture }, subject }: Played): Translated {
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
const isEssential = ({ id }: FaultCandidate, { services }: Subject) =>
  services.length === 0 ? id === 'quorum' : /^(one-holder|back-)/.test(id);

function outcomeOf(run: Run, missed: FaultCandidate | undefined, telling: readonly Tried[], played: Played): Outcome {
  if (missed) return bad(missed.missed(run));

  const [service] = played.subject.services;
  const isDown = service !== undefined && run.outageOf(service) === null && !telling.some((each) => each.met);
  return isDown ? bad(OUTCOMES.staysDown) : { isGood: true, text: goodText(run, telling, played) };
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
  const once = await sifted(candidates, { solution: repaired, other: broken });
  const met = fault.rivals ? await reliable(once, actions, repaired.seconds, subject) : once;
  const changed = met.filter(({ differs, isDefault }) => differs && isDefault);

  const essential = candidates.filter((each) => isEssential(each, subject));
  const lacking = essential.find(({ id }) => !isAmong(once, id));
  const after = outcomeOf(repaired, lacking, changed, played);
  const isChance = essential.some(({ id }) => isAmong(once, id) && !isAmong(met, id));
  const isGood = after.isGood && !isChance;

  const judged = candidates.filter((each) => essential.includes(each) || isAmong(changed, each.id));
  const metBefore = broken ? await sifted(judged, { solution: broken, other: null }) : [];
  const lackingBefore = judged.find(({ id }) => !isAmong(metBefore, id));
  const before = broken && outcomeOf(broken, lackingBefore, [], played);

  const demands = met.map(({ id, text, test, differs, isDefault }) => ({
    id,
    text,
    test,
    differs,
    isDefault: isDefault && (differs || isGood),
  }));

  return {
    ...about,
    group: changed.length > 0 ? 'differs' : isGood ? 'kept' : before?.isGood ? 'worse' : 'fails',
    broken: before ? withRightStop(before, played) : bad(subject.isDown ? OUTCOMES.downBefore : OUTCOMES.impossible),
    repaired: isChance ? bad(OUTCOMES.byChance) : withRightStop(after, played),
    demands,
  };
}
