import { logTo } from '../../../machine/log';
import type { Process } from '../../../shell/process';

/** Asks for a password on the terminal without echo; null at the end of input. */
export async function askPassword(process: Process, prompt: string): Promise<string | null> {
  await process.stderr.write(prompt);
  const { tty } = process;
  if (process.stdin.isTerminal) tty?.setEcho(false);
  try {
    const line = await process.stdin.readLine();
    await process.stderr.write('\n');
    return line;
  } finally {
    if (process.stdin.isTerminal) tty?.setEcho(true);
  }
}

export function logAuth(process: Process, identifier: string, priority: number, message: string): void {
  process.transact((world, machine) => {
    logTo(world, machine, { identifier, pid: process.pid, unit: null, priority, message });
  });
}
