/** The explanation of a failure by a misconception that the lab's author has foreseen. */
import type { Misconception } from '../lab/misconceptions/read';
import { misconceptionsIn } from '../lab/misconceptions/recognize';
import type { Blame, Quote } from './blame';
import type { Inquiry } from './inquiry';
import { sentencesOf } from './seen/heading';
import type { Line } from './work/line';
import type { PlayedLine, Replay } from './work/replay';

/** For each time that the effect came about, the lines since it was last there. It may have come after the last line. */
function onsetsOf({ isIn }: Misconception, { played }: Replay): PlayedLine[][] {
  const onsets: PlayedLine[][] = [];
  let since: PlayedLine[] = [];
  let wasThere = false;

  for (const each of played) {
    const isThere = isIn(each.after);
    since.push(each);
    if (isThere && !wasThere) onsets.push(since);
    if (isThere) since = [];
    wasThere = isThere;
  }
  return wasThere ? onsets : [...onsets, since];
}

/**
 * The lines with the entry's `command` that last brought its effect about. Earlier ones have been taken back, and a
 * restart of the cluster only brings the effect back into view.
 */
function matchedLines(idea: Misconception, command: string, work: Replay): Line[] {
  const typed = onsetsOf(idea, work).map((lines) =>
    lines.filter(({ line, status }) => status === 0 && line.command.includes(command)),
  );
  const effective = typed.map((lines) => lines.filter(({ hasEffect }) => hasEffect));

  return (effective.findLast(({ length }) => length > 0) ?? typed[0]?.slice(-1) ?? []).map(({ line }) => line);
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
