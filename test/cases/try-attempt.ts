import { SEED } from '../../src/authoring/lab-yaml';
import type { LabFiles } from '../../src/lab/format/files';
import type { Script } from '../../src/lab/format/model';
import { readLab } from '../../src/lab/format/read-lab';
import { type Miss, missesOf } from '../../src/lab/prover/misses';
import { firstOutputLine } from '../../src/simulation/scripts/sandbox';
import type { World } from '../../src/world/world';

interface FailedCommand {
  readonly line: number;
  readonly command: string;
  readonly error: string;
}

interface TriedAttempt {
  readonly passes: boolean;
  readonly misses: readonly Miss[];
  readonly failed: readonly FailedCommand[];
}

const FILE = 'right/attempt.sh';

/** Grades another solution as the proof would. Throws LabError if the lab or the script can't be read or played. */
export async function tryAttempt(files: LabFiles, start: World, script: string): Promise<TriedAttempt> {
  const lab = readLab(null, { ...files, [FILE]: script }).variant(SEED);
  const attempt = lab.rightAttempts.find(({ file }) => file === FILE) as Script;

  const failed: FailedCommand[] = [];
  const misses = await missesOf(lab, start, attempt, ({ line, command }, result) =>
    failed.push({ line, command, error: firstOutputLine(result) }),
  );
  return { passes: misses.length === 0, misses, failed };
}
