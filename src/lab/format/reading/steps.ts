import { entryOf } from '../../../kernel/records';
import { LANGUAGES } from '../../../text/translated';
import { STEPS, unknown } from '../mistakes';
import type { Goal, Lab } from '../model';
import { type Problem, problemIn } from '../problem';
import { alternativesIn, fenceMachines, linkedGoals } from '../text-notation';

const FENCE = /^ {0,3}(`{3,}|~{3,})(.*)/;
const HEADING = /^#{1,6}\s/;
const PROBLEMS_MAX = 20;

interface Link {
  readonly line: number;
  readonly goals: readonly string[];
}

/** Checks the goal links and the commands for several machines in a lab's texts. */
export function stepProblems({ files, text, challenge, goals }: Pick<Lab, 'files' | 'text' | 'challenge' | 'goals'>) {
  const problems: Problem[] = [];
  for (const [prefix, texts] of [
    ['', text],
    ['challenge.', challenge],
  ] as const) {
    const [ko, en] = LANGUAGES.map((language) => {
      const file = `${prefix}${language}.md`;
      return texts && entryOf(files, file)?.trim() ? linksIn(file, texts[language], goals, problems) : null;
    });
    if (!ko || !en || problems.length > 0) continue;
    const at = [...ko, ...en].findIndex((_, index) => String(ko[index]?.goals) !== String(en[index]?.goals));
    if (at >= 0) problems.push(problemIn(`${prefix}ko.md`, STEPS.differ(`${prefix}en.md`), ko[at]?.line));
  }
  return problems.slice(0, PROBLEMS_MAX);
}

function linksIn(file: string, markdown: string, goals: readonly Goal[], problems: Problem[]): Link[] {
  const links: Link[] = [];
  const linked = new Set<string>();
  let fence: { readonly marker: string; readonly machines: number } | null = null;
  let isUnderHeading = false;
  for (const [index, text] of markdown.split(/\r?\n/).entries()) {
    if (problems.length >= PROBLEMS_MAX) break;
    const line = index + 1;
    const [, marker, info = ''] = FENCE.exec(text) ?? [];
    if (fence) {
      const { machines } = fence;
      if (marker?.startsWith(fence.marker) && info.trim() === '') fence = null;
      else if (machines > 1 && alternativesIn(text).some(({ length }) => length !== machines))
        problems.push(problemIn(file, STEPS.alternatives(machines), line));
      continue;
    }
    if (marker) fence = { marker, machines: fenceMachines(info).length };
    const ids = linkedGoals(text);
    if (ids) {
      links.push({ line, goals: ids });
      if (!isUnderHeading || ids.length === 0) problems.push(problemIn(file, STEPS.misplaced(), line));
      for (const id of ids.slice(0, goals.length + 1)) {
        const mistake = linked.has(id) ? STEPS.twice(id) : mistakeOf(id, goals);
        if (mistake) problems.push(problemIn(file, mistake, line));
        linked.add(id);
      }
    }
    if (text.trim() !== '') isUnderHeading = HEADING.test(text);
  }
  return links;
}

function mistakeOf(id: string, goals: readonly Goal[]) {
  const goal = goals.find((each) => each.id === id);
  if (goal) return goal.guard ? STEPS.guard(id) : null;
  return unknown(
    'goal',
    id,
    goals.map((each) => each.id),
  );
}
