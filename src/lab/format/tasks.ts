/** A block of commands whose fence ends in `task` is for students to work out, so they aren't shown it. */
import { fenceMachines } from './text-notation';

export interface CommandBlock {
  /** The indexes of the lines of its fences. */
  readonly from: number;
  readonly to: number;
  readonly machines: readonly string[];
  readonly lines: readonly string[];
  readonly isTask: boolean;
}

const FENCE = /^ {0,3}(`{3,}|~{3,})(.*)/;

const NOTE = {
  ko: (machines: string) => `> **과제 (${machines}):** 필요한 명령을 직접 찾아 입력하십시오.`,
  en: (machines: string) => `> **Your task on ${machines}:** work out the commands yourself.`,
};

export function commandBlocks(markdown: string): CommandBlock[] {
  const lines = markdown.split('\n');
  const blocks: CommandBlock[] = [];
  for (let from = 0; from < lines.length; from++) {
    const [, marker, info = ''] = FENCE.exec(lines[from] as string) ?? [];
    if (!marker) continue;

    const closes = (line: string) => line.trim().startsWith(marker) && /^ {0,3}[`~]+\s*$/.test(line);
    let to = from + 1;
    while (to < lines.length && !closes(lines[to] as string)) to++;

    const machines = fenceMachines(info);
    if (machines.length > 0)
      blocks.push({
        from,
        to,
        machines,
        lines: lines.slice(from + 1, to),
        isTask: info.trim().split(/\s+/).slice(2).at(-1) === 'task',
      });
    from = to;
  }
  return blocks;
}

/** The text as students get it. Its other lines keep their numbers. */
export function withTasksHidden(markdown: string): string {
  const lines = markdown.split('\n');
  const note = NOTE[/\p{Script=Hangul}/u.test(markdown) ? 'ko' : 'en'];
  let open: { from: number; machines: Set<string> } | undefined;
  let previousEnd = 0;
  for (const { from, to, machines } of commandBlocks(markdown).filter(({ isTask }) => isTask)) {
    lines.fill('', from, to + 1);
    // Tasks that follow each other get one note.
    if (!open || lines.slice(previousEnd, from).some((line) => line.trim())) open = { from, machines: new Set() };
    for (const machine of machines) open.machines.add(machine);
    previousEnd = to;
    lines[open.from] = note([...open.machines].join(', '));
  }
  return lines.join('\n');
}
