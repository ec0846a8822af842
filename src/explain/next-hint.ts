/** The third part of a card: the lab's next hint. */
import type { Command } from '../analysis/diagnosis/cause';
import { type Advice, adviceFor, diagnosed, tried } from '../lab/grading/advice';
import { nextHint } from '../lab/grading/hints';
import { joined, type Translated } from '../text/translated';
import type { World } from '../world/world';
import type { CardRepair } from './card';
import type { Explanation } from './explanation';
import { type Bearing, bearingOf, fitsSlip, keepsDiagnosis } from './hint-fit';
import { hintForFinding } from './hint-for-finding';
import { type Inquiry, inquiryInto } from './inquiry';
import { lostGoalOf } from './lost-goal';
import { MESSAGES } from './messages';
import { onOtherMachines } from './other-machines';
import { diagnosisOf } from './seen/diagnosis';
import { namesIn } from './words/tokens';
import { cameToRest } from './work/replay';

/** The goals don't know of all that a student keeps on a disk. */
const ERASES =
  /\b(mkfs\S*(?= .*-[fFO]\b)|wipefs|lvremove|vgremove|userdel -r|pcs cluster destroy|nmcli con delete|cibadmin --delete-all|rm -r?f|mklabel|create-md|primary --force)/;

/** Hints end with the work, but its result still has them. */
const reopened = (world: World): World =>
  world.lab?.handedIn ? { ...world, lab: { ...world.lab, handedIn: undefined } } : world;

async function adviceOn({ work: { lab }, subject }: Inquiry, world: World, id: string): Promise<Advice | null> {
  // A lab without hints still has the fixes of the diagnosis.
  const isDiagnosed = !lab.hasHints && lab.findsCauses && 'goal' in subject;
  const advice = await (isDiagnosed ? adviceFor : nextHint)(lab, world, id);

  // The hint of an open question would give away its answer.
  const isForQuestion = lab.goals.some((goal) => goal.question && goal.id === advice?.ladder?.goal);
  return isForQuestion || advice?.command?.text.includes('lab answer ') ? null : advice;
}

/** While the configuration forbids a move, nothing else on that node matters. */
async function withRestrictionFirst(advice: Advice | null, inquiry: Inquiry, world: World): Promise<Advice | null> {
  const { work, subject, failure } = inquiry;
  if (!advice?.ladder || !advice.command || failure.symptom?.kind !== 'restriction' || !('goal' in subject))
    return advice;

  const after = await tried(work.lab, world, advice.command);
  if (!after || !(await keepsDiagnosis(inquiry, after))) return advice;

  const bans = (await diagnosisOf(failure, world)).filter(({ kind }) => kind === 'banned');
  return (await diagnosed(work.lab, world, subject.goal.id, bans)) ?? advice;
}

async function isRepairedBy(commands: readonly Command[], { work, subject }: Inquiry, world: World): Promise<boolean> {
  if (commands.length === 0 || ('trial' in subject && subject.trial.disaster)) return false;

  let after: World | null = world;
  for (const command of commands) after &&= await tried(work.lab, after, command);
  return after !== null && (await inquiryInto(work, subject, await cameToRest(work.lab, after))) === null;
}

/** A latent goal's hints serve every trial. */
function isForOtherGoal({ ladder }: Advice, { work: { lab }, subject }: Inquiry): boolean {
  if (!ladder) return false;
  if ('goal' in subject) return ladder.goal !== subject.goal.id;

  return ladder.goal !== subject.trial.id && !lab.goals.some(({ id, latent }) => latent && id === ladder.goal);
}

function cautionFor(commands: readonly Command[]): Translated | undefined {
  const eraser = ERASES.exec(commands.map(({ text }) => text).join('\n'))?.[0];
  return eraser === undefined ? undefined : MESSAGES.erases(eraser);
}

const sentences = (...texts: (Translated | undefined)[]) => joined(...texts.filter((each) => each !== undefined));

function repairOf(
  { nudge, diagnosis, instruction }: Advice,
  commands: readonly Command[],
  isForOther: boolean,
  bearing: Bearing,
): CardRepair {
  const caution = cautionFor(commands);
  if (isForOther) return { text: sentences(MESSAGES.comesFirst, diagnosis, instruction, caution), commands };

  return {
    nudge,
    text: sentences(bearing === 'partial' ? MESSAGES.notEnough : undefined, diagnosis, instruction, caution),
    commands,
    ...(bearing === 'told' && !caution && { isTold: true }),
  };
}

