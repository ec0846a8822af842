import type { Program } from '../../../shell/process';

export const reset: Program = async (process) => {
  process.tty?.setRaw(false);
  process.tty?.setEcho(true);
  await process.stdout.write('\x1bc\x1b[?1049l\x1b[?25h\x1b[0m');
  return 0;
};
