import type { Goal, Language } from '../../engine/ports';
import { classMessages } from './messages';
import type { Paper } from './papers';
import { refusalText } from './student/refusal-messages';

type Goals = readonly Pick<Goal, 'id' | 'level' | 'text'>[];
export type Standing = 'passed' | 'open' | 'refused' | 'waiting';

/** A paper among the others. */
export interface Row {
  readonly paper: Paper;
  /** Its place in the pile. */
  readonly number: number;
  readonly name: string;
  readonly standing: Standing;
  /** Others who handed in the same run, or one that goes on from it. */
  readonly twins: readonly string[];
  /** Its values aren't those of its name, though others' are: with one link for all, nobody's would be. */
  readonly otherValues: boolean;
  /** A later result of that name counts. */
  readonly superseded: boolean;
}

const nameOf = ({ label }: Paper) => label?.name ?? '';
const byName = new Intl.Collator('ko', { numeric: true }).compare;

export function rollOf(papers: readonly Paper[]): Row[] {
  const sorted = papers.toSorted(
    (a, b) => byName(nameOf(a), nameOf(b)) || byName(a.label?.date ?? '', b.label?.date ?? ''),
  );
  const isByName = papers.some(({ confirmed }) => confirmed?.otherValues === false);
  return sorted.map((paper, at) => {
    const { confirmed, refused } = paper;
    const name = nameOf(paper);
    const same = confirmed?.birthmark
      ? sorted.filter((other) => other.confirmed?.birthmark === confirmed.birthmark)
      : [];
    return {
      paper,
      number: papers.indexOf(paper),
      name,
      standing: refused ? 'refused' : !confirmed ? 'waiting' : confirmed.score.passed ? 'passed' : 'open',
      twins: [...new Set(same.map(nameOf))].filter((other) => other !== name),
      otherValues: isByName && confirmed?.otherValues === true,
      superseded:
        confirmed !== undefined && sorted.slice(at + 1).some((later) => later.confirmed && nameOf(later) === name),
    };
  });
}

export const verdictOf = ({ paper }: Row, goal: string) => paper.confirmed?.verdicts.find((each) => each.goal === goal);

/** For each goal: how many have met it, who has it as the first required one that is open, and what most of them lack. */
export function hurdlesOf(goals: Goals, roll: readonly Row[]) {
  const rows = roll.filter(({ paper, superseded }) => paper.confirmed && !superseded);
  const isMet = (row: Row, goal: string) => verdictOf(row, goal)?.verdict === 'met';
  return goals.map((goal) => {
    const held = rows.filter((row) => goals.find(({ id, level }) => level === 'required' && !isMet(row, id)) === goal);
    const reasons = held.flatMap((row) => verdictOf(row, goal.id)?.reason ?? []);
    const times = (text: string) => reasons.filter(({ en }) => en === text).length;
    const [reason] = reasons.toSorted((a, b) => times(b.en) - times(a.en));
    return {
      goal,
      met: rows.filter((row) => isMet(row, goal.id)).length,
      of: rows.length,
      held: held.map(({ name }) => name),
      reason,
    };
  });
}

/** What the instructor should know of a row. */
export function notesOf({ paper: { refused }, twins, otherValues, superseded }: Row, language: Language): string {
  const words = classMessages[language];
  const notes = [
    refused && refusalText(refused, language),
    twins.length > 0 && words.twins(twins.join(', ')),
    otherValues && words.otherValues,
    superseded && words.superseded,
  ];
  return notes.filter(Boolean).join(' ');
}

/** With a byte order mark, by which Excel knows UTF-8. */
export function csvOf(goals: Goals, roll: readonly Row[], language: Language): string {
  const words = classMessages[language];
  const { name, standing, points, of, exam, minutes, date, source, notes } = words.columns;
  const head = [name, standing, points, of, ...goals.map(({ id }) => id), exam, minutes, date, source, notes];
  const lines = roll.map((row) => {
    const { confirmed, label, source } = row.paper;
    const shares = goals
      .map(({ id }) => verdictOf(row, id))
      .map((judged) => judged && (judged.verdict === 'met' ? 1 : (judged.credit ?? 0)));
    return [
      row.name,
      words.standings[row.standing],
      confirmed?.score.points,
      confirmed?.score.of,
      ...shares,
      confirmed?.exam ? words.exam(confirmed.exam.passed) : '',
      confirmed && Math.round(confirmed.elapsed / 60_000),
      label?.date,
      source,
      notesOf(row, language),
    ];
  });
  return `\ufeff${[head, ...lines].map((cells) => `${cells.map(cellOf).join(',')}\r\n`).join('')}`;
}

/** What a spreadsheet would run as a formula, or change as a number or a date, unless an apostrophe stands before it. */
const NOT_TEXT = /^\s*[=+\-@＝＋－＠]|^[\t\r]|^(?![1-9]\d{0,10}$)\d[\d\s.,:/eE+-]*$/;

function cellOf(value: string | number = ''): string {
  if (typeof value === 'number' || value === '') return String(value);
  return `"${NOT_TEXT.test(value) ? "'" : ''}${value.replaceAll('"', '""')}"`;
}
