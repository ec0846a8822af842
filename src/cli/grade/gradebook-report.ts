import { allNotes, type Gradebook } from '../../classroom/gradebook/gradebook';
import { gradebookMessages } from '../../classroom/gradebook/messages';
import type { Override } from '../../classroom/grades/overrides';
import { rosterMessages } from '../../classroom/roster/messages';
import type { Row } from '../../classroom/roster/roster';
import type { Language } from '../../text/translated';
import { printable } from './report';

export function gradebookText({ columns, rows }: Gradebook, language: Language): string {
  const words = gradebookMessages[language];
  const lines = rows.flatMap((row) => {
    const [{ name, listed }] = row.student;
    const results = columns.map(({ title }, at) => {
      const best = row.cells[at]?.best;
      const score = best?.grade;
      const standing = best ? rosterMessages[language].standings[best.standing] : '-';
      return `${title[language]}: ${standing}${score ? `, ${score.points} / ${score.of}` : ''}`;
    });
    const details = [
      ...results,
      ...allNotes(row, columns, language),
      ...(row.comment ? [`${words.comment}: ${row.comment}`] : []),
    ];
    return [
      `${name}${listed?.id ? ` (${listed.id})` : ''}: ${words.completed} ${row.completed ?? '?'}, ${words.total} ${row.points ?? '?'}`,
      ...details.map((line) => `  ${line}`),
    ];
  });
  return lines.map((line) => `${printable(line)}\n`).join('');
}

const sittingJson = ({ submission: { sitting, label, verified } }: Row) => ({
  number: sitting?.number,
  date: label?.date || null,
  points: verified?.score.points ?? null,
  of: verified?.score.of ?? null,
});

const overrideJson = ({ lab, at, from, to, isMinimum = false, reason }: Override) => ({
  id: lab,
  date: new Date(at).toISOString(),
  from: from ?? null,
  to: to ?? null,
  isMinimum,
  reason,
});

export function gradebookJson({ columns, rows }: Gradebook, language: Language): string {
  const lines = rows.map((row) => {
    const {
      student: [{ name, listed }],
      completed,
      points,
      comment,
      flags,
    } = row;
    const activities = columns.map(({ id, day = null }, at) => {
      const best = row.cells[at]?.best;
      const score = best?.grade;
      const sittings = row.cells[at]?.sittings.map(sittingJson) ?? [];
      return {
        id,
        day,
        standing: best?.standing ?? null,
        points: score?.points ?? null,
        of: score?.of ?? null,
        ...(sittings.length > 0 && { sittings }),
      };
    });
    return {
      name,
      id: listed?.id || null,
      email: listed?.email || null,
      completed,
      points,
      activities,
      flags,
      notes: allNotes(row, columns, language),
      comment,
      ...(row.overrides.length > 0 && { changes: row.overrides.map(overrideJson) }),
    };
  });
  return lines.map((line) => `${JSON.stringify(line)}\n`).join('');
}
