import { spawn } from 'node:child_process';
import { constants, setPriority } from 'node:os';

export interface Counts {
  readonly passed: number;
  readonly failed: number;
  /** Titles of tests that passed only on a retry. They count as neither passed nor failed. */
  readonly flaky: readonly string[];
  /** Titles of tests that could not run here. */
  readonly skipped: readonly string[];
}

export interface Check {
  readonly name: string;
  readonly command: readonly [program: string, ...args: string[]];
  /** Runs at low priority beside the other checks, on the processor time that they leave. */
  readonly background?: boolean;
  /** Why the check cannot run here, if it cannot. */
  readonly unavailable?: string;
  /** Prepares the run and returns further environment variables for it. */
  readonly setUp?: () => Promise<Record<string, string>>;
  /** Reads the command's own report. Without it, or if there is no report, the check counts as one test. */
  readonly count?: () => Counts | undefined;
}

export interface Outcome extends Counts {
  readonly name: string;
  readonly seconds: number;
}

/** Runs the checks in two queues, foreground and background, and returns their outcomes in the given order. */
export async function runChecks(checks: readonly Check[]): Promise<Outcome[]> {
  const outcomes: Outcome[] = [];
  let backgroundOutput = '';
  const queue = async (background: boolean, write: (text: string) => void) => {
    for (const [index, check] of checks.entries())
      if (Boolean(check.background) === background) outcomes[index] = await runCheck(check, write);
  };
  await Promise.all([
    queue(false, (text) => process.stdout.write(text)),
    queue(true, (text) => {
      backgroundOutput += text;
    }),
  ]);
  process.stdout.write(backgroundOutput);
  return outcomes;
}

async function runCheck(check: Check, write: (text: string) => void): Promise<Outcome> {
  const { name, unavailable } = check;
  const none = { passed: 0, failed: 0, flaky: [], skipped: [] };
  write(`\n== ${name}\n`);
  if (unavailable) return { name, seconds: 0, ...none, skipped: [unavailable] };
  const start = performance.now();
  const succeeded = await execute(check, (await check.setUp?.()) ?? {}, write);
  const counts = check.count?.() ?? { ...none, passed: succeeded ? 1 : 0 };
  // A test runner can fail without a failed test, for example on an unhandled rejection.
  const failed = Math.max(counts.failed, succeeded ? 0 : 1);
  return { name, seconds: (performance.now() - start) / 1000, ...counts, failed };
}

function execute(check: Check, env: Record<string, string>, write: (text: string) => void): Promise<boolean> {
  const [program, ...args] = check.command;
  return new Promise((resolve) => {
    const child = spawn(program, args, { stdio: ['ignore', 'pipe', 'pipe'], env: { ...process.env, ...env } });
    if (check.background && child.pid) setPriority(child.pid, constants.priority.PRIORITY_BELOW_NORMAL);
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', write);
    child.on('error', (error) => {
      write(`${error.message}\n`);
      resolve(false);
    });
    child.on('close', (status) => resolve(status === 0));
  });
}
