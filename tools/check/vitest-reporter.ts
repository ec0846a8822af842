import { writeFileSync } from 'node:fs';
import { relative, sep } from 'node:path';
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node';
import type { Tally } from './check';

/** The note of a test that test-part.ts leaves to another check. */
export const OTHER_PART = 'in another part';

const pathOf = ({ moduleId }: TestModule) => relative('.', moduleId).replaceAll(sep, '/');

/** Writes a run's tally to the file that QUORATE_REPORT names. Vitest's JSON report leaves imports and hooks out of a file's duration. */
export default class TallyReporter implements Reporter {
  #filter: string | undefined;

  onInit({ config }: Vitest): void {
    this.#filter = config.tagsFilter?.[0];
  }

  /** Vitest calls the tests that `--tagsFilter=TAG` or `--tagsFilter=!TAG` leaves out skipped, but another check runs them. */
  #isChosen(test: TestCase): boolean {
    const result = test.result();
    if (result.state === 'skipped' && result.note === OTHER_PART) return false;

    const { tags } = test;
    if (this.#filter === undefined) return true;
    return this.#filter.startsWith('!') ? !tags.includes(this.#filter.slice(1)) : tags.includes(this.#filter);
  }

  onTestRunEnd(modules: readonly TestModule[], unhandledErrors: readonly unknown[]): void {
    const tests = (state: 'passed' | 'failed' | 'skipped') =>
      modules.flatMap(({ children }) => [...children.allTests(state)]);
    const tally: Tally = {
      passed: tests('passed').length,
      failed: tests('failed').length,
      skipped: tests('skipped')
        .filter((test) => this.#isChosen(test))
        .map(({ fullName }) => fullName),
      failedFiles: unhandledErrors.length > 0 ? [] : modules.filter((module) => !module.ok()).map(pathOf),
      parts: modules.map((module) => {
        const { collectDuration, duration } = module.diagnostic();
        return { name: pathOf(module), seconds: (collectDuration + duration) / 1000 };
      }),
    };
    writeFileSync(process.env.QUORATE_REPORT as string, JSON.stringify(tally));
  }
}
