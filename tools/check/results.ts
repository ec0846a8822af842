import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import type { Check, Outcome } from './check';
import { fingerprintOf } from './fingerprint';

/** The commit that is being tested, with `+` if the checkout has changes. */
export function currentCommit(): string {
  const git = (...args: string[]) => spawnSync('git', args, { encoding: 'utf8' }).stdout?.trim();

  const commit = git('rev-parse', '--short=8', 'HEAD');
  if (!commit) return 'unknown';
  return git('status', '--porcelain') ? `${commit}+` : commit;
}

interface Kept extends Outcome {
  /** Of what it ran on. It has none if that changed while it ran. */
  readonly fingerprint?: string;
  readonly command: string;
}

/** Tells a whole check from a rerun of its failed files. Absolute paths differ from run to run. */
const commandOf = ({ command }: Check): string => command.filter((word) => !isAbsolute(word)).join(' ');

export interface Status {
  /** The results for the present code and data. */
  readonly current: readonly Outcome[];
  readonly stale: readonly Outcome[];
  readonly notRun: readonly string[];
}

/** The latest outcome of each check. */
export class KeptResults {
  /** The fingerprint when the run began. A later edit may have missed the builds that checks use. */
  readonly #atStart: string;

  constructor(private readonly root: string) {
    this.#atStart = fingerprintOf(root);
  }

  keep(check: Check, outcome: Outcome, commit: string): void {
    const fingerprint = fingerprintOf(this.root) === this.#atStart ? this.#atStart : undefined;
    const kept: Kept = { ...outcome, text: undefined, commit, command: commandOf(check), fingerprint };

    const file = this.#fileOf(outcome.name);
    const unfinished = `${file}.${process.pid}`;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(unfinished, JSON.stringify(kept));
    renameSync(unfinished, file);
  }

  /** The outcomes of these checks on any code, unless only some of their files ran. */
  ofWhole(checks: readonly Check[]): Kept[] {
    return checks.flatMap((check) => {
      const kept = this.#read(check.name);
      return kept?.command === commandOf(check) ? kept : [];
    });
  }

  statusOf(checks: readonly Check[]): Status {
    const present = fingerprintOf(this.root);
    const kept = checks.flatMap(({ name }) => this.#read(name) ?? []);
    const current = this.ofWhole(checks).filter(({ fingerprint }) => fingerprint === present);

    return {
      current,
      stale: kept.filter(({ name }) => !current.some((outcome) => outcome.name === name)),
      notRun: checks.map(({ name }) => name).filter((name) => !kept.some((outcome) => outcome.name === name)),
    };
  }

  /** The checks that have not passed on the present code and data. Unless `allowsSkipped`, a pass with a skipped test is not enough. */
  open(checks: readonly Check[], allowsSkipped: boolean): Check[] {
    const done = this.statusOf(checks).current.filter(
      ({ passed, failed, skipped = [] }) => failed === 0 && (skipped.length === 0 || (allowsSkipped && passed > 0)),
    );
    return checks.filter((check) => !done.some(({ name }) => name === check.name));
  }

  /** The checks that failed last time, on any code, and those that had to wait for them. Of a divisible one, only the failed files. */
  failed(checks: readonly Check[]): Check[] {
    return checks.flatMap((check): Check[] => {
      const kept = this.#read(check.name);
      if (!kept || check.unavailable || (kept.failed === 0 && kept.passed > 0)) return [];

      const files = check.isDivisible ? (kept.failedFiles ?? []) : [];
      if (files.length === 0) return [check];

      // A shard would divide these files again.
      const [program, ...args] = check.command;
      return [{ ...check, command: [program, ...args.filter((word) => !word.startsWith('--shard=')), ...files] }];
    });
  }

  #fileOf(name: string): string {
    return join(this.root, 'test-results/checks', `${encodeURIComponent(name)}.json`);
  }

  #read(name: string): Kept | undefined {
    const file = this.#fileOf(name);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  }
}
