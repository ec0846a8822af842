import { firstOutputLine } from '../../simulation/scripts/sandbox';
import { verbOf } from '../words/tokens';
import type { PlayedLine } from '../work/replay';

const ERROR_LENGTH_MAX = 160;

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
