import { refusalText } from '../classroom/roster/refusal-messages';
import { CODE_MARK } from '../engine/class/code-text';
import type { PendingWork } from '../engine/exam/pending-work';
import type { Work } from '../explain/work/line';
import { workOfScript } from '../explain/work/script-work';
import type { LabFiles } from '../lab/format/files';
import type { Lab } from '../lab/format/model';
import { LabError, problemText } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { studentSeed } from '../lab/format/variables';
import { labWorld, withChosenTools } from '../lab/worlds/lab-world';
import { expandRanges, parseScript, ScriptError } from '../simulation/scripts/script';
import { MistakeError } from '../text/mistake';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { printable } from './grade/report';
import { labCatalogue } from './labs';
import { LANGUAGE, languageOf } from './language-option';
import { locate } from './locate-lab';
import { readText } from './read-text';
import { chosenTools, TOOLS_OPTION } from './tools-option';

interface Attempt {
  readonly lab: Lab;
  readonly work: Work;
  /** The world that a result ends in. */
  readonly present?: World;
  /** What was still under way at a result's end. */
  readonly pendingWork?: readonly PendingWork[];
}

type Reporter = (
  attempt: Attempt,
  language: Language,
  isJson: boolean,
) => Promise<{ json: unknown; lines: readonly string[]; notes?: readonly string[]; status: number }>;

/** Runs a verb of `quorate lab` that takes a lab, and a script or a student's result. */
export async function reportOnAttempt(verb: string, args: readonly string[], report: Reporter): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    json: { type: 'boolean', default: false },
    labs: { type: 'string' },
    student: { type: 'string' },
    ...TOOLS_OPTION,
    ...LANGUAGE,
  });
  const [name, path, extra] = positionals;
  if (name === undefined || path === undefined || extra !== undefined)
    throw new CliError(`lab ${verb} takes a lab, and one script or result`);
  const language = languageOf(values.language);
  const { id, read, find } = locate(name, labCatalogue(values.labs), values.labs);
  const text = path.startsWith(CODE_MARK) ? path : readText(path);

  const ofScript = async (files: LabFiles) => {
    const seed = values.student === undefined ? 1 : studentSeed(values.student);
    const lab = readLab(id ?? null, files, seed);
    const steps = expandRanges(parseScript(text), new Set(lab.machines));
    const start = await withChosenTools(lab, await labWorld(lab, seed, find), chosenTools(values));
    return { lab, work: workOfScript(start, steps) };
  };
  try {
    const files = await read();
    const attempt = await (isResult(text) ? ofResult(files, text, language) : ofScript(files));
    const { json, lines, notes = [], status } = await report(attempt, language, values.json);
    process.stdout.write(`${values.json ? JSON.stringify(json) : lines.map(printable).join('\n')}\n`);
    // The JSON has no place for them, and programs read all of it.
    for (const note of notes) (values.json ? process.stderr : process.stdout).write(`${printable(note)}\n`);
    return status;
  } catch (error) {
    if (error instanceof LabError)
      throw new CliError(error.problems.map((each) => problemText(each, language)).join('\n'));
    if (error instanceof ScriptError) throw new CliError(`${path}:${error.line}: ${error.mistake.message[language]}`);
    throw error instanceof MistakeError ? new CliError(`${path}: ${error.mistake.message[language]}`) : error;
  }
}

const isResult = (text: string) => text.trimStart().startsWith('{') || text.includes(CODE_MARK);

async function ofResult(files: LabFiles, text: string, language: Language) {
  const [{ workOfResult }, { orRefused }, { courseStage }] = await Promise.all([
    import('../engine/class/explain-result'),
    import('../engine/class/refusal'),
    import('./grade/course-stage'),
  ]);
  const outcome = await orRefused(() => workOfResult(courseStage(), files, text));
  if ('refused' in outcome) throw new CliError(printable(refusalText(outcome.refused, language)));
  return outcome;
}
