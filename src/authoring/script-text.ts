import { recover } from '../kernel/expected-errors';
import { parseScript, ScriptError, type ScriptStep } from '../simulation/scripts/script';

export type Step = Omit<ScriptStep, 'line'>;

/** Appends `text` to a command as a here-document. */
export function withInput(command: string, text: string): string {
  const lines = text === '' ? [] : text.replace(/\n$/, '').split('\n');
  let end = 'EOF';
  while (lines.some((line) => line.trim() === end)) end += '_';
  return [`${command} <<'${end}'`, ...lines, end].join('\n');
}

export const promptFor = (machine: string, user: string): string =>
  user === 'root' ? `${machine}# ` : `${user}@${machine}$ `;

/**
 * Formats a step for a lab script. Scripts don't support multi-line commands such as loops, so those are passed to
 * `bash`.
 */
export function stepText({ machine, user, command }: Step): string {
  const prompt = promptFor(machine, user);
  return prompt + (stepsOf(prompt + command)[0]?.command === command ? command : withInput('bash', command));
}

/** Parses a script. Returns no steps if it is invalid; the Problems panel reports the error. */
export const stepsOf = (script: string): ScriptStep[] => recover(ScriptError, [], () => parseScript(script));

export const commentedOut = (text: string): string => text.replace(/^/gm, '# ');

/** Writes node1, node2 and node3 as the prompt `node1-3`. */
export function promptsFor(machines: readonly string[]): readonly string[] {
  const [, stem, first = ''] = /^(\D+)(\d+)$/.exec(machines[0] ?? '') ?? [];
  const isRange = machines.length > 1 && machines.every((name, at) => name === `${stem}${Number(first) + at}`);
  return isRange ? [`${stem}${first}-${Number(first) + machines.length - 1}`] : machines;
}
