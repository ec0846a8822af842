import { entryOf } from '../../kernel/records';
import { exceeds } from '../../lab/grading/grade';
import type { Score } from '../../lab/grading/score';
import type { Grades, ToldGrade } from '../live/protocol';
import { assignmentKey, type Entries, gradesKey, memberKey } from './entries';
import { type Gradebook, isSettled } from './gradebook';
import { wasEverRegraded } from './kept-labs';
import type { Person } from './students';

/** The entries that tell the members of a live class their grades. While a result awaits its replay, the last grade stands. */
export function gradeEntries({ columns, rows }: Gradebook, entries: Entries): [string, string][] {
  return rows.flatMap(({ student, cells, overrides }) =>
    student.flatMap((member): [string, string][] => {
      const { sender } = member;
      if (!sender || !entries.get(memberKey(sender))) return [];

      const stored = entries.get(gradesKey(sender)) || '{}';
      const told: Grades = JSON.parse(stored);
      const people = student.filter((person) => isSurely(member, person, entries));
      const own = people.flatMap(({ submissions }) => submissions);
      const grades = columns.map(({ id }, at) => {
        const cell = cells[at];
        const last = entryOf(told, id);
        // A sitting may run for hours, and the earlier ones count meanwhile.
        if (cell && !isSettled(cell) && cell.best.standing !== 'begun') return [id, last];

        const best = cell?.results.find((row) => row.grade);
        const change = overrides.findLast(({ lab }) => lab === id);
        if (cell && isSettled(cell) && !best && last && !last.change && wasEverRegraded(entries, id))
          return [id, withoutPoints(last)];
        if (!best?.grade || !(best.override || own.includes(best.submission))) return [id, undefined];

        const by = best.override ? undefined : best.submission.verified?.gradedBy;
        const grade: ToldGrade = {
          ...best.grade,
          earned: by && 'earned' in by ? by.earned : undefined,
          change:
            change && (best.override || !change.to)
              ? { at: change.at, reason: change.reason, isUndone: !change.to, isMinimum: change.isMinimum || undefined }
              : undefined,
          isRecorded: true,
        };
        if (best.override || !wasEverRegraded(entries, id)) return [id, grade];

        // A fall after a change was undone is no regrade's doing.
        return [id, { ...grade, regrade: regradeOf(best.grade, last?.change?.isUndone === false ? undefined : last) }];
      });

      const text = JSON.stringify(Object.fromEntries(grades));
      return text === stored ? [] : [[gradesKey(sender), text]];
    }),
  );
}

/** Anybody can join under a name, so that alone shows nobody the results that others handed in under it. */
function isSurely(member: Person, other: Person, entries: Entries): boolean {
  const runsOf = ({ submissions }: Person) => submissions.flatMap(({ verified }) => verified?.runId ?? []);
  const targetOf = (person: Person) => entries.get(assignmentKey(person.key));
  if (member.sender === other.sender || targetOf(member) || targetOf(other) === member.key) return true;
  return runsOf(member).some((run) => runsOf(other).includes(run));
}

/** After a regrade, none of the student's results can be verified. They are told of that fall too. */
function withoutPoints(last: ToldGrade): ToldGrade {
  const grade = { points: 0, of: last.of, passed: false, isUnverified: true };
  return { ...grade, isRecorded: true, regrade: regradeOf(grade, last) };
}

function regradeOf(grade: Score, last?: ToldGrade): ToldGrade['regrade'] {
  if (last && exceeds(last, grade)) {
    const from = { points: last.points, of: last.of, passed: last.passed };
    return { at: Date.now(), from, to: grade };
  }

  const from = last?.regrade?.from;
  return from && exceeds(from, grade) ? last?.regrade : {};
}
