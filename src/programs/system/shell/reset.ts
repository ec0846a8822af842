import type { Program } from '../../../shell/process';
import { letters } from '../../kit/options';
import { withOptions } from '../../options';

export const reset: Program = (process) =>
  withOptions(process, letters('cIQqrsVwe:i:k:m:', { harmless: 'cQwm', unsimulated: 'IqrsVeik' }), async () => {
    process.tty?.setRaw(false);
    process.tty?.setEcho(true);
    await process.stdout.write('\x1bc\x1b[?1049l\x1b[?25h\x1b[0m');
    return 0;
  });
