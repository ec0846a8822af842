import { availableParallelism } from 'node:os';
import { labelOf } from '../../engine/class/check-text';
import { csvOf } from '../../engine/class/roster/csv';
import { namesTools, rosterOf } from '../../engine/class/roster/roster';
import type { Submission } from '../../engine/class/roster/submissions';
import { LabError, problemText } from '../../lab/format/problem';
import { type Lab, readLab } from '../../lab/format/read-lab';
import type { Language } from '../../text/translated';
import { parseArguments } from '../arguments';
import { CliError } from '../cli-error';
import { locate } from '../lab';
import { LANGUAGE, languageOf } from '../lab-author';
import { labCatalogue } from '../labs';
import { type Grader, isGradingThread, serveGrading, type Task, threadGrader } from './graders';
import { readSubmissions } from './inputs';
import { jsonLine, textLine } from './report';

/** Each thread keeps its own worlds in memory. */
const DEFAULT_JOBS_MAX = 4;

/** `quorate grade`: what the class page does, without a browser. Exits with 1 if a result is refused or not verified. */
export async function gradeCommand(args: readonly string[], makeGrader = threadGrader): Promise<number> {
  if (isGradingThread()) return serveGrading();
  const { values, positionals } = parseArguments(args, {
    csv: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    regrade: { type: 'boolean', default: false },
    limit: { type: 'string', default: '60' },
    jobs: { type: 'string', default: String(Math.min(availableParallelism(), DEFAULT_JOBS_MAX)) },
    ...LANGUAGE,
  });
  const [name, ...results] = positionals;
  const [language, jobs, limit] = [languageOf(values.language), Number(values.jobs), Number(values.limit)];
  if (name === undefined || results.length === 0) throw new CliError('grade takes a lab and at least one result');
  if (values.csv && values.json) throw new CliError('grade takes --csv or --json, not both');
  if (!Number.isInteger(jobs) || jobs < 1 || jobs > 64)
    throw new CliError(`--jobs takes a whole number from 1 to 64, not "${values.jobs}"`);
  if (!(limit > 0 && limit <= 86_400)) throw new CliError(`--limit takes seconds up to 86400, not "${values.limit}"`);
  const { files, goals, topics, challenge } = await openLab(name, language);
  const submissions = await readSubmissions(results);
  if (submissions.length === 0) throw new CliError(`there are no results in ${results.join(', ')}`);

  const graders = Array.from({ length: jobs }, () => makeGrader(limit));
  const roster = rosterOf(await gradeAll(submissions, { files, regrade: values.regrade }, graders));
  const line = values.json ? jsonLine : textLine;
  const hasModes = challenge !== null;
  process.stdout.write(
    values.csv
      ? csvOf(goals, roster, language, topics, hasModes)
      : roster.map((row) => line(row, language, hasModes, namesTools(roster))).join(''),
  );
  return roster.every(({ submission }) => submission.verified) ? 0 : 1;
}

async function openLab(name: string, language: Language): Promise<Lab> {
  try {
    const code = /#(?:.*&)?drill=([^&]*)/.exec(name)?.[1];
    if (code !== undefined) return readLab(null, (await import('../../drills/link')).labOfCode(code));
    return readLab(null, await locate(name, labCatalogue()).read());
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) throw new CliError(error.message);
    if (!(error instanceof LabError)) throw error;
    throw new CliError(error.problems.map((problem) => problemText(problem, language)).join('\n'));
  }
}

/** Each grader takes the next waiting result, and is closed when none is left. */
export async function gradeAll(
  submissions: readonly Submission[],
  task: Omit<Task, 'text'>,
  graders: readonly Grader[],
): Promise<Submission[]> {
  const graded: Submission[] = [];
  const waiting = submissions.entries();
  const work = async (grader: Grader) => {
    for (const [at, submission] of waiting) {
      const labelled = await labelOf(submission.text);
      const outcome = 'refused' in labelled ? {} : await grader.grade({ ...task, text: submission.text });
      graded[at] = { ...submission, ...labelled, ...outcome };
    }
  };
  await Promise.all(graders.map((grader) => work(grader).finally(grader.close)));
  return graded;
}
