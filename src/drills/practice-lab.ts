import { memoize } from '../kernel/memoize';
import { drillOfCode, LAB_PREFIX } from './code';
import { builtInCauses } from './library';
import { parseTaskCode } from './tasks/code';
import { builtInKinds } from './tasks/library';
import { parseExamCode } from './tasks/link';

/** A gradebook asks about all of its labs each time that it is made. */
const IDS_KEPT = 10_000;

function isTask(id: string): boolean {
  const task = parseTaskCode(id);
  return task !== null && builtInKinds(task.edition).some((kind) => kind.id === task.kind);
}

const isExam = (id: string) => parseExamCode(id)?.isSet === false;

const isDrill = (id: string) =>
  id.startsWith(LAB_PREFIX) && drillOfCode(builtInCauses(), id.slice(LAB_PREFIX.length)) !== null;

/** Whether a lab's id names a single built-in task, exam or drill. Sets, which instructors hand out, are not practice. */
export const isPracticeLab = memoize((id: string): boolean => isTask(id) || isExam(id) || isDrill(id), IDS_KEPT);
