import type { Process } from '../../../shell/process';

/** Asks psmisc's question before a signal is sent. Anything but a yes means no. */
export async function confirm(process: Process, question: string): Promise<boolean> {
  await process.stdout.write(`${question} ? (y/N) `);
  return /^\s*y/i.test((await process.stdin.readLine()) ?? '');
}
