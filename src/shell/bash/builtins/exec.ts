import { DEFAULT_PATH } from '../../lookup';
import { missingCommandLines } from '../../missing-command';
import { ShellExit } from '../errors';
import type { Invocation } from '../invocation';
import type { Shell } from '../shell';
import { environmentOf } from '../simple';

export async function exec(shell: Shell, args: readonly string[], invocation: Invocation): Promise<number> {
  let rest = [...args];
  let zeroth: string | null = null;
  let clear = false;
  while (rest[0]?.startsWith('-') && rest[0] !== '-') {
    const option = rest.shift() as string;
    if (option === '--') break;
    if (option === '-a') zeroth = rest.shift() ?? '';
    else if (option === '-c') clear = true;
    else if (option !== '-l') {
      await shell.error(`exec: ${option}: invalid option`);
      await shell.writeError('exec: usage: exec [-cl] [-a name] [command [argument ...]] [redirection ...]\n');
      return 2;
    }
  }
  rest = [...rest];
  if (rest.length === 0) return 0;
  const env = clear ? {} : await environmentOf(shell, invocation);
  const { table } = shell.running;
  await table.ready();
  const { machine, cwd, credentials } = shell.process;
  const resolution = table.resolve(rest, { machine, path: env.PATH ?? DEFAULT_PATH, cwd, as: credentials });
  if (resolution.kind === 'failed') {
    const message =
      resolution.status === 127 ? resolution.message.replace(': command not found', ': not found') : resolution.message;
    const shown =
      resolution.status === 126
        ? resolution.message.replace(/: (Permission denied|Is a directory)$/, ': cannot execute: $1')
        : message;
    const lines = resolution.status === 127 ? await missingCommandLines(machine, rest[0] ?? '', shown) : [shown];
    for (const line of lines) await shell.error(`exec: ${line}`);
    if (!shell.interactive) throw new ShellExit(resolution.status);
    return resolution.status;
  }
  shell.traps.commands.clear();
  shell.running.env = env;
  const argv = zeroth === null ? resolution.argv : [zeroth, ...resolution.argv.slice(1)];
  throw new ShellExit(await shell.process.exec({ ...resolution, argv }));
}
