import { isWait } from '../work/line';
import type { PlayedLine } from '../work/replay';
import { differencesOf } from './differences';
import { isSamePlace, Likeness } from './likeness';

/** Without the attempts that did nothing and were typed again. Correcting one of those would hide the slip in the retry. */
export function withoutRetried(played: readonly PlayedLine[]): PlayedLine[] {
  const likeness = new Likeness(played.map(({ line }) => line));
  const isRetry = ({ line }: PlayedLine, later: PlayedLine) =>
    later.line.source !== line.source &&
    isSamePlace(line, later.line) &&
    likeness.isClose(line, later.line) &&
    differencesOf(line.command, later.line.command).filter(({ from, to }) => from && to).length <= 1;
  return played.filter(
    (own, at) =>
      own.hasEffect ||
      isWait(own.line) ||
      own.status === 0 ||
      !played.slice(at + 1).some((later) => isRetry(own, later)),
  );
}
