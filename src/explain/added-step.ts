/** A step that a copy took is never called missing, since the student may have tried it. The work tells. */

import type { Translated } from '../text/translated';
import { joined } from '../text/translated';
import type { Blame } from './card/blame';
import { NOTES } from './card/notes';
import { isSamePlace, Likeness } from './edits/likeness';
import { verbOf } from './edits/tokens';
import { fileWrittenBy } from './line-names';
import { errorOf } from './quotation';
import type { Line } from './work/line';
import type { PlayedLine, Replay } from './work/replay';

const CIB_FILE = /(?<=^pcs\b.*) -f (\S+)/;

/** Options can be spelled in so many ways that only the tool and the volume or path may be the same. */
function hasSameTarget({ command }: Line, step: Line): boolean {
  const target = /(?<= )(?:\/dev\/)?(\S*\/\S+)$/.exec(step.command)?.[1];
  return target !== undefined && verbOf(command) === verbOf(step.command) && command.endsWith(target);
}

function lastAttempt(step: Line, { played, lines }: Replay): PlayedLine | undefined {
  const likeness = new Likeness([...lines, step]);
  const path = fileWrittenBy(step.command);
  const isAlike = (line: Line) =>
    path
      ? fileWrittenBy(line.command) === path
      : likeness.isClose({ ...line, command: line.command.replace(CIB_FILE, '') }, step);
  const there = played.filter(({ line, isSkipped }) => !isSkipped && isSamePlace(line, step));
  return there.findLast(({ line }) => isAlike(line)) ?? there.findLast(({ line }) => hasSameTarget(line, step));
}

export const failedLine = (played: PlayedLine, more?: Translated): Blame => ({
  kind: 'line',
  origin: 'failed',
  quotes: [{ line: played.line }],
  isEvident: true,
  note: joined(NOTES.failed(errorOf(played)), ...(more ? [more] : [])),
});

/** `replay` is the work with the step, if that was inserted into it. */
export function addedStep(step: Line, work: Replay, replay?: Replay): Blame {
  const missing: Blame = { kind: 'missing', quotes: [], steps: [step] };
  const after = (played: PlayedLine) => work.lines.slice(work.played.indexOf(played) + 1);

  const own = lastAttempt(step, work);
  if (own && own.status !== 0) return failedLine(own);

  const file = own && CIB_FILE.exec(own.line.command)?.[1];
  if (own && file && !after(own).some(({ command }) => /cib-push|cibadmin/.test(command)))
    return { ...missing, quotes: [{ line: own.line, evidence: 'observed' }], note: NOTES.onlyInFile(file) };

  const worksThere = (line: Line) =>
    replay?.played.some((each) => each.line === line && each.status === 0 && each.hasEffect);
  const blocked = work.played.find(({ line, status, isSkipped }) => status !== 0 && !isSkipped && worksThere(line));
  const late =
    blocked && after(blocked).find((line) => isSamePlace(line, step) && verbOf(line.command) === verbOf(step.command));
  if (blocked && late)
    return {
      ...failedLine(blocked, NOTES.wrongOrder),
      quotes: [
        { line: blocked.line, evidence: 'replay' },
        { line: late, isContext: true },
      ],
    };

  return missing;
}
