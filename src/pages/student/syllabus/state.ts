import { create } from 'zustand';
import type { Syllabus } from '../../../course/syllabus/model';
import { connectDatabase } from '../../../engine/persistence/connection';
import { toolSetOf } from '../../../kernel/tool-set';
import type { LabFiles } from '../../../lab/format/files';
import { LabError, type Problem } from '../../../lab/format/problem';
import { chooseTools } from '../../shared/state/tool-choice';
import { enterClassroom } from '../classroom/classroom';
import { recordEdition } from '../course/progress';

interface State {
  /** Undefined until storage has been read. */
  readonly syllabus?: Syllabus | null;
  readonly isSaved: boolean;
  /** Why the course that was last opened was refused. */
  readonly problems: readonly Problem[];
}

/** The instructor's course that this learner follows. */
export const useSyllabus = create<State>()(() => ({ isSaved: true, problems: [] }));

const [STORE, KEY] = ['syllabus', 'files'];

/** With its labs, a course may be too large for local storage. */
const withDatabase = connectDatabase('quorate-syllabus', STORE);

/** Returns whether the browser allowed it. */
const store = (files: LabFiles | null): Promise<boolean> =>
  withDatabase((database) => database.put(STORE, files, KEY)).then(
    () => true,
    () => false,
  );

async function read(files: LabFiles | Promise<LabFiles>): Promise<Syllabus | null> {
  try {
    const [given, { readSyllabus }, { ASSIGNABLE_LABS }] = await Promise.all([
      files,
      import('../../../course/syllabus/read'),
      import('../../shared/assignable-labs'),
    ]);
    return readSyllabus(given, ASSIGNABLE_LABS);
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    useSyllabus.setState({ problems: error.problems });
    return null;
  }
}

const loaded = withDatabase((database): Promise<LabFiles | null | undefined> => database.get(STORE, KEY))
  .catch(() => null)
  .then(async (files) => useSyllabus.setState({ syllabus: files ? await read(files) : null }));

export async function storedSyllabus(): Promise<Syllabus | null> {
  await loaded;
  return useSyllabus.getState().syllabus ?? null;
}

/** Makes a course the learner's home page. One that can't be read changes nothing, and the home page says why. */
export async function joinSyllabus(files: LabFiles | Promise<LabFiles>): Promise<void> {
  const [given] = await Promise.all([read(files), loaded]);
  if (!given) return;
  // Work is kept by a lab's files, so the instructor's own zip must give the same labs as their link.
  const edition = import('../../../course/syllabus/student-edition');
  const syllabus = await read(edition.then(({ syllabusForStudents }) => syllabusForStudents(given.files)));
  if (!syllabus) return;
  enterClassroom();
  chooseTools(toolSetOf(syllabus));
  if (syllabus.slides) recordEdition(syllabus.slides);
  useSyllabus.setState({ syllabus, problems: [], isSaved: await store(syllabus.files) });
}

/** The work in its labs stays. */
export async function leaveSyllabus(): Promise<void> {
  await store(null);
  useSyllabus.setState({ syllabus: null });
}
