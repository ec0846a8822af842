import type { Process } from '../../../shell/process';

export async function refuse(process: Process, message: string, status = 1): Promise<number> {
  await process.stderr.write(`${message}\n`);
  return status;
}
