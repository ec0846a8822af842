/** The explanation of a failure by a misconception that the lab's author has foreseen. */
import type { Misconception } from '../lab/misconceptions/read';
import { misconceptionsIn } from '../lab/misconceptions/recognize';
import type { Blame, Quote } from './blame';
import type { Inquiry } from './inquiry';
import { sentencesOf } from './seen/heading';
import type { Line } from './work/line';
import type { Replay } from './work/replay';

/** The lines that contain the entry's `command`. A later restart of the cluster only brings the effect back into view. */
function matchedLines({ isIn }: Misconception, command: string, { played }: Replay): Line[] {
  const first = played.findIndex(({ after }) => isIn(after));
  const typed = played.filter(({ line, status }) => status === 0 && line.command.includes(command));
  const before = first < 0 ? typed : typed.filter((each) => played.indexOf(each) <= first);
  const effective = before.filter(({ hasEffect }) => hasEffect);

  return (effective.length > 0 ? effective : before.slice(-1)).map(({ line }) => line);
}

function quotesOf(lines: readonly Line[], command: string): Quote[] {
  // Of two different delays, only one may have to change.
  const areAlike = new Set(lines.map((line) => line.command)).size === 1;
  const settingIn = (line: Line) =>
    line.command.split(/\s/).find((word) => word.includes(command) && word.includes('='));

  return lines.map((line) => ({ line, word: areAlike ? settingIn(line) : undefined }));
}

/** The first entry for this goal or trial whose effect the world has now, and whose `command` was typed. */
export function misconceptionBehind({ work, world, subject }: Inquiry): Blame | undefined {
  for (const idea of misconceptionsIn(work.lab, world, 'goal' in subject ? subject.goal : subject.trial)) {
    const { text, command } = idea;
    const quotes = command ? quotesOf(matchedLines(idea, command, work), command) : [];
    if (!command || quotes.length > 0) return { label: sentencesOf(text)[0], quotes, rule: text };
  }
  return undefined;
}
