// Types the steps of a transcript (test/examples) on fresh real machines.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Output } from '../../test/examples/transcript';
import type { CommandResult } from './cluster/command';
import { runJob, type TypedStep } from './job';

const RESULTS = 'results.json';

const outputsIn = (files: Map<string, Buffer>): Output[] => JSON.parse(String(files.get(RESULTS)));

export const typeInContainers = async (steps: readonly TypedStep[], machines: readonly string[]) =>
  outputsIn(await runJob({ kind: 'transcript', steps, machines }, 'course'));

export const typeInVirtualMachine = async (steps: readonly TypedStep[], [hostname = '']: readonly string[]) =>
  outputsIn(await runJob({ kind: 'guest transcript', steps, hostname }, 'hosts'));

/** The worker's side of both. */
export async function recordSteps(
  steps: readonly TypedStep[],
  folder: string,
  run: (step: TypedStep) => Promise<CommandResult>,
) {
  const outputs: Output[] = [];
  for (const step of steps) {
    const { stdout, stderr, rc } = await run(step);
    outputs.push({ stdout, stderr, status: rc });
  }
  writeFileSync(join(folder, RESULTS), JSON.stringify(outputs));
}
