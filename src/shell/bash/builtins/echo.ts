import { unescapeEcho } from '../escapes';
import type { Builtin } from '../shell';
import { printOr } from './output';

export const echo: Builtin = async (shell, args) => {
  let newline = true;
  let escapes = shell.shopts.has('xpg_echo');
  let i = 0;
  for (; i < args.length; i++) {
    const arg = args[i] as string;
    if (!/^-[neE]+$/.test(arg)) break;
    for (const letter of arg.slice(1)) {
      if (letter === 'n') newline = false;
      else escapes = letter === 'e';
    }
  }
  let text = args.slice(i).join(' ');
  if (escapes) {
    const decoded = unescapeEcho(text, true);
    text = decoded.text;
    if (decoded.stop) newline = false;
  }
  return printOr(shell, 'echo', newline ? `${text}\n` : text);
};
