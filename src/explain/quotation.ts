/** How a sentence quotes a line of the student's, and its error. */

import { firstOutputLine } from '../simulation/scripts/sandbox';
import type { Translated } from '../text/translated';
import { verbOf } from './edits/tokens';
import { fileWrittenBy } from './line-names';
import { asTyped, type Line } from './work/line';
import type { PlayedLine } from './work/replay';

const ERROR_LENGTH_MAX = 160;
/** A backtick would end the quotation. */
const SHORT = /^[^\n`]{0,80}$/;
const BEGINNING = /^[^\n`]{0,40}[^\s`]{0,40}/;

/** A long command only loses its end, visibly: without a word from its middle, it would be another command. */
export const quoted = (command: string): string =>
  SHORT.test(command) ? command : `${BEGINNING.exec(command)?.[0].trimEnd()} …`;

/** A line as the subject of a sentence. In Korean it ends in a noun with a final consonant, which decides the particles. */
export function lineName(line: Line): Translated {
  if (line.machine === 'fault') return { ko: '장애 주입', en: 'Your injected fault' };

  const path = SHORT.test(asTyped(line)) ? undefined : fileWrittenBy(line.command);
  if (path) return { ko: `\`${path}\` 편집`, en: `Your edit of \`${path}\`` };

  const text = quoted(asTyped(line));
  return { ko: `\`${text}\` 명령`, en: `Your \`${text}\`` };
}

/** A line's name in the middle of an English sentence. */
export const inside = ({ en }: Translated): string => en.replace(/^Y/, 'y');

/** Some tools print their version, their progress or a prompt before the error. */
export function errorOf(played: PlayedLine): string {
  const program = verbOf(played.line.command).split(' ')[0];
  const lines = (played.stderr || played.stdout).trim().split(/\r?\n/);
  const isError = (line: string) =>
    /^error\b|Permission denied|verification failed|does not exist/i.test(line) ||
    (line.startsWith(`${program}: `) && !/warning/i.test(line));
  const error = lines.find(isError) ?? (played.line.keys ? (lines.at(-1) ?? '') : firstOutputLine(played));
  return error.length > ERROR_LENGTH_MAX ? `${error.slice(0, ERROR_LENGTH_MAX)}…` : error;
}

export function failedText(played: PlayedLine): Translated {
  const { ko, en } = lineName(played.line);
  const error = errorOf(played);
  return { ko: `${ko}이 실패했습니다: “${error}”`, en: `${en} failed: “${error}”` };
}
