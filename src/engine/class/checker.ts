import { labs, read } from 'virtual:labs';
import { type LabFiles, labPrint } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { readLab } from '../../lab/format/read-lab';
import { labCatalogue } from '../labs/catalogue';
import { stageOf } from '../replay/shared-run';
import { simulations } from '../simulations';
import { FIRST_WORLD } from '../worlds/prebuilt-worlds';
import { StartWorlds } from '../worlds/start-worlds';
import { checkResult } from './check';
import { readAs } from './code';
import { orRefused } from './refusal';
import { resultSchema } from './result';
import { sheetOf } from './sheet';

/** A worker of the class page: the simulation without an engine around it. It reads and writes nothing that is saved. */

const catalogue = labCatalogue(labs, read);
const load = (lab: string) => catalogue.load(lab);
const startWorlds = new StartWorlds({ factory: simulations, labs: catalogue, world: FIRST_WORLD, seed: () => 1 }, load);
const stage = stageOf({ startWorlds, labSession: { catalogue, load } }, simulations);

const answers = {
  labs: async () => labs,
  /** One of the course by its name, or the instructor's own. */
  async open(lab: string | LabFiles) {
    const files = typeof lab === 'string' ? await read(lab) : lab;
    try {
      const { id, title, goals } = readLab(null, files);
      return {
        lab: {
          id,
          title,
          files,
          isCourse: typeof lab === 'string',
          print: labPrint(files),
          goals: goals.map(({ id, level, text }) => ({ id, level, text })),
        },
      };
    } catch (error) {
      if (!(error instanceof LabError)) throw error;
      return { problems: error.problems };
    }
  },
  /** Whose a result says it is. */
  label: (text: string) =>
    orRefused(async () => {
      const { name, date, lab } = readAs(resultSchema, text);
      return { label: { name, date, lab } };
    }),
  check: (files: LabFiles, text: string) =>
    orRefused(async () => ({ confirmed: await checkResult(readAs(resultSchema, text), files, stage) })),
  sheets: async (files: LabFiles, names: readonly string[]) => {
    const lab = readLab(null, files);
    return names.map((name) => sheetOf(lab, name));
  },
};

export type CheckerRequests = typeof answers;

export async function answerChecker([name, ...params]: readonly unknown[]): Promise<void> {
  try {
    const answer = answers[name as keyof CheckerRequests] as (...params: unknown[]) => Promise<unknown>;
    postMessage({ answer: await answer(...params) });
  } catch (error) {
    postMessage({ error: error instanceof Error ? error.message : String(error) });
  }
}
