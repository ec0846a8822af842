import { quoteForReuse } from '../quote';
import type { Builtin } from '../shell';

export const complete: Builtin = async (shell, args) => {
  const names = args.filter((arg) => !arg.startsWith('-'));
  const last = names[names.length - 1];
  if (args.length === 0 || args[0] === '-p') {
    for (const [name, spec] of shell.completions)
      await shell.print(`complete ${spec} ${quoteForReuse(name).replace(/^'([\w.-]+)'$/, '$1')}\n`);
  } else if (last !== undefined) shell.completions.set(last, args.slice(0, -1).join(' '));
  return 0;
};
