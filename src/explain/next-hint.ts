/** The third part of a card: the lab's next hint. */
import type { Command } from '../analysis/diagnosis/cause';
import { type Advice, adviceFor, tried } from '../lab/grading/advice';
import { disasterAdvice } from '../lab/grading/hint-for-disaster';
import { joined } from '../text/translated';
import type { World } from '../world/world';
import type { CardRepair } from './card';
import type { Cause, Explanation } from './explanation';
import { type Inquiry, inquiryInto } from './inquiry';
import { MESSAGES } from './messages';
import { cameToRest } from './work/replay';

/** The goals don't know of all that a student keeps on a disk. */
const ERASES =
  /\b(mkfs\S*(?= .*-[fFO]\b)|wipefs|lvremove|vgremove|userdel -r|pcs cluster destroy|nmcli con delete|rm -f|mklabel|create-md|primary --force)/;

/** Hints end with the work, but its result still has them. */
const reopened = (world: World): World =>
  world.lab?.handedIn ? { ...world, lab: { ...world.lab, handedIn: undefined } } : world;

async function adviceOn({ work: { lab }, subject }: Inquiry, world: World): Promise<Advice | null> {
  if (!lab.hasHints && !lab.findsCauses) return null;
  if ('goal' in subject) return adviceFor(lab, world, subject.goal.id);

  return subject.trial.disaster ? disasterAdvice(lab, world, subject.trial.id) : null;
}

async function isRepairedBy(command: Command, { work, subject }: Inquiry, world: World): Promise<boolean> {
  if ('trial' in subject && subject.trial.disaster) return false;

  const after = await tried(work.lab, world, command);
  return after !== null && (await inquiryInto(work, subject, await cameToRest(work.lab, after))) === null;
}

function repairOf(advice: Advice | null, cause: Cause | null): CardRepair | undefined {
  if (advice?.command) {
    const { nudge, diagnosis, command } = advice;
    const eraser = ERASES.exec(command.text)?.[0];
    return { nudge, text: eraser ? joined(diagnosis, MESSAGES.erases(eraser)) : diagnosis, commands: [command] };
  }

  const undoBefore = cause?.undoBefore;
  if (undoBefore) return { text: MESSAGES.undo, commands: [], undoBefore };
  if (!advice) return undefined;

  const { nudge, diagnosis, instruction } = advice;
  return { nudge, text: instruction ? joined(diagnosis, instruction) : diagnosis, commands: [] };
}

export async function withNextHint(explanation: Explanation, inquiry: Inquiry): Promise<Explanation> {
  const world = reopened(inquiry.world);
  const advice = await adviceOn(inquiry, world);
  const command = advice?.command;
  const repair = repairOf(advice, explanation.cause);

  return {
    ...explanation,
    cards: explanation.cards.map((card) => ({ ...card, repair })),
    repair: command ? [command] : null,
    isRepaired: command ? await isRepairedBy(command, inquiry, world) : false,
  };
}
