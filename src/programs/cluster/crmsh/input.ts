import { recover } from '../../../kernel/expected-errors';
import { CibError } from '../../../pacemaker/cib/errors';
import { boundProcess } from '../../../shell/bound';
import type { Input } from '../../../shell/process';
import { completeAt } from './completion';
import type { Shell } from './shell';

/** Runs each line, and joins one that ends with a backslash to the next. An error doesn't end the script. */
export async function runScript(shell: Shell, input: Input): Promise<boolean> {
  let succeeded = true;
  let pending = '';

  while (!shell.hasQuit) {
    await shell.session.flush();
    const line = (await input.readLine())?.trim();
    if (line === undefined) break;

    pending += line.replace(/\\$/, '');
    if (line.endsWith('\\')) continue;

    succeeded = (await shell.runLine(pending)) && succeeded;
    pending = '';
  }
  // The real shell forgets earlier errors at `quit`.
  return succeeded || shell.hasQuit;
}

/** Prompts for lines until the user leaves. */
export async function runInteractively(shell: Shell): Promise<void> {
  const { session } = shell;
  const { process } = session;
  const { running } = boundProcess(process);
  const lines: string[] = [];
  let pending = '';

  running.hasUncommittedChanges = () => [...session.visited].some((level) => level.hasChanges?.(session));

  while (!shell.hasQuit) {
    const prompt = `crm(${session.shadow ?? 'live'}/${process.machine.hostname})${shell.path.at(-1) ?? ''}# `;
    const painted = session.hasColor ? `\x1b[1;32m${prompt}\x1b[m` : prompt;
    await session.flush();

    const input = await session.prompter.ask(pending ? '   > ' : painted, (before, current) => {
      const args = [...(pending.match(/\S+/g) ?? []), ...before];
      const cib = recover(CibError, undefined, () => session.readCib());
      return completeAt(shell.level, { machine: process.machine, cib, args, current, session });
    });
    if (input.kind === 'end') break;
    if (input.kind !== 'line') {
      await session.print('Ctrl-C, leaving');
      return;
    }

    const line = input.text.trim();
    lines.push(line);
    pending += line.replace(/\\$/, '');
    if (line.endsWith('\\')) continue;

    await shell.runLine(pending);
    pending = '';
  }

  // A script would commit what the user may yet decline.
  if (!shell.level.hasChanges?.(session)) running.table.onDialogue?.(process, lines);
}
