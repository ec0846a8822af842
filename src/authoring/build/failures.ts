import { type Problem, problemIn } from '../../lab/format/problem';
import { IMPORT } from '../messages';
import { promptFor } from '../script-text';
import { editedFile } from './command';
import type { Played } from './rehearsal';

export function failedLines(file: string, steps: readonly Played[]): Problem[] {
  const failed = steps.filter(({ error }) => error !== undefined);
  return [...Map.groupBy(failed, ({ line, index }) => `${line} ${index}`).values()].map((alike) => {
    const [{ user, command, line, error = '' }] = alike;
    const path = editedFile(command.split('; ').at(-1) ?? '');
    const machines = alike.map(({ machine }) => machine).join();
    const failed = error.includes('not simulated') ? IMPORT.unsimulated : IMPORT.failed;
    return problemIn(file, path ? IMPORT.editor(path) : failed(promptFor(machines, user) + command, error), line);
  });
}
