import { labCatalogue } from '../../src/cli/labs';
import { locate } from '../../src/cli/locate-lab';
import { chooseDrill } from '../../src/drills/choose';
import { drillLab } from '../../src/drills/drill-lab';
import { builtInCauses } from '../../src/drills/library';
import { drawExam } from '../../src/drills/tasks/draw-exam';
import { examLab } from '../../src/drills/tasks/exam-lab';
import { builtInKinds, taskOfCode } from '../../src/drills/tasks/library';
import { taskLab } from '../../src/drills/tasks/task-lab';
import { Replay } from '../../src/explain/work/replay';
import { workOfScript } from '../../src/explain/work/script-work';
import type { LabFiles } from '../../src/lab/format/files';
import { readLab } from '../../src/lab/format/read-lab';
import { labWorld } from '../../src/lab/worlds/lab-world';
import { expandRanges, parseScript } from '../../src/simulation/scripts/script';

const EDITION = 2;

const builtIn = (name: string) => locate(name, labCatalogue(undefined), undefined);

/** A case is named after a lab, a task (`KIND-SEED`), a drill (`drill-CAUSE-SEED`) or an exam (`exam-SEED`). */
export async function filesOfCase(name: string): Promise<LabFiles> {
  const [, sort, cause, number] = /^(exam|drill)-(?:(.+)-)?(\d+)$/.exec(name) ?? [];
  const seed = Number(number);
  if (sort === 'drill') return drillLab(chooseDrill(builtInCauses(), { seed, cause }), name);
  if (sort === 'exam')
    return examLab(drawExam(builtInKinds(EDITION), { edition: EDITION, seed, minutes: 30, skills: [] }), name);

  const task = taskOfCode(`task-${EDITION}-${name}`);
  return task ? taskLab(task, name) : builtIn(name).read();
}

export async function attemptAt(files: LabFiles, script: string): Promise<Replay> {
  const lab = readLab(null, files);
  const start = await labWorld(lab, 1, builtIn('first-cluster').find);
  // The comments give the cause away.
  const steps = expandRanges(parseScript(script.replace(/^#.*\n/gm, '')), new Set(lab.machines));
  return Replay.of(lab, workOfScript(start, steps));
}
