/** The explanation of a failure by a misconception that the lab's author has foreseen. */
import type { Misconception } from '../../lab/misconceptions/read';
import { misconceptionsIn } from '../../lab/misconceptions/recognize';
import type { Answer } from '../answer';
import { undoPoint } from '../cause';
import type { Inquiry } from '../chain/inquiry';
import { observedCause } from '../chain/observed-causes';
import { openFailures } from '../chain/open-failures';
import type { Explanation } from '../explanation';
import { isCommand, isWait, type Line } from '../work/line';
import type { Account } from './blame';
import { cardLineOf, shown } from './card-line';
import { explanationOf } from './explanation-of';
import { sentencesOf } from './heading';

const LINES_MAX = 3;

/** Ends at the first line with the effect, since a later restart of the cluster only brings it back into view. */
function linesOf({ isIn, command }: Misconception, { work: { played }, model }: Inquiry): Line[] {
  const first = played.find(({ after }) => isIn(after));
  const before = first ? played.slice(0, played.indexOf(first) + 1) : played;
  if (command) {
    const typed = before.filter(({ line, status }) => status === 0 && line.command.includes(command));
    const effective = typed.filter(({ hasEffect }) => hasEffect);
    return (effective.length > 0 ? effective.slice(-LINES_MAX) : typed.slice(-1)).map(({ line }) => line);
  }

  const isAtFault = first?.hasEffect && isCommand(first.line) && !isWait(first.line) && !isIn(first.started);
  return isAtFault && !model.vouchesFor(first.line) ? [first.line] : [];
}

const settingIn = (line: Line, { command }: Misconception) =>
  line.command.split(/\s/).find((word) => command && word.includes(command) && word.includes('='));

/** Null if the effect may as well be that of a command that has failed. */
async function explanationBy(misconception: Misconception, inquiry: Inquiry): Promise<Explanation | null> {
  const { model, subject } = inquiry;
  const blamed = linesOf(misconception, inquiry);
  if (misconception.command && blamed.length === 0) return null;

  // The details of a lost order name a line too, and it must be the same.
  const loss = (await observedCause(inquiry))?.blames[0]?.quotes.find(({ losesData }) => losesData);
  const quotes = loss ? [loss] : blamed.map((line) => ({ line, word: settingIn(line, misconception) }));
  if (quotes.length === 0 && openFailures(model).some(({ played }) => !model.vouchesFor(played.line))) return null;

  const { text } = misconception;
  const lines = quotes.map((quote) => cardLineOf(inquiry, quote));
  const cause = { label: sentencesOf(text)[0], text, lines: quotes.map(shown), machines: [], corrected: [] };
  const plain = await explanationOf(inquiry, null);
  return {
    ...plain,
    cause: { ...cause, kind: 'change', undoBefore: undoPoint(inquiry, quotes[0]?.line) },
    cards: plain.cards.map((card) => ({
      ...card,
      kind: lines.length > 0 ? 'line' : 'missing',
      lines,
      rule: text,
      reading: undefined,
    })),
    trials: 'trial' in subject ? [subject.trial.id] : [],
  };
}

/** `written` needs no search. */
export interface Foreseen {
  readonly idea: Misconception;
  readonly written: Explanation;
}

export async function foreseenIn(inquiry: Inquiry): Promise<Foreseen | undefined> {
  const { work, world, subject } = inquiry;
  for (const idea of misconceptionsIn(work.lab, world, 'goal' in subject ? subject.goal : subject.trial)) {
    const written = await explanationBy(idea, inquiry);
    if (written) return { idea, written };
  }
  return undefined;
}

/** The search has confirmed the lines, and the author knows why they seemed right, if they had the idea's effect. */
export function explainedBy({ text, isIn }: Misconception, { cause, cured }: Answer, inquiry: Inquiry): Account {
  const [first, ...others] = cause.blames;
  const played = inquiry.work.played.find(({ line }) => line === first?.quotes[0]?.line);
  const hadEffect = cured === inquiry.graded ? !!played && isIn(played.after) : !isIn(cured);
  if (!first || first.origin === 'failed' || !hadEffect) return cause;

  return { ...cause, label: sentencesOf(text)[0], blames: [{ ...first, rule: text }, ...others] };
}
