import type { BuiltInLabs } from '../../../classroom/server/exams/course-exams';
import { Exams } from '../../../classroom/server/exams/exams';
import type { ClassStore } from '../../../classroom/server/store';
import { countedVersion, endOf, type Sitting } from '../../../classroom/sittings/sitting';

/** Each call runs on the server's main thread, so it reads only a little. */
const ENTRIES_PER_CALL = 100;

/** What grading needs of the class file. The server keeps the file to itself, and answers these calls from the grading process. */
export function classSource(store: ClassStore, builtIn?: BuiltInLabs) {
  const exams = new Exams(store, builtIn);
  return {
    exams: () => exams.ids(),
    entriesAfter: async (version: number) => store.entriesAfter(version, ENTRIES_PER_CALL),
    resultsAfter: async (number: number, count?: number) => store.resultsAfter(number, count),
    saveEntries: async (entries: readonly [string, string][]) => store.saveEntries(entries),
    async sittings() {
      const now = store.sittings.now();
      store.sittings.flushEnded(now);
      return store.sittings.all().map((sitting) => outlineOf(sitting, now));
    },
    /** Undefined if the class file lacks the sitting, or if other input than `input` counts by now. */
    async workOf(id: string, input?: string) {
      const sitting = store.sittings.all().find((each) => each.id === id);
      return sitting && inputOf(sitting) === input ? store.sittings.work(sitting) : undefined;
    },
    addSittingResult: async (student: string, lab: string, text: string, summary: [string, string]) =>
      store.addSittingResult(student, lab, text, summary),
  };
}

export type ClassSource = ReturnType<typeof classSource>;

function inputOf(sitting: Sitting): string {
  const { branch, length } = countedVersion(sitting);
  return `${branch} ${length}`;
}

function outlineOf(sitting: Sitting, now: number) {
  const { id, student, name, lab, number } = sitting;
  const end = endOf(sitting, now);
  return { id, student, name, lab, number, endedAt: end?.at, input: end && inputOf(sitting) };
}
