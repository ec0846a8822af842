import * as z from 'zod/mini';
import { recover } from '../../kernel/expected-errors';
import { bytesOf, filesOf } from '../../lab/format/files';
import { readAs } from '../class/code';
import { lectureSchema } from '../class/lecture';
import { orRefused, RefusalError } from '../class/refusal';
import { reproduceRun } from '../class/reproduce-run';
import { resultSchema } from '../class/result';
import { momentOf } from '../class/run';
import type { Author } from '../class/work-results';
import { seedOf } from '../labs/lab-switching';
import { withBackup } from '../persistence/backup';
import type { ImportedLabs } from '../persistence/imported-labs';
import { markSchema } from '../persistence/portable';
import { serializeWorld } from '../persistence/world-size';
import type { KeptResult } from '../persistence/world-store';
import type { SimulationFactory } from '../ports';
import { stageOf } from '../replay/stage-of';
import { stageWithOwnStart } from '../revisions/own-start';
import { wholeCode } from '../steps/split-run';
import type { CapturedRun } from './capture';
import { type Portfolio, packPortfolio, readPortfolio } from './file';
import { compare, hasWork, stateOf } from './lab-work';
import { mergeResults } from './results';

/** What a class server has from another computer. */
export interface WorkElsewhere {
  readonly file?: Uint8Array;
  /** The runs that are later than the file, oldest first. */
  readonly runs: readonly CapturedRun[];
  readonly results: readonly Pick<KeptResult, 'text' | 'rank'>[];
}

const runMarkSchema = z.extend(markSchema, { attempt: z.optional(z.enum(['guided', 'challenge'])) });

/** Merging reports this backup as damaged. */
const UNREADABLE = 'null';

/** Brings another computer's work file up to date by replaying its later runs. Null if that leaves nothing to merge. */
export async function catchUp(
  labs: ImportedLabs,
  factory: SimulationFactory,
  author: Author,
  { file, runs, results }: WorkElsewhere,
): Promise<Uint8Array | null> {
  const learner = seedOf(author.name);
  await keepBetterResults(labs, results, learner);

  const empty: Portfolio = { ...author, open: null, marks: {}, backups: [], results: [] };
  const saved = file ? readPortfolio(file) : empty;
  if (typeof saved === 'string' || runs.length === 0) return file ?? null;

  let { open, backups, marks } = saved;
  for (const captured of runs) {
    const lecture = recover(RefusalError, null, () => readAs(lectureSchema, wholeCode(captured)));
    const lab = lecture?.run.start.lab;
    if (!lecture || !lab || !hasWork({ moment: momentOf(lecture.run) })) continue;

    const { run } = lecture;
    const others = backups.filter((backup) => backup.lab !== lab);
    const mark = runMarkSchema.safeParse(captured.mark).data;
    if (compare(await stateOf(labs.engine, lab), { run }) === 'known') {
      backups = others;
      continue;
    }

    const replayed = await orRefused(async () => ({ world: await worldAfter(lecture, labs, factory) }));
    if ('refused' in replayed) {
      backups = [...backups, { lab, text: UNREADABLE }];
      continue;
    }
    const text = serializeWorld(withBackup(replayed.world, { run, attempt: mark?.attempt, learner }));
    backups = [...others, { lab, text }];
    if (mark) marks = { ...marks, [lab]: mark };
    open = lab;
  }
  return file || backups.length > 0 ? packPortfolio({ ...saved, open, backups, marks }) : null;
}

/** The run is the learner's own, so it has no time limit that a slow computer could miss. Throws RefusalError. */
async function worldAfter(lecture: z.infer<typeof lectureSchema>, labs: ImportedLabs, factory: SimulationFactory) {
  const { files, run, worldPrint, outcome } = lecture;
  if (files) await labs.keep(filesOf(Object.entries(files).map(([path, content]) => [path, bytesOf(content)])));
  const { closed } = await reproduceRun(run, worldPrint, {
    stage: stageWithOwnStart(stageOf(labs.engine, factory), momentOf(run)),
    recorded: outcome,
    observe: () => ({}),
  });
  return labs.embedLab(closed);
}

/** The best result may be from an attempt that was reset before any work file had it. */
async function keepBetterResults({ store }: ImportedLabs, results: WorkElsewhere['results'], learner?: number) {
  const received = results.flatMap(({ text, rank }) => {
    const { run, attempt } = recover(RefusalError, null, () => readAs(resultSchema, text)) ?? {};
    const lab = run?.start.lab;
    return lab ? { lab, learner, attempt, rank, text } : [];
  });
  await mergeResults(store, received);
}
