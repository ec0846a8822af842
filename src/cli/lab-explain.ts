import { refusalText } from '../classroom/roster/refusal-messages';
import { CODE_MARK } from '../engine/class/code-text';
import { explain, firstQuestion } from '../explain/explain';
import { MESSAGES } from '../explain/messages';
import { reportOf } from '../explain/report';
import { cameToRest, Replay } from '../explain/work/replay';
import { workOfScript } from '../explain/work/script-work';
import type { LabFiles } from '../lab/format/files';
import { LabError, problemText } from '../lab/format/problem';
import { readLab } from '../lab/format/read-lab';
import { studentSeed } from '../lab/format/variables';
import { labWorld, withChosenTools } from '../lab/worlds/lab-world';
import { expandRanges, parseScript, ScriptError } from '../simulation/scripts/script';
import { MistakeError } from '../text/mistake';
import type { Language } from '../text/translated';
import { parseArguments } from './arguments';
import { CliError } from './cli-error';
import { printable } from './grade/report';
import { labCatalogue } from './labs';
import { LANGUAGE, languageOf } from './language-option';
import { locate } from './locate-lab';
import { readText } from './read-text';
import { chosenTools, TOOLS_OPTION } from './tools-option';

/** `quorate lab explain`. Exits with 0 if nothing fails, and with 1 if something does. */
export async function explainLab(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArguments(args, {
    json: { type: 'boolean', default: false },
    labs: { type: 'string' },
    student: { type: 'string' },
    ...TOOLS_OPTION,
    ...LANGUAGE,
  });
  const [name, path, extra] = positionals;
  if (name === undefined || path === undefined || extra !== undefined)
    throw new CliError('lab explain takes a lab, and one script or result');
  const language = languageOf(values.language);
  const { id, read, find } = locate(name, labCatalogue(values.labs), values.labs);
  const text = path.startsWith(CODE_MARK) ? path : readText(path);

  const ofScript = async (files: LabFiles) => {
    const seed = values.student === undefined ? 1 : studentSeed(values.student);
    const lab = readLab(id ?? null, files, seed);
    const steps = expandRanges(parseScript(text), new Set(lab.machines));
    const start = await withChosenTools(lab, await labWorld(lab, seed, find), chosenTools(values));
    return { lab, work: workOfScript(start, steps), present: undefined };
  };
  try {
    const files = await read();
    const { lab, work, present } = await (isResult(text) ? ofResult(files, text, language) : ofScript(files));
    const replay = await Replay.of(lab, work);
    const question = await firstQuestion(lab, await (present ? cameToRest(lab, present) : replay.end()));
    const explanation = question && (await explain(replay, question, { present }));
    const lines = explanation ? reportOf(explanation, language) : [MESSAGES.nothingFails[language]];
    process.stdout.write(`${values.json ? JSON.stringify(explanation) : lines.map(printable).join('\n')}\n`);
    return explanation ? 1 : 0;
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
