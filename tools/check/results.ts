import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import type { Check, Outcome } from './check';
import { Inputs, inputsAmong } from './inputs/inputs';

/** The commit that is being tested, with `+` if the checkout has changes. */
export function currentCommit(): string {
  const git = (...args: string[]) => spawnSync('git', args, { encoding: 'utf8' }).stdout?.trim();

  const commit = git('rev-parse', '--short=8', 'HEAD');
  if (!commit) return 'unknown';
  return git('status', '--porcelain') ? `${commit}+` : commit;
}

interface Kept extends Outcome {
  /** Of the inputs that it ran on. It has none if they changed while it ran. */
  readonly key?: string;
  readonly command: string;
}

/** A new lab or test can lengthen a command without changing what it has read. Absolute paths differ from run to run. */
const commandOf = ({ command }: Check): string => command.filter((word) => !isAbsolute(word)).join(' ');

export interface Status {
  /** The results for the present code and data. */
  readonly current: readonly Outcome[];
  readonly stale: readonly Outcome[];
  readonly notRun: readonly string[];
}

/** The latest outcome of each check. Each has a file of its own, so the results of shards are joined by copying. */
export class KeptResults {
  /** The inputs when the run began. A later edit may have missed the builds that checks use. */
  readonly atStart: Inputs;

  constructor(private readonly root: string) {
    this.atStart = new Inputs(root);
  }

  keep(check: Check, outcome: Outcome, commit: string): void {
    const reads = outcome.reads && inputsAmong(this.root, outcome.reads);
    const key = this.atStart.keyOf(reads);
    const isUnchanged = new Inputs(this.root).keyOf(reads) === key;
    const kept: Kept = {
      ...outcome,
      text: undefined,
      commit,
      command: commandOf(check),
      reads,
      key: isUnchanged ? key : undefined,
    };

    const file = this.#fileOf(outcome.name);
    const unfinished = `${file}.${process.pid}`;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(unfinished, JSON.stringify(kept));
    renameSync(unfinished, file);
  }

  statusOf(checks: readonly Check[]): Status {
    const inputs = new Inputs(this.root);
    const kept = checks.flatMap(({ name }) => this.#read(name) ?? []);
    const commands = new Map(checks.map((check) => [check.name, commandOf(check)]));
    const current = kept.filter(
      ({ name, command, key, reads }) => command === commands.get(name) && key === inputs.keyOf(reads),
    );

    return {
      current,
      stale: kept.filter((outcome) => !current.includes(outcome)),
      notRun: checks.map(({ name }) => name).filter((name) => !kept.some((outcome) => outcome.name === name)),
    };
  }

  /** The checks that have not passed on the present inputs. Unless `allowsSkipped`, a pass with a skipped test is not enough. */
  open(checks: readonly Check[], allowsSkipped: boolean): Check[] {
    const done = this.statusOf(checks).current.filter(
      ({ passed, failed, skipped = [] }) => failed === 0 && (skipped.length === 0 || (allowsSkipped && passed > 0)),
    );
    return checks.filter((check) => !done.some(({ name }) => name === check.name));
  }

  #fileOf(name: string): string {
    return join(this.root, 'test-results/checks', `${encodeURIComponent(name)}.json`);
  }

  #read(name: string): Kept | undefined {
    const file = this.#fileOf(name);
    return existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
  }
}
