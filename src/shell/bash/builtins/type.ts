import type { Shell } from '../shell';
import { describeNames, filesOf } from './command-lookup';

export async function type(shell: Shell, args: readonly string[]): Promise<number> {
  const letters = args.filter((arg) => /^-[aftpP]+$/.test(arg)).join('');
  const names = args.filter((arg) => !arg.startsWith('-'));
  const bad = args.find((arg) => arg.startsWith('-') && !/^-[aftpP]+$/.test(arg) && arg !== '--');
  if (bad) {
    await shell.error(`type: ${bad.slice(0, 2)}: invalid option`);
    await shell.writeError('type: usage: type [-afptP] name [name ...]\n');
    return 2;
  }
  const all = letters.includes('a');
  if (letters.includes('P')) {
    let status = 0;
    for (const name of names) {
      const files = filesOf(shell, name);
      if (files.length === 0) status = 1;
      await shell.print(
        files
          .slice(0, all ? undefined : 1)
          .map((path) => `${path}\n`)
          .join(''),
      );
    }
    return status;
  }
  return describeNames(
    shell,
    names,
    letters.includes('t') ? 'type' : letters.includes('p') ? 'path' : 'long',
    'type',
    all,
  );
}
