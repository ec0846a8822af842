import type { CompletionTable } from '../../../shell/completion';
import type { ProgramTable } from '../../../shell/process';
import { offerPackages } from '../../families';
import { completions } from './completion';
import { programs } from './programs';

/** The programs that handle packages know those of every family. */
export async function loadPrograms(): Promise<ProgramTable> {
  await offerPackages();
  return programs;
}

export async function loadCompletions(): Promise<CompletionTable> {
  await offerPackages();
  return completions;
}
