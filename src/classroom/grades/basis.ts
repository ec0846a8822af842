import { SET_FILE } from '../../drills/lab-files';
import { fingerprint } from '../../engine/replay/fingerprint';
import { entryOf } from '../../kernel/records';
import type { LabFiles } from '../../lab/format/files';
import type { Entries } from '../gradebook/entries';
import { BUILT_IN, historyPrint, withdrawalsOf } from '../gradebook/kept-labs';

/** What decides a result's grade, besides the result and the simulator. */
export interface Basis {
  readonly revision: string;
  /** The lab's. */
  readonly points?: number;
  /** Equal for equal goals, earlier revisions and regrades. */
  readonly print: string;
  /** What regrades have set aside. Empty if there was none. */
  readonly withdrawn: readonly string[];
}

interface GradedLab {
  readonly id: string;
  readonly revision: string;
  readonly files: LabFiles;
  /** Absent in the tables that 1.1.0 stored. */
  readonly points?: number;
  /** It is built in. */
  readonly isCourse: boolean;
}

/** The class page of 1.1.0 stored this text with each grade, so it must not change. */
export const basisPrint = (lab: GradedLab | null, regrade: boolean, history?: string): string =>
  [lab?.revision, fingerprint(entryOf(lab?.files, SET_FILE) ?? ''), regrade, history].join(' ');

export function basisFor(entries: Entries, lab: GradedLab, regrade: boolean): Basis {
  const current = lab.isCourse ? BUILT_IN : lab.revision;
  return {
    revision: lab.revision,
    points: lab.points,
    print: basisPrint(lab, regrade, historyPrint(entries, lab.id, current)),
    withdrawn: withdrawalsOf(entries, lab.id, current, regrade),
  };
}

/** Whether a grade still stands: nothing has been withdrawn since, and the regrade that gave it has not been undone. */
export const stillStands = (then: Basis['withdrawn'], now: Basis['withdrawn']): boolean =>
  now.every((name) => then.includes(name)) && (now.length > 0 || then.length === 0);
