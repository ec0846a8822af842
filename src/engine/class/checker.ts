import { labs, parts, steppedLabs } from 'virtual:labs';
import { drillSetTitle } from '../../course/syllabus/drill-activity';
import { SET_FILE, TASK_KEY } from '../../drills/lab-files';
import { labOfStudent } from '../../drills/student-lab';
import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { labRevision } from '../../lab/format/revision';
import { studentEdition } from '../../lab/format/student-edition';
import { studentSeed } from '../../lab/format/variables';
import type { LabMode } from '../../lab/grading/display';
import { inBoth } from '../../text/translated';
import { readBuiltInLab as read } from '../labs/built-in';
import { workerStage as stage } from '../replay/worker-stage';
import { type LabHistory, withFiles } from '../revisions/registry';
import { pointsOf } from './check';
import { checkText, claimOf, labelOf } from './check-text';
import { sheetOf } from './sheet';

/** A worker of the class page: the simulation without an engine. It never touches the browser's saved work. */

const filesOf = async (lab: string | LabFiles) => (typeof lab === 'string' ? read(lab) : lab);

/** The title in a drill set's files is that of one drill, and each student has another. Throws LabError. */
async function titleOfSet(files: LabFiles) {
  if (!(SET_FILE in files) || TASK_KEY in files) return undefined;
  return drillSetTitle((await import('../../drills/drill-set')).readSet(files));
}

/** An exercise's own title would look like that of the separate lab. */
const exercises = steppedLabs.flatMap((lab) =>
  parts
    .filter(({ part }) => part?.of === lab.id && part.kind === 'exercise')
    .map((each) => ({ ...each, title: inBoth((language) => `${lab.title[language]}: ${each.title[language]}`) })),
);

export const answers = {
  labs: async () => [...labs, ...exercises],
  /** Reads a course lab by its id, or the instructor's own from its files. */
  async open(lab: string | LabFiles) {
    const files = await filesOf(lab);
    try {
      const { id, title, goals, topics, passMark, challenge, tools, minutes } = readLab(null, files);
      return {
        lab: {
          id,
          title: (await titleOfSet(files)) ?? title,
          files,
          isCourse: typeof lab === 'string',
          revision: labRevision(files),
          ...(typeof lab !== 'string' && { edition: studentEdition(files) }),
          points: pointsOf(files),
          topics,
          passMark,
          tools,
          ...(minutes !== null && { isTimed: true }),
          hasModes: challenge !== null,
          goals: goals.map(({ id, level, text }) => ({ id, level, text })),
        },
      };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return { problems: error.problems };
    }
  },
  label: labelOf,
  check: async (
    files: LabFiles,
    text: string,
    regrade: boolean,
    history: LabHistory<string | LabFiles>,
    onPartReplayed?: () => void,
  ) => checkText({ ...stage, onPartReplayed }, files, text, { regrade, history: await withFiles(history, filesOf) }),
  claim: async (files: LabFiles, text: string, history: LabHistory<string | LabFiles>) => ({
    recorded: await claimOf(stage, files, text, await withFiles(history, filesOf)),
  }),
  cause: async (files: LabFiles, text: string) => (await import('./explain-result')).causeOfResult(stage, files, text),
  changes: async (files: LabFiles, text: string) =>
    (await import('./result-changes')).changesOfResult(stage, files, text),
  studentEdition: async (files: LabFiles) => studentEdition(files),
  /** `source` is drawn already. */
  paper: async (source: string | LabFiles, name: string, seed: number) =>
    sheetOf(readLab(null, await filesOf(source)), name, 'guided', seed),
  sheets: async (source: string | LabFiles, names: readonly string[], mode?: LabMode) => {
    const files = await filesOf(source);
    const lab = readLab(null, files);
    const labOf = async (name: string) => {
      const own = await labOfStudent(files, name === '' ? undefined : studentSeed(name));
      return own === files ? lab : readLab(null, own);
    };
    return Promise.all(names.map(async (name) => sheetOf(await labOf(name), name, mode)));
  },
};

export type CheckerRequests = typeof answers;
