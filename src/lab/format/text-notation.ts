/** What a lab's Markdown can say besides Markdown: which goals a step has, and on which machines a command is typed. */

export interface Command {
  readonly machine: string;
  readonly text: string;
}

const GOAL_LINK = /^ {0,3}<!-- *goals?:(.*)-->\s*$/;
const BRACES = /\{\{([^{}\n]*)\}\}/g;

/** The line at which a step asks the questions among its goals. */
export const QUESTION_MARK = /^ {0,3}<!-- *question *-->\s*$/;

/** The line before a paragraph that someone must read who repeats the step on real machines. */
export const CAUTION_MARK = /^ {0,3}<!-- *caution *-->\s*$/;

/** The goals that a line such as `<!-- goals: a, b -->` names. Null for any other line. */
export const linkedGoals = (line: string): string[] | null =>
  GOAL_LINK.exec(line)?.[1]
    ?.split(/[\s,]+/)
    .filter(Boolean) ?? null;

/** The machines of a code fence that opens with `sh node1`, `sh node1,node2` or `node1`. None if it holds no command. */
export function fenceMachines(info: string): string[] {
  const [first = '', second = ''] = info.trim().replaceAll(', ', ',').split(/\s+/, 2);
  if (['sh', 'bash', 'shell', 'console'].includes(first))
    return second
      .replace(/^@|^on=/, '')
      .split(',')
      .filter(Boolean);
  return /^(host|node\d+|qdevice|[a-z]+-?node\d+)$/.test(first) ? [first] : [];
}

/** Whether a fence such as `sh node1 experiment` provokes a failure or ends one, and so is no part of the procedure. */
export const isExperimentFence = (info: string): boolean => /\sexperiment\s*$/.test(info);

export type NodeRole = 'active' | 'standby';

/** In a pasted guide, `sh a,b active` is for whichever of its machines has that role. */
export const fenceRole = (info: string) => /^sh \S+ (active|standby)$/.exec(info)?.[1] as NodeRole | undefined;

/** The parts of a command that differ between its machines, such as `{{110|120|130}}`. */
export const alternativesIn = (text: string): string[][] =>
  [...text.matchAll(BRACES)].map(([, inner = '']) => inner.split('|')).filter(({ length }) => length > 1);

/** The command for each machine. With a single machine, braces have no special meaning. */
export const commandsFor = (machines: readonly string[], text: string): Command[] =>
  machines.map((machine, at) => ({
    machine,
    text:
      machines.length === 1
        ? text
        : text.replace(BRACES, (whole, inner: string) => (inner.includes('|') ? (inner.split('|')[at] ?? '') : whole)),
  }));
