/** The explanation of a failure by a misconception that the lab's author has foreseen. */
import type { Misconception } from '../../lab/misconceptions/read';
import { misconceptionsIn } from '../../lab/misconceptions/recognize';
import type { Answer } from '../answer';
import { undoPoint } from '../cause';
import { isInEffect, mainEffectsOf } from '../chain/history';
import type { Inquiry } from '../chain/inquiry';
import { observedCause } from '../chain/observed-causes';
import { openFailures } from '../chain/open-failures';
import { straysOf } from '../chain/provenance';
import { typeLines } from '../repair/typing';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Account, Blame, Quote } from './blame';
import { sentencesOf } from './heading';

const LINES_MAX = 3;

const removedBy = ({ command }: Line) => /^pcs (\S+) (?:delete|remove) /.exec(command)?.[1];

/** The model removes such a thing too, if under another name. The effect then only shows what is still missing. */
const isDueRemoval = (line: Line, { nearest }: Inquiry['model']): boolean =>
  removedBy(line) !== undefined && nearest.steps.some((step) => removedBy(step) === removedBy(line));

/** All that is left of the line, the model has too. */
const isLikeModel = (inquiry: Inquiry, played: PlayedLine): boolean =>
  mainEffectsOf(played).some((effect) => isInEffect(effect, inquiry.world)) &&
  straysOf(inquiry, played).length === 0 &&
  mainEffectsOf(played).every(({ key }) => !key.startsWith('file '));

/** Ends at the first line with the effect, since a later restart of the cluster only brings it back into view. */
function linesOf({ isIn, command }: Misconception, inquiry: Inquiry): Line[] {
  const { model } = inquiry;
  const { played } = inquiry.work;
  const first = played.find(({ after }) => isIn(after));
  const before = first ? played.slice(0, played.indexOf(first) + 1) : played;
  if (command) {
    const typed = before.filter(({ line, status }) => status === 0 && line.command.includes(command));
    const effective = typed.filter(({ hasEffect }) => hasEffect);
    return (effective.length > 0 ? effective.slice(-LINES_MAX) : typed.slice(-1)).map(({ line }) => line);
  }

  const isFirst = first?.hasEffect && isCommand(first.line) && !isWait(first.line) && !isIn(first.started);
  if (!isFirst || model.vouchesFor(first.line) || isDueRemoval(first.line, model)) return [];

  // A right line in the student's own spelling may only have brought the effect to light.
  return isLikeModel(inquiry, first) ? [] : [first.line];
}

const settingIn = (line: Line, { command }: Misconception) =>
  line.command.split(/\s/).find((word) => command && word.includes(command) && word.includes('='));

/** Null if the effect may as well be that of a command that has failed. */
async function causeBy(idea: Misconception, inquiry: Inquiry): Promise<Account | null> {
  const { model } = inquiry;
  const blamed = linesOf(idea, inquiry);
  if (idea.command && blamed.length === 0) return null;

  // Of two delays, only one may have to change.
  const wordOf = (line: Line) =>
    blamed.every(({ command }) => command === line.command) ? settingIn(line, idea) : undefined;

  // The details of a lost order name a line too, and it must be the same.
  const loss = (await observedCause(inquiry))?.blames[0]?.quotes.find(({ losesData }) => losesData);
  const named = loss ? [loss] : blamed.map((line) => ({ line, word: wordOf(line) }));
  if (named.length === 0 && openFailures(model).some(({ played }) => !model.vouchesFor(played.line))) return null;

  const quotes = named.map((quote): Quote => ({ ...quote, evidence: 'misconception' }));
  const line = quotes[0]?.line;
  return {
    kind: 'change',
    label: sentencesOf(idea.text)[0],
    blames: [{ kind: line ? 'line' : 'missing', quotes, idea }],
    machines: [],
    corrected: [],
    undoBefore: undoPoint(inquiry, line),
  };
}

/** `cause` needs no search. */
export interface Foreseen {
  readonly idea: Misconception;
  readonly cause: Account;
}

export async function foreseenIn(inquiry: Inquiry): Promise<Foreseen[]> {
  const { work, world, subject } = inquiry;

  const foreseen: Foreseen[] = [];
  for (const idea of misconceptionsIn(work.lab, world, 'goal' in subject ? subject.goal : subject.trial)) {
    const cause = await causeBy(idea, inquiry);
    if (cause) foreseen.push({ idea, cause });
  }
  return foreseen;
}

/** An effect may first show after a right line. All that such a line did is still there once the idea's effect is gone. */
export function isBystander({ idea, cause }: Foreseen, { cured }: Answer, { work }: Inquiry): boolean {
  const quote = cause.blames[0]?.quotes[0];
  const played = work.played.find(({ line }) => line === quote?.line);
  if (!played || quote?.losesData || idea.isIn(cured)) return false;

  return mainEffectsOf(played).every((effect) => isInEffect(effect, cured));
}

/** Whether the idea's effect ends with this cause's own part of the cure. Without a cure, its line must have had it. */
async function isBehind({ isIn }: Misconception, blame: Blame, { cause, cured }: Answer, inquiry: Inquiry) {
  const { work, world, graded } = inquiry;
  // The student had the right idea if the line was refused, or has only put its file in the wrong place.
  if (blame.origin === 'failed' || blame.origin === 'unread') return false;

  if (cured === graded) {
    const played = work.played.find(({ line }) => line === blame.quotes[0]?.line);
    return !!played && isIn(played.after);
  }
  if (isIn(cured) || cause.blames.length === 1) return !isIn(cured);

  const alone = (await typeLines(work.lab, world, blame.steps ?? [])).at(-1)?.world;
  return !!alone && !isIn(alone);
}

/** The search has found the causes, and the author knows why one of them seemed right. */
export async function explainedBy(idea: Misconception, answer: Answer, inquiry: Inquiry): Promise<Account> {
  const { cause } = answer;

  for (const [at, blame] of cause.blames.entries()) {
    if (!(await isBehind(idea, blame, answer, inquiry))) continue;

    const label = at === 0 ? sentencesOf(idea.text)[0] : cause.label;
    return { ...cause, label, blames: cause.blames.with(at, { ...blame, idea }) };
  }
  return cause;
}
