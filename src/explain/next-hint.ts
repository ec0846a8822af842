/** The third part of a card: the lab's next hint. */
import type { Command } from '../analysis/diagnosis/cause';
import { type Advice, adviceFor, tried } from '../lab/grading/advice';
import { nextHint } from '../lab/grading/hints';
import { joined } from '../text/translated';
import type { World } from '../world/world';
import type { CardRepair } from './card';
import type { Cause, Explanation } from './explanation';
import { type Inquiry, inquiryInto } from './inquiry';
import { MESSAGES } from './messages';
import { hasValue, namesIn } from './words/tokens';
import { cameToRest } from './work/replay';

/** The goals don't know of all that a student keeps on a disk. */
const ERASES =
  /\b(mkfs\S*(?= .*-[fFO]\b)|wipefs|lvremove|vgremove|userdel -r|pcs cluster destroy|nmcli con delete|rm -r?f|mklabel|create-md|primary --force)/;

/** A short word, such as `30s`, may be there for another reason. */
const NAME_LENGTH_MIN = 4;
const REMOVES = /\b(delete|del|\w*remove|rm|mv|sed|umount)\b/;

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

/** A hint takes the student's names as they are, and so may build on the very word that the card calls a slip. */
function buildsOnSlip({ command }: Advice, { lines, corrected }: Cause): boolean {
  if (!command || corrected.length === 0 || REMOVES.test(command.text)) return false;

  const right = corrected.flatMap(({ text }) => namesIn(text));
  const wrong = lines.flatMap(({ word }) => namesIn(word ?? '')).filter((name) => !right.includes(name));
  const meant = right.filter((name) => !lines.some(({ text }) => hasValue(text, name)));
  const uses = (name: string) => hasValue(command.text, name);
  return meant.length > 0 && !meant.some(uses) && wrong.some((name) => name.length >= NAME_LENGTH_MIN && uses(name));
}

async function isRepairedBy(command: Command, { work, subject }: Inquiry, world: World): Promise<boolean> {
  if ('trial' in subject && subject.trial.disaster) return false;

  const after = await tried(work.lab, world, command);
  return after !== null && (await inquiryInto(work, subject, await cameToRest(work.lab, after))) === null;
}

/** A latent goal's hints serve every trial. */
function isForOtherGoal({ ladder }: Advice, { work: { lab }, subject }: Inquiry): boolean {
  if (!ladder) return false;
  if ('goal' in subject) return ladder.goal !== subject.goal.id;

  return ladder.goal !== subject.trial.id && !lab.goals.some(({ id, latent }) => latent && id === ladder.goal);
}

function repairOf({ nudge, diagnosis, command, instruction }: Advice, isForOther: boolean): CardRepair {
  const eraser = ERASES.exec(command?.text ?? '')?.[0];
  const sentences = [
    isForOther ? MESSAGES.comesFirst : undefined,
    diagnosis,
    instruction,
    eraser === undefined ? undefined : MESSAGES.erases(eraser),
  ];

  return {
    nudge: isForOther ? undefined : nudge,
    text: joined(...sentences.filter((each) => each !== undefined)),
    commands: command ? [command] : [],
  };
}

export async function withNextHint(
  explanation: Explanation,
  inquiry: Inquiry,
  checksRepair = false,
): Promise<Explanation> {
  const { subject, cause, cards } = explanation;
  const world = reopened(inquiry.world);
  const undoBefore = cause?.undoBefore;

  // No command brings lost data back, or restores what had to hold at every moment.
  const isInvariant = 'behaviour' in inquiry.check && inquiry.check.invariant !== undefined;
  const isLost = undoBefore && (isInvariant || cards[0]?.lines[0]?.losesData);
  const next = isLost ? null : await adviceOn(inquiry, world, subject.id);
  const advice = next && cause && buildsOnSlip(next, cause) ? null : next;
  const change = advice?.onlyLooks ? undefined : advice?.command;

  const hint = advice ? repairOf(advice, isForOtherGoal(advice, inquiry)) : undefined;
  const repair = undoBefore && !change ? { text: MESSAGES.undo, commands: [], undoBefore } : hint;
  return {
    ...explanation,
    cards: cards.map((card) => ({ ...card, repair })),
    repair: repair?.commands.length ? repair.commands : null,
    ...(checksRepair && { isRepaired: change ? await isRepairedBy(change, inquiry, world) : false }),
  };
}
