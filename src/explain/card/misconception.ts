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
import { assignmentsIn, hasValue } from '../edits/tokens';
import { typeLines } from '../repair/typing';
import { resourcesOf } from '../rules/difference';
import { experiment } from '../work/experiment';
import { isCommand, isWait, type Line } from '../work/line';
import type { PlayedLine } from '../work/replay';
import type { Account, Blame, Quote } from './blame';
import { sentencesOf } from './heading';

const LINES_MAX = 3;

const removedBy = ({ command }: Line) => /^pcs (\S+) (?:delete|remove) (\S+)/.exec(command)?.slice(1) ?? [];

/** The model removes this too, or its counterpart of what the student has made. The effect then only shows what is still missing. */
function isDueRemoval(line: Line, { model, work }: Inquiry): boolean {
  const [kind, id] = removedBy(line);
  const isOwn = !resourcesOf(work.start).some((resource) => resource.id === id);

  return model.nearest.steps.map(removedBy).some(([other, name]) => other && other === kind && (isOwn || name === id));
}

/** The lines that the entry's own pattern matches. A later restart of the cluster only brings the effect back into view. */
function matchedLines({ isIn }: Misconception, command: string, { work: { played } }: Inquiry): Line[] {
  const first = played.findIndex(({ after }) => isIn(after));
  const before = first < 0 ? played : played.slice(0, first + 1);
  const typed = before.filter(({ line, status }) => status === 0 && line.command.includes(command));
  const effective = typed.filter(({ hasEffect }) => hasEffect);

  return (effective.length > 0 ? effective : typed.slice(-1)).map(({ line }) => line);
}

/** All that is left of the line, the model has too. */
const isLikeModel = (inquiry: Inquiry, played: PlayedLine): boolean =>
  mainEffectsOf(played).some((effect) => isInEffect(effect, inquiry.world)) &&
  straysOf(inquiry, played).length === 0 &&
  mainEffectsOf(played).every(({ key }) => !key.startsWith('file '));

/** The effect is gone in a replay without the line, in which all else still works. A mere prerequisite fails that. */
async function endsWithout({ isIn }: Misconception, { command }: Line, { work, beforeExperiment }: Inquiry) {
  const worked = work.played.filter(({ status }) => status === 0).map(({ line }) => line);
  const rest = work.lines.filter((line) => line.command !== command);

  await beforeExperiment();
  return experiment(false, async () => {
    const replay = await work.with(rest, ({ line, status }) => status !== 0 && worked.includes(line));
    return !!replay && !isIn(await replay.end());
  });
}

/** The line after which the effect was there is only a suspect. */
async function provenLines(idea: Misconception, inquiry: Inquiry): Promise<Line[]> {
  const { work, model } = inquiry;
  const first = work.played.find(({ after }) => idea.isIn(after));
  if (!first?.hasEffect || !isCommand(first.line) || isWait(first.line) || idea.isIn(first.started)) return [];

  const { line } = first;
  const isRight = model.vouchesFor(line) || isDueRemoval(line, inquiry) || isLikeModel(inquiry, first);
  return !isRight && (await endsWithout(idea, line, inquiry)) ? [line] : [];
}

const settingIn = (line: Line, { command }: Misconception) =>
  line.command.split(/\s/).find((word) => command && word.includes(command) && word.includes('='));

/** Null if the effect may as well be that of a command that has failed. */
async function causeBy(idea: Misconception, inquiry: Inquiry): Promise<Account | null> {
  const { model } = inquiry;
  const lines = idea.command ? matchedLines(idea, idea.command, inquiry) : await provenLines(idea, inquiry);
  const blamed = lines.slice(-LINES_MAX);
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
    undoBefore: undoPoint(inquiry, loss?.line ?? lines[0]),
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

/** Another wrong setting can have the idea's effect. */
function mentionsMark({ text, command, conditions }: Misconception, { quotes }: Blame): boolean {
  const [setting] = assignmentsIn(quotes[0]?.word ?? '');
  const terms = `${text.en} ${conditions}`;

  return (
    !setting ||
    [setting.name, setting.value].some((word) => hasValue(terms, word)) ||
    (!!command && setting.text.includes(command))
  );
}

/** The search has found the causes, and the author knows why one of them seemed right. */
export async function explainedBy(idea: Misconception, answer: Answer, inquiry: Inquiry): Promise<Account> {
  const { cause } = answer;

  for (const [at, blame] of cause.blames.entries()) {
    if (!mentionsMark(idea, blame) || !(await isBehind(idea, blame, answer, inquiry))) continue;

    const label = at === 0 ? sentencesOf(idea.text)[0] : cause.label;
    return { ...cause, label, blames: cause.blames.with(at, { ...blame, idea }) };
  }
  return cause;
}
