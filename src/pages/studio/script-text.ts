import { parseScript, ScriptError, type ScriptStep } from '../../lab/format/script';

export type Step = Omit<ScriptStep, 'line'>;

/** A command that reads this text. */
export function withInput(command: string, text: string): string {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  let end = 'EOF';
  while (lines.some((line) => line.trim() === end)) end += '_';
  return [`${command} <<'${end}'`, ...lines, end].join('\n');
}

/** A step as a lab's scripts have it. These know no loops over several lines, which go to a shell of their own. */
export function stepText({ machine, user, command }: Step): string {
  const prompt = user === 'root' ? `${machine}# ` : `${user}@${machine}$ `;
  return prompt + (stepsOf(prompt + command)[0]?.command === command ? command : withInput('bash', command));
}

/** None where the script can't be read: the list of problems tells of that. */
export function stepsOf(script: string): ScriptStep[] {
  try {
    return parseScript(script);
  } catch (error) {
    if (!(error instanceof ScriptError)) throw error;
    return [];
  }
}

export const commentedOut = (text: string): string => text.replace(/^/gm, '# ');
