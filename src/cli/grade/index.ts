import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gradebookCsv } from '../../classroom/gradebook/gradebook';
import { GradebookError, gradebookMessages } from '../../classroom/gradebook/messages';
import { csvOf } from '../../classroom/roster/csv';
import { LIMIT_SECONDS_MAX } from '../../classroom/roster/pending';
import { goalColumnsOf, namesTools, rosterOf } from '../../classroom/roster/roster';
import { codeIn } from '../../drills/address';
import { linkedLab } from '../../drills/linked-lab';
import { LabError, problemText } from '../../lab/format/problem';
import { type Lab, readLab } from '../../lab/format/read-lab';
import type { Language } from '../../text/translated';
import { parseArguments } from '../arguments';
import { CliError } from '../cli-error';
import { labCatalogue } from '../labs';
import { LANGUAGE, languageOf } from '../language-option';
import { locate } from '../locate-lab';
import { type ClassOptions, gradeClass } from './gradebook';
import { gradebookJson, gradebookText } from './gradebook-report';
import {
  defaultJobs,
  type Grader,
  type GraderOptions,
  gradeAll,
  isGradingThread,
  serveGrading,
  threadGrader,
} from './graders';
import { readSubmissions } from './inputs';
import { jsonLine, printable, textLine } from './report';
import { GRADING_PROCESS } from './server/endpoint';

/** `quorate grade`: what the class page does, without a browser. Exits with 1 if a result is refused, pending or not verified. */
export async function gradeCommand(
  args: readonly string[],
  makeGrader: (options: GraderOptions) => Grader = threadGrader,
): Promise<number> {
  if (isGradingThread()) return serveGrading();
  if (process.env[GRADING_PROCESS]) return (await import('./server/grading-process')).gradeForServer(args[0]);

  const { values, positionals } = parseArguments(args, {
    csv: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    gradebook: { type: 'boolean', default: false },
    course: { type: 'string' },
    roster: { type: 'string' },
    class: { type: 'string' },
    regrade: { type: 'boolean', default: false },
    limit: { type: 'string' },
    jobs: { type: 'string', default: String(defaultJobs()) },
    ...LANGUAGE,
  });
  const [language, jobs] = [languageOf(values.language), Number(values.jobs)];
  const limit = values.limit === undefined ? undefined : Number(values.limit);
  if (values.csv && values.json) throw new CliError('grade takes --csv or --json, not both');
  if (!Number.isInteger(jobs) || jobs < 1 || jobs > 64)
    throw new CliError(`--jobs takes a whole number from 1 to 64, not "${values.jobs}"`);
  if (limit !== undefined && !(limit > 0 && limit <= LIMIT_SECONDS_MAX))
    throw new CliError(`--limit takes seconds up to ${LIMIT_SECONDS_MAX}, not "${values.limit}"`);
  const endsFolder = join(tmpdir(), `quorate-steps-${randomUUID()}`);
  const graders = Array.from({ length: jobs }, () => makeGrader({ endsFolder }));
  const isGradebook = values.gradebook || (values.course ?? values.roster ?? values.class) !== undefined;
  try {
    const graded = await (isGradebook ? printGradebook : printLab)(
      positionals,
      { ...values, language, limit },
      graders,
    );
    if (graded.some(({ pending }) => pending))
      process.stderr.write('quorate: some results are pending; run it again with a higher --limit\n');
    if (graded.some(({ sitting }) => sitting?.isRunning))
      process.stderr.write('quorate: some sittings are still running, so their students have no total yet\n');
    return graded.every(({ verified, sitting }) => verified || sitting?.isRunning) ? 0 : 1;
  } catch (error) {
    if (error instanceof Error && 'syscall' in error) throw new CliError(error.message);
    if (error instanceof GradebookError) throw new CliError(error.text[language]);
    if (!(error instanceof LabError)) throw error;
    throw new CliError(error.problems.map((problem) => problemText(problem, language)).join('\n'));
  } finally {
    rmSync(endsFolder, { recursive: true, force: true });
  }
}

interface Options extends ClassOptions {
  readonly csv: boolean;
  readonly json: boolean;
  readonly language: Language;
}

async function printLab([name, ...results]: readonly string[], options: Options, graders: readonly Grader[]) {
  const { csv, json, regrade, language, limit } = options;
  if (name === undefined || results.length === 0) throw new CliError('grade takes a lab and at least one result');
  if (labCatalogue().steppedLabs.some(({ id }) => id === name))
    return printGradebook(results, { ...options, lab: name }, graders);

  const { files, goals, topics, challenge } = await openLab(name);
  const submissions = await readSubmissions(results);
  if (submissions.length === 0) throw new CliError(`there are no results in ${results.join(', ')}`);
  const graded = await gradeAll(submissions, () => ({ files, regrade }), graders, limit);
  const roster = rosterOf(graded);
  const line = json ? jsonLine : textLine;
  const hasModes = challenge !== null;
  process.stdout.write(
    csv
      ? csvOf(goalColumnsOf(goals, roster), roster, language, topics, hasModes)
      : roster.map((row) => line(row, language, hasModes, namesTools(roster))).join(''),
  );
  return graded;
}

async function printGradebook(results: readonly string[], options: Options, graders: readonly Grader[]) {
  const { csv, json, language } = options;
  const { counted: graded, gradebook, skipped } = await gradeClass(options, await readSubmissions(results), graders);
  if (graded.length === 0 && gradebook.rows.length === 0) throw new CliError('there are no results and no roster');
  process.stdout.write((csv ? gradebookCsv : json ? gradebookJson : gradebookText)(gradebook, language));
  if (skipped.length > 0)
    process.stderr.write(`quorate: ${gradebookMessages[language].skipped(skipped.map(printable))}\n`);
  // An unreadable file names no student, so it has no place in the table.
  for (const row of rosterOf(graded.filter(({ label }) => !label))) process.stderr.write(textLine(row, language));
  return graded;
}

async function openLab(name: string): Promise<Lab> {
  const code = codeIn(new URLSearchParams(name.split('#')[1]));
  if (code !== null) return readLab(null, await linkedLab(code));
  return readLab(null, await locate(name, labCatalogue()).read());
}
