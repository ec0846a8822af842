import { normalise } from '../../src/conformance/normalise';
import { sameText, synopsis } from '../../src/conformance/pcs';
import { Simulation } from '../../src/simulation/simulation';
import { withoutPadding } from './side-by-side';
import { startOf } from './starts';
import type { Example, Output } from './transcript';

/** The environment that the recorders gave each command. */
export const ENVIRONMENT = { LANG: 'C.UTF-8', COLUMNS: '80', TERM: 'dumb' };
const LIMIT_MS = 600_000;

/**
 * Types an example's commands in a copy of its start. An output that differs from the example's only in what differs
 * from run to run on real machines is given as the example has it.
 */
export async function play(example: Example): Promise<Example> {
  const simulation = Simulation.ofFork(await startOf(example.start));
  const steps: Example['steps'][number][] = [];
  for (const step of example.steps) {
    const { machine, command, user } = step;
    const result = await simulation.command(machine, command, { user, env: ENVIRONMENT, limit: LIMIT_MS });
    const isSame = withoutPadding(command, result.stdout) === withoutPadding(command, step.stdout);
    steps.push({ ...step, ...unlessSame(step, result), ...(isSame && { stdout: step.stdout }) });
  }
  return { ...example, steps };
}

/** The actual output, with the expected text in place of each stream that differs only in what is masked. */
export function unlessSame(wanted: Output, got: Output): Output {
  const text = (stream: 'stdout' | 'stderr') =>
    sameText(normalise(wanted[stream]), normalise(got[stream])) ? wanted[stream] : withoutProse(got[stream]);
  return { stdout: text('stdout'), stderr: text('stderr'), status: got.status };
}

/** Cuts a usage screen down to its synopsis lines; the explanations are in our own words. */
export function withoutProse(text: string): string {
  const short = synopsis(text);
  return short === text ? text : `${short}\n`;
}
