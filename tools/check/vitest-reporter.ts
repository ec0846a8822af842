import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import type { Tally } from './check';

/** Writes a run's tally to the file that QUORATE_REPORT names. Vitest's JSON report leaves imports and hooks out of a file's duration. */
export default class TallyReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const tests = (state: 'passed' | 'failed' | 'skipped') =>
      modules.flatMap(({ children }) => [...children.allTests(state)]);
    const tally: Tally = {
      passed: tests('passed').length,
      failed: tests('failed').length,
      skipped: tests('skipped').map(({ fullName }) => fullName),
      parts: modules.map((module) => {
        const { collectDuration, duration } = module.diagnostic();
        return { name: relative('.', module.moduleId), seconds: (collectDuration + duration) / 1000 };
      }),
    };
    writeFileSync(process.env.QUORATE_REPORT as string, JSON.stringify(tally));
  }
}
