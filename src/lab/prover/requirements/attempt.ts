import { expandRanges, parseScript, ScriptError, type ScriptStep } from '../../../simulation/scripts/script';
import { MistakeError } from '../../../text/mistake';
import { REQUIREMENTS_FILE } from '../../format/files';
import { LIMITS } from '../../format/limits';
import { FIELDS, unknown } from '../../format/mistakes';
import type { Lab, Script } from '../../format/model';
import type { Place } from '../../format/problem';
import { filled } from '../../format/variables';
import type { Variation } from '../../format/variation-schema';
import { REQUIREMENTS } from './messages';
import type { Requirement } from './read';

/** A quotation may leave out Markdown's emphasis, and break its lines elsewhere. */
const plain = (markdown: string) => markdown.replace(/[`*]/g, '').replace(/\s+/g, ' ').trim();

function checkReferences({ says, fails }: Requirement, { text, challenge, goals, exam }: Lab): void {
  const texts = [text, challenge ?? text].flatMap(({ ko, en }) => [ko, en]);
  if (!texts.some((each) => plain(each).includes(plain(says)))) throw new MistakeError(REQUIREMENTS.notSaid(says));

  const ids = [...goals, ...exam.filter(({ weight }) => weight !== null)].map(({ id }) => id);
  if (!ids.includes(fails)) throw new MistakeError(unknown('goal', fails, ids));
}

function omitted({ file, steps }: Script, text: string): Script {
  const kept = steps.filter(({ machine, command }) => !`${machine}# ${command}`.includes(text));
  if (kept.length === steps.length) throw new MistakeError(REQUIREMENTS.notInScript(text, file));

  return { file, steps: kept };
}

function replaced({ file, steps }: Script, text: string, replacement: string): Script {
  const count = steps.reduce((sum, { command }) => sum + command.split(text).length - 1, 0);
  if (count === 0) throw new MistakeError(REQUIREMENTS.notInScript(text, file));
  if (count * replacement.length > LIMITS.text) throw new MistakeError(FIELDS.most(String(LIMITS.text)));

  return { file, steps: steps.map((step) => ({ ...step, command: step.command.split(text).join(replacement) })) };
}

function stepsOf(text: string, { machines }: Lab): ScriptStep[] {
  try {
    return expandRanges(parseScript(text), new Set(machines));
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    throw new MistakeError(error.mistake);
  }
}

/** `place` is where the variation is written. Throws MistakeError if it doesn't fit the lab's scripts. */
export function variedScript(variation: Variation, lab: Lab, { file, line }: Place): Script {
  const { from = 'solution.sh', without = [], replace = {}, append = '' } = variation;

  const scripts = [...lab.solutions, ...lab.nearMisses];
  let script = scripts.find((each) => each.file === from);
  if (!script)
    throw new MistakeError(
      unknown(
        'file',
        from,
        scripts.map((each) => each.file),
      ),
    );

  for (const text of [without].flat()) script = omitted(script, text);
  for (const [text, replacement] of Object.entries(replace))
    script = replaced(script, filled(text, lab.values), replacement);

  const steps = [...script.steps, ...stepsOf(append, lab)];
  if (steps.length > LIMITS.commands) throw new MistakeError(FIELDS.most(String(LIMITS.commands)));

  return { file, steps: steps.map((step) => ({ ...step, line })) };
}

/** The script that overlooks a requirement. Throws MistakeError if the entry doesn't fit the lab's texts, scripts or goals. */
export function attemptOf(requirement: Requirement, lab: Lab): Script {
  checkReferences(requirement, lab);
  return variedScript(requirement, lab, { file: REQUIREMENTS_FILE, line: requirement.line });
}
