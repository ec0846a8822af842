import type { Shell } from '../shell';

export async function shift(shell: Shell, args: readonly string[]): Promise<number> {
  const [text = '1'] = args;
  if (args.length > 1) {
    await shell.error('shift: too many arguments');
    return 1;
  }
  if (!/^[-+]?\d+$/.test(text)) {
    await shell.error(`shift: ${text}: numeric argument required`);
    return 1;
  }
  const count = Number(text);
  if (count < 0) {
    await shell.error(`shift: ${text}: shift count out of range`);
    return 1;
  }
  if (count > shell.positional.length) {
    if (shell.shopts.has('shift_verbose')) await shell.error(`shift: ${text}: shift count out of range`);
    return 1;
  }
  shell.positional = shell.positional.slice(count);
  return 0;
}
