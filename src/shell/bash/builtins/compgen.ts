import { entryOf } from '../../../kernel/records';
import { listUsers } from '../../../machine/accounts';
import { expandPathname } from '../glob';
import type { Shell } from '../shell';

/** What the letters of `compgen` stand for. */
const GENERATED: Readonly<Record<string, (shell: Shell, prefix: string) => readonly string[]>> = {
  a: (shell) => [...shell.aliases.keys()],
  b: (shell) => Object.keys(shell.interpreter.builtins),
  d: (shell, prefix) => expandPathname(shell, `${prefix}*/`).map((path) => path.replace(/\/$/, '')),
  f: (shell, prefix) => expandPathname(shell, `${prefix}*`),
  u: (shell) => listUsers(shell.process.machine).map(({ name }) => name),
  v: (shell) => shell.vars.names(),
};

export async function compgen(shell: Shell, args: readonly string[]): Promise<number> {
  const letters = args
    .filter((arg) => /^-[abdfuv]+$/.test(arg))
    .join('')
    .replaceAll('-', '');
  const at = args.indexOf('-W');
  const last = args.at(-1) ?? '';
  const prefix = last.startsWith('-') || args.length - 1 === at + 1 ? '' : last;
  const words = at < 0 ? [] : (args[at + 1] ?? '').split(/\s+/);
  const made = [...letters].flatMap((letter) => [...(entryOf(GENERATED, letter)?.(shell, prefix) ?? [])].sort());
  const found = [...made, ...words].filter((word) => word !== '' && word.startsWith(prefix));
  await shell.print(found.map((word) => `${word}\n`).join(''));
  return found.length > 0 ? 0 : 1;
}
