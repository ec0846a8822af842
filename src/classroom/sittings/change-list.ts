import type { Language } from '../../text/translated';
import type { Gradebook } from '../gradebook/gradebook';
import { csvText } from '../roster/csv';
import { type ExamSettings, type LoggedChange, rulesOf } from './changes';
import { examineesOf } from './examinees';
import { sittingMessages } from './messages';
import type { ExamOverview } from './overview';
import type { Sitting, Version } from './sitting';

export const dateText = (time: number, language: Language): string =>
  new Date(time).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' });

export function settingsText(settings: ExamSettings, ownMinutes: number | undefined, language: Language): string {
  const words = sittingMessages[language];
  const { minutes = ownMinutes, opensAt, closesAt, sittings, isHeld, needsApproval, startCode } = settings;
  const parts = [
    minutes && words.minutes(minutes),
    words.sittings(sittings),
    opensAt && words.opens(dateText(opensAt, language)),
    closesAt && words.closes(dateText(closesAt, language)),
    isHeld && words.openedByHand,
    needsApproval && words.byInvitation,
    startCode && words.withStartCode,
  ];
  return parts.filter(Boolean).join(' · ');
}

/** Pages are numbered as the server heard of them, so a number never changes. */
export function versionText(
  sitting: Sitting | undefined,
  { branch, length }: Version,
  language: Language,
  wasLate?: boolean,
): string {
  const pages = sitting?.branches.toSorted((a, b) => a.openedAt - b.openedAt) ?? [];
  const at = pages.findIndex(({ id }) => id === branch);
  return sittingMessages[language].version(at + 1, wasLate ?? length > (pages[at]?.onTime ?? length));
}

/** *Open now* is logged as a change of the settings. */
function opensExam(change: LoggedChange, changes: readonly LoggedChange[]): boolean {
  const isUpcoming = (count: number) => {
    const { isHeld = false, opensAt = 0 } = rulesOf(changes.slice(0, count)).settings;
    return isHeld || change.at < opensAt;
  };

  const index = changes.indexOf(change);
  return isUpcoming(index) && !isUpcoming(index + 1);
}

function actionText(change: LoggedChange, exam: ExamOverview, language: Language): string {
  const { action, countsLateInput } = change;
  const words = sittingMessages[language];
  switch (action.kind) {
    case 'settings': {
      const heading = opensExam(change, exam.changes) ? words.opened : words.settings;
      return `${heading}: ${settingsText(action.settings, exam.ownMinutes, language)}`;
    }
    case 'extra-time':
      return words.extraTime(action.minutes);
    case 'collect':
      return words.states.instructor;
    case 'reviews':
      return action.areReleased ? words.released : words.withheld;
    case 'allow-sitting':
      return words.allowed(action.number);
    case 'reopen':
      return words.reopened(action.number, action.minutes);
    case 'accept-results':
      return words.accepted;
    case 'approve':
      return words.approved;
    case 'count': {
      const sitting = exam.sittings.find(
        ({ student, number }) => student === action.student && number === action.number,
      );
      return words.counted(action.number, versionText(sitting, action, language, countsLateInput));
    }
  }
}

/** The instructor's changes to an exam and to its grades, oldest first. */
export function changeList(exam: ExamOverview, gradebook: Gradebook, language: Language) {
  const words = sittingMessages[language];
  const names = new Map(examineesOf(exam, gradebook).map(({ id, name }) => [id, name]));

  const toExam = exam.changes.map((change) => {
    const { id, at, action } = change;
    const student = 'student' in action ? action.student : undefined;
    const students = action.kind === 'approve' ? action.students : [student];
    const name = students.map((each) => (each === undefined ? words.everybody : (names.get(each) ?? each))).join(', ');
    return { id, at, name, text: actionText(change, exam, language) };
  });
  const toGrades = gradebook.rows.flatMap(({ student: [{ name }], overrides }) =>
    overrides
      .filter(({ lab }) => lab === exam.lab)
      .map(({ number, at, to, reason }) => {
        const text = `${to ? words.gradeSet(to.points, to.of) : words.gradeRestored}: ${reason}`;
        return { id: `${number} ${at}`, at, name, text };
      }),
  );
  return [...toExam, ...toGrades].sort((a, b) => a.at - b.at);
}

export const changesCsv = (exam: ExamOverview, gradebook: Gradebook, language: Language): string =>
  csvText([
    sittingMessages[language].changeColumns,
    ...changeList(exam, gradebook, language).map(({ at, name, text }) => [new Date(at), name, text]),
  ]);
