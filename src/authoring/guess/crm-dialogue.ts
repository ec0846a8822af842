/** Recognises what a text has typed into the crm shell. */

import type { Opened } from './dialogues';

const PROMPT = /^crm\(([\w.-]+)(?:\/[\w.-]+)?\)([a-z ]*?) ?#(.*)/;
const DEFINITION =
  /^(primitive|group|clone|ms|location|col{1,2}ocation|order|property|(rsc|op)_defaults|fencing_topology) \S/;
const OTHER_INPUT = /^(configure|verify|commit|show|up|end|exit|quit|bye)$|^(cib|delete) \w/;
const OPENS_SHELL = /^(sudo )?crm( -c \S+)?( (conf\w*|resource|node|cib|ra))?$/;

export const hasCrmPrompt = (line: string): boolean => PROMPT.test(line.trim());

/** Definitions without a `commit` may as well be the output of `show`. */
export const isCrmScript = (lines: readonly string[]): boolean =>
  DEFINITION.test(lines.find((line) => /^\s*[^\s#]/.test(line))?.trim() ?? '') &&
  lines.some((line) => line.trim() === 'commit');

/** What a line of `block` types into crm, with the command that opens the shell unless `last` has done so. */
export function crmInput(
  line: string,
  last: Opened | undefined,
  block: readonly string[],
): { input: string; opening?: string } | undefined {
  const text = line.trim();
  const previous = last?.input.at(-1) ?? '';
  const isOpen = OPENS_SHELL.test(last?.command ?? '') && !/^(exit|quit|bye)$/.test(previous);
  if (isOpen && previous.endsWith('\\')) return { input: text.replace(/^> ?/, '') };

  const [, cib, level, typed] = PROMPT.exec(text) ?? [];
  if (typed !== undefined) {
    const opening = `crm ${cib === 'live' ? '' : `-c ${cib} `}${level}`.trim();
    return { input: typed.trim(), ...(!isOpen && { opening }) };
  }

  if (!(DEFINITION.test(text) || OTHER_INPUT.test(text)) || block.some(hasCrmPrompt)) return undefined;
  if (isOpen) return { input: text };
  return !last && isCrmScript(block) ? { input: text, opening: 'crm configure' } : undefined;
}
