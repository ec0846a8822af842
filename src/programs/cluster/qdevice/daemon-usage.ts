import type { Process } from '../../../shell/process';
import { programName } from '../../kit/program';

export async function usage(process: Process, synopsis: string): Promise<number> {
  await process.stdout.write(`usage: ${programName(process)} ${synopsis}\n`);
  return 1;
}
