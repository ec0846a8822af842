/** The explanation of a failure by a misconception that the lab's author has foreseen. It needs no search. */
import type { Misconception } from '../../lab/misconceptions/read';
import type { Inquiry } from '../chain/inquiry';
import { observedCause } from '../chain/observed-causes';
import { openFailures } from '../chain/open-failures';
import type { Explanation } from '../explanation';
import { isCommand, isWait, type Line } from '../work/line';
import { cardLineOf, shown } from './card-line';
import { explanationOf } from './explanation-of';
import { sentencesOf } from './heading';

/** The first line with the effect, since a later restart of the cluster only brings it back into view. */
function lineOf({ isIn, command }: Misconception, { work: { played }, model }: Inquiry): Line | undefined {
  const first = played.find(({ after }) => isIn(after));
  const before = first ? played.slice(0, played.indexOf(first) + 1) : played;
  if (command) return before.findLast(({ line, status }) => status === 0 && line.command.includes(command))?.line;

  const isAtFault = first?.hasEffect && isCommand(first.line) && !isWait(first.line) && !isIn(first.started);
  return isAtFault && !model.vouchesFor(first.line) ? first.line : undefined;
}

/** Null if the effect may as well be that of a command that has failed. */
export async function explanationBy(misconception: Misconception, inquiry: Inquiry): Promise<Explanation | null> {
  const { model, subject } = inquiry;
  // The details of a lost order name a line too, and it must be the same.
  const loss = (await observedCause(inquiry))?.blames[0]?.quotes.find(({ losesData }) => losesData);
  const line = loss?.line ?? lineOf(misconception, inquiry);
  if (misconception.command && !lineOf(misconception, inquiry)) return null;
  if (!line && openFailures(model).some(({ played }) => !model.vouchesFor(played.line))) return null;

  const { text } = misconception;
  const quotes = line ? [loss ?? { line }] : [];
  const lines = quotes.map((quote) => cardLineOf(inquiry, quote));
  const plain = await explanationOf(inquiry, null);
  return {
    ...plain,
    cause: { kind: 'change', label: sentencesOf(text)[0], text, lines: quotes.map(shown), machines: [], corrected: [] },
    cards: plain.cards.map((card) => ({
      ...card,
      kind: line ? 'line' : 'missing',
      lines,
      rule: text,
      reading: undefined,
    })),
    trials: 'trial' in subject ? [subject.trial.id] : [],
  };
}
