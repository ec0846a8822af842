import type { Check, Execution, Outcome, Tally } from './check';
import { execute } from './execute';

/**
 * Runs the checks side by side: whenever a core is free, the first check that waits for no other starts. Each one's output is written
 * when it ends. Returns the outcomes in the given order.
 */
export async function runChecks(
  checks: readonly Check[],
  cores: number,
  write: (text: string) => void,
  onEnd?: (check: Check, outcome: Outcome) => void,
): Promise<Outcome[]> {
  const outcomes = new Map<string, Outcome>();
  const running = new Map<Check, Promise<void>>();
  const isReady = (check: Check) =>
    !running.has(check) && !outcomes.has(check.name) && (check.needs ?? []).every((name) => outcomes.has(name));
  const busy = () => [...running.keys()].reduce((total, check) => total + (check.cores ?? 1), 0);
  const start = async (check: Check) => {
    const failed = check.needs?.find((name) => outcomes.get(name)?.passed === 0);
    const unavailable = check.unavailable ?? (failed && `it needs "${failed}", which did not pass`);
    const outcome = await runCheck({ ...check, unavailable }, write);
    outcomes.set(check.name, outcome);
    onEnd?.(check, outcome);
    running.delete(check);
  };
  while (outcomes.size < checks.length) {
    const next = busy() < cores ? checks.find(isReady) : undefined;
    if (next) running.set(next, start(next));
    else if (running.size > 0) await Promise.race(running.values());
    else throw new Error('a check needs one that does not run');
  }
  return checks.flatMap(({ name }) => outcomes.get(name) ?? []);
}

async function runCheck(check: Check, write: (text: string) => void): Promise<Outcome> {
  const { name, unavailable, judge = byExitStatus } = check;
  if (unavailable) return { name, seconds: 0, processorSeconds: 0, passed: 0, failed: 0, skipped: [unavailable] };
  write(`-- started: ${name}\n`);
  const start = performance.now();
  const execution = await execute(check.command, (await check.setUp?.()) ?? {});
  const tally = judge(execution);
  const seconds = (performance.now() - start) / 1000;
  write(`\n== ${name} (${Math.round(seconds)} s${tally.failed > 0 ? ', FAILED' : ''})\n`);
  write(tally.text ?? execution.output);
  return { name, seconds, processorSeconds: execution.processorSeconds, ...tally };
}

export const byExitStatus = ({ succeeded }: Execution): Tally => ({
  passed: succeeded ? 1 : 0,
  failed: succeeded ? 0 : 1,
});
