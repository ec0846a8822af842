/** An explainer's script as a reader sees it. It works on the text, since the script's parser is part of the simulator. */
import type { Explainer } from '../../../course/schema';
import type { FigureMessages } from './messages';

const KNOB = '{{knob}}';
const PROMPT = /^(\S+)# ?(.*)$/;
/** Of a longer line, only the command with the knob is shown. */
const WORDS_MAX = 10;

/** A line, cut around the knob's value. */
export interface MarkedLine {
  readonly before: string;
  readonly value: string;
  readonly after: string;
}

const linesOf = (script: string) => script.split('\n').filter((line) => line.trim() !== '');

/** The lines that run with this value of the knob. */
export const scriptLines = (script: string, value: string): string[] =>
  linesOf(script.replaceAll(KNOB, () => value)).filter((line) => !/^\S+# *$/.test(line));

/** A command stays as it is. A wait or a fault, which nobody types, is put into words. */
export function readableLine(line: string, t: FigureMessages): string {
  const [, prompt, rest = ''] = PROMPT.exec(line) ?? [];

  if (prompt === 'split') return rest ? t.split(rest) : t.noSplit;
  if (prompt === 'panic') return t.panic(rest);
  if (prompt === 'wait') return t.wait(rest);

  return line === '' || (prompt && rest === '') ? t.noCommand : line;
}

function shortened(line: string): string {
  const [, prompt, commands = ''] = PROMPT.exec(line) ?? [];
  if (!prompt || commands.split(/\s+/).length <= WORDS_MAX || commands.startsWith('for ')) return line;

  const parts = commands.split('; ');
  const at = parts.findIndex((part) => part.includes(KNOB));

  return `${prompt}# ${at > 0 ? '… ' : ''}${parts[at]}${at < parts.length - 1 ? ' …' : ''}`;
}

const knobTemplate = ({ prepare, play }: Explainer) =>
  linesOf(`${prepare}\n${play}`).find((line) => line.includes(KNOB)) ?? '';

/** The command that the knob stands for. */
export function knobLine(explainer: Explainer, value: string, t: FigureMessages): MarkedLine {
  const template = shortened(knobTemplate(explainer));
  const filled = linesOf(template.replaceAll(KNOB, () => value));
  const text = (filled.length > 0 ? filled : ['']).map((line) => readableLine(line, t)).join('\n');

  // The value may also occur earlier in the line, as `1` does in `node1`.
  const place = template.indexOf(KNOB);
  const at = text.startsWith(template.slice(0, place) + value) ? place : text.lastIndexOf(value);
  if (value === '' || at < 0) return { before: text, value: '', after: '' };

  return { before: text.slice(0, at), value, after: text.slice(at + value.length) };
}
