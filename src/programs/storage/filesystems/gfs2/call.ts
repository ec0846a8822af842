import type { Process } from '../../../../shell/process';
import { refuse } from '../../../kit/errors';
import { type Option, optionList, type ParsedArgs } from '../../../kit/options';
import type { CommandSpec } from '../../../kit/program';
import { optionLines } from '../../../kit/usage';

/** Most of these programs fail with -1. */
export const FAILED = 255;

/** How a program of gfs2-utils is called. */
export function callOf(synopsis: string, ...lines: string[]): CommandSpec {
  const options: readonly Option[] = optionList(...lines, '-h', '-V');
  const answers = {
    h: `Usage:\n    ${synopsis}\n\nOptions:\n${optionLines(options)}`,
    V: `${synopsis.split(' ')[0]} 3.5.0\n`,
  };
  return { options, usage: "Please use '-h' for help.\n", status: FAILED, answers };
}

/** The number of an option, within limits. */
export function numberOf(
  given: ParsedArgs,
  letter: string,
  least: number,
  most: number,
  complaint: string,
): number | undefined {
  const text = given.value(letter);
  if (text === undefined) return undefined;
  const number = Number.parseInt(text, 10);
  return number >= least && number <= most ? number : refuse(complaint, FAILED);
}

/** Prints unless -q was given. */
export const sayer =
  ({ stdout }: Process, given: ParsedArgs) =>
  (text: string) =>
    stdout.write(given.has('q') ? '' : text);

export async function agrees({ stdin, stdout }: Process, question: string): Promise<boolean> {
  for (;;) {
    await stdout.write(question);
    const answer = await stdin.readLine();
    if (answer === null) await stdout.write('\n');
    if (/^[yn]/i.test(answer ?? 'n')) return /^y/i.test(answer ?? '');
  }
}
