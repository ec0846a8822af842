import { LoopJump } from '../errors';
import type { Builtin, Shell } from '../shell';

/** A number argument of `exit`, `return`; null (with the message printed) where it isn't one. */
export async function numeric(shell: Shell, name: string, text: string): Promise<number | null> {
  if (/^\s*[-+]?\d+\s*$/.test(text)) return Number(BigInt.asIntN(32, BigInt(text.trim().replace(/^\+/, '')))) & 0xff;
  await shell.error(`${name}: ${text}: numeric argument required`);
  return null;
}

export const jump =
  (kind: 'break' | 'continue'): Builtin =>
  async (shell, args) => {
    if (shell.loopDepth === 0) {
      await shell.error(`${kind}: only meaningful in a \`for', \`while', or \`until' loop`);
      return 0;
    }
    const [count = '1'] = args;
    if (args.length > 1) {
      await shell.error(`${kind}: too many arguments`);
      throw new LoopJump('break', shell.loopDepth);
    }
    if (!/^[-+]?\d+$/.test(count)) {
      await shell.error(`${kind}: ${count}: numeric argument required`);
      throw new LoopJump('break', shell.loopDepth);
    }
    if (Number(count) < 1) {
      await shell.error(`${kind}: ${count}: loop count out of range`);
      shell.status = 1;
      throw new LoopJump('break', shell.loopDepth);
    }
    throw new LoopJump(kind, Number(count));
  };
