import { useSession } from '../../shared/state/session';
import { isImported } from '../lab/import-state';
import { nextStep } from '../skills/next-step';
import { useRecord } from '../skills/use-record';
import { currentItem } from './position';
import { type Item, type Unit, unitsOf } from './units';

/** The built-in course, whatever drill or instructor's course is open. A newcomer is at its first chapter. */
export function usePath(): { units: Unit[]; current: Item | undefined; hasBegun: boolean } {
  const record = { ...useRecord(), syllabus: null };
  const labs = useSession(({ view }) => view.labs);
  const id = useSession(({ view }) => view.labId);
  const hasWork = useSession(({ view }) => view.hasWork);
  const next = nextStep(record, labs, id === null || isImported(id) ? undefined : { id, hasWork });
  const units = unitsOf(record, labs);
  const items = units.flatMap((unit) => unit.items);
  const hasBegun = record.progress.chapter !== null || next?.isStarted === true || items.some(({ isDone }) => isDone);
  return { units, current: hasBegun ? currentItem(units, next) : items[0], hasBegun };
}
