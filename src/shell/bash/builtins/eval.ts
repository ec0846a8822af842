import { runText } from '../execute';
import type { Builtin } from '../shell';

export const evalBuiltin: Builtin = async (shell, args) => {
  const rest = args[0] === '--' ? args.slice(1) : args;
  if (rest[0]?.startsWith('-') && rest[0] !== '-' && args[0] !== '--') {
    await shell.error(`eval: ${rest[0].slice(0, 2)}: invalid option`);
    await shell.writeError('eval: usage: eval [arg ...]\n');
    return 2;
  }
  const text = rest.join(' ');
  if (text.trim() === '') return 0;
  const line = shell.line;
  await runText(shell, text, { ...shell.source, text, firstLine: line, evaluated: true });
  return shell.status;
};
