/** Turns what was seen and its cause into plain data. */
import { distinctBy } from '../analysis/review/rule';
import { isOptional } from '../lab/grading/optional-goal';
import { joined, type Translated } from '../text/translated';
import type { Blame } from './blame';
import type { Card } from './card';
import { cardLineOf, shown } from './card-line';
import type { Cause, Explanation } from './explanation';
import type { Inquiry } from './inquiry';
import type { Observation } from './seen/observation';
import { type TypedCommand, typedAt, withSetup } from './work/line';

const LINES_MAX = 3;

function noteOf({ fact, advice }: Blame): Translated | undefined {
  const sentences = [fact, advice].filter((each) => each !== undefined);
  return sentences.length > 0 ? joined(...sentences) : undefined;
}

/** Graded work can't be undone, and a line that changed nothing needn't be. */
function undoPoint({ work, world }: Inquiry, { quotes: [first] }: Blame): TypedCommand | undefined {
  if (!first || work.lab.gradeAfterRestart || world.lab?.handedIn) return undefined;
  if (!work.played.some(({ line, hasEffect }) => line === first.line && hasEffect)) return undefined;

  const { source } = first.line;
  return { ...typedAt(source), text: source.text.split('\n', 1)[0] as string };
}

function causeOf(inquiry: Inquiry, { diagnosis }: Observation, blame?: Blame): Cause | null {
  if (!blame) {
    if (!diagnosis) return null;

    const { text, look, machine } = diagnosis;
    return { kind: 'refused', label: text, text, look, lines: [], machines: machine ? [machine] : [], corrected: [] };
  }

  const { label, quotes, rule, corrected = [] } = blame;
  const note = noteOf(blame);
  return {
    kind: 'change',
    label,
    text: note ?? rule ?? label,
    mechanism: note && rule,
    lines: distinctBy(quotes.map(shown), ({ number, text }) => `${number} ${text}`).slice(-LINES_MAX),
    machines: [...new Set(quotes.map(({ line }) => line.machine))],
    corrected: corrected.map((line) => ({ machine: line.machine, text: withSetup(line) })),
    undoBefore: undoPoint(inquiry, blame),
  };
}

function cardOf({ world }: Inquiry, { heading, look }: Observation, blame?: Blame): Card {
  if (!blame) return { kind: 'unknown', ...heading, lines: [], look };

  const { quotes, fact, rule, reading } = blame;
  const all = quotes.map((quote) => cardLineOf(quote, world));
  const lines = distinctBy(all, ({ number, text }) => `${number} ${text}`).slice(-LINES_MAX);
  return {
    kind: lines.length > 0 ? 'line' : 'missing',
    ...heading,
    lines,
    note: noteOf(blame),
    fact,
    rule,
    look,
    reading,
  };
}

/** It has no hint yet. */
export function explanationOf(inquiry: Inquiry, observation: Observation, blame?: Blame): Explanation {
  const { work, subject } = inquiry;

  return {
    subject:
      'goal' in subject
        ? {
            kind: 'goal',
            id: subject.goal.id,
            title: subject.goal.text,
            ...(isOptional(work.lab, subject.goal) && { isOptional: true }),
          }
        : { kind: 'trial', id: subject.trial.id, title: subject.trial.title },
    seen: observation.seen,
    look: observation.look,
    cause: causeOf(inquiry, observation, blame),
    cards: [cardOf(inquiry, observation, blame)],
    trials: 'trial' in subject ? [subject.trial.id] : [],
    replays: 0,
  };
}