interface NextStep {
  readonly hint?: CardRepair;
  /** The hint's commands, unless they only look. */
  readonly changes: readonly Command[];
}

async function nextStep(explanation: Explanation, inquiry: Inquiry, world: World): Promise<NextStep> {
  const { work, subject } = inquiry;
  const next = await withRestrictionFirst(await adviceOn(inquiry, world, explanation.subject.id), inquiry, world);
  const closest = next && (await hintForFinding(next, inquiry, world));
  const advice = closest && fitsSlip(closest, explanation) ? closest : null;
  const change = advice?.onlyLooks ? undefined : advice?.command;

  const weaknesses = 'trial' in subject && work.lab.hasHints ? subject.trial.weaknesses : undefined;
  if (weaknesses && !(change && advice?.ladder?.goal === explanation.subject.id)) {
    const { weaknessHint } = await import('./weakness-hint');
    const { text, commands = [] } = (await weaknessHint(weaknesses, inquiry, world)) ?? {};
    if (text) return { hint: { text: sentences(text, cautionFor(commands)), commands }, changes: commands };
  }
  if (!advice) return { changes: [] };

  const isForOther = isForOtherGoal(advice, inquiry);
  const more = change && !cautionFor([change]) ? await onOtherMachines(work.lab, world, advice) : [];
  const commands = advice.command ? [advice.command, ...more] : [];
  const bearing = change && !isForOther ? await bearingOf(commands, explanation, inquiry, world) : undefined;
  return {
    hint: repairOf(withMachinesOf(more, advice, explanation.seen), commands, isForOther, bearing),
    changes: change ? commands : [],
  };
}

/** A text that names the first machine would seem to be about that one alone. */
function withMachinesOf(more: readonly Command[], advice: Advice, seen: Translated): Advice {
  const { diagnosis, command } = advice;
  const others = new Set(more.map(({ machine }) => machine)).difference(new Set([command?.machine]));
  if (others.size === 0 || !namesIn(diagnosis.en).includes(command?.machine ?? '')) return advice;

  const same = MESSAGES.sameOn([...others].join(', '));
  return seen.en.includes(same.en) ? advice : { ...advice, diagnosis: joined(diagnosis, same) };
}

async function cardRepair(explanation: Explanation, inquiry: Inquiry, world: World): Promise<NextStep> {
  const { cause, cards, subject } = explanation;
  const { lab } = inquiry.work;
  const undoBefore = cause?.undoBefore;

  // Work that is handed in can't be undone, so each of its failures keeps its own hint.
  const lost = inquiry.world.lab?.handedIn ? undefined : lostGoalOf(lab, world);
  if (lost && lost.id !== subject.id)
    return { hint: { text: MESSAGES.lostGoal(lost.text), commands: [] }, changes: [] };

  // No command brings lost data back, or restores what had to hold at every moment.
  const isInvariant = 'behaviour' in inquiry.check && inquiry.check.invariant !== undefined;
  if (undoBefore && (isInvariant || cards[0]?.lines[0]?.losesData))
    return { hint: { text: MESSAGES.onlyUndo, commands: [], undoBefore }, changes: [] };
  if (lost) return { hint: { text: MESSAGES.undoOrReset, commands: [] }, changes: [] };

  const step = await nextStep(explanation, inquiry, world);
  return undoBefore && step.changes.length === 0
    ? { hint: { text: MESSAGES.undo, commands: [], undoBefore }, changes: [] }
    : step;
}

export async function withNextHint(
  explanation: Explanation,
  inquiry: Inquiry,
  checksRepair = false,
): Promise<Explanation> {
  const world = reopened(inquiry.world);
  const { hint: repair, changes } = await cardRepair(explanation, inquiry, world);

  return {
    ...explanation,
    cards: explanation.cards.map((card) => ({ ...card, repair })),
    repair: repair?.commands.length ? repair.commands : null,
    ...(checksRepair && { isRepaired: await isRepairedBy(changes, inquiry, world) }),
  };
}
