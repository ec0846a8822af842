import { blocksOf } from '../../../course/blocks';
import { labsOf, questionsOf } from '../../../course/contents';
import type { CommandQuestion, Entry } from '../../../course/schema';
import { TRACK_INTRODUCTION } from '../../../course/track';
import { entryOf } from '../../../kernel/records';
import { useMessages, useTranslate } from '../../messages';
import { useSession } from '../../shared/state/session';
import { openTerminal } from '../article/chapter-terminal';
import { NextStep } from '../next/NextStep';
import { navigate, PAGES } from '../pages';
import { WithMarks } from '../site/WithMarks';
import { ChapterText } from './ChapterText';
import { courseMarkOf } from './lab-mark';
import { courseMessages } from './messages';
import { useIsOpening } from './opening';
import { useProgress } from './progress';
import { QuestionCard } from './QuestionCard';
import { useChapter, useRoute } from './route';

export function ChapterPage({ entry }: { entry: Entry }) {
  const t = useMessages(courseMessages);
  const { chapter } = useChapter(entry);
  const section = useRoute(({ term }) => term);
  const edition = useProgress((progress) => progress.edition);
  const isOpening = useIsOpening();
  const labs = labsOf(entry, edition);
  const leadsToTrack = entry.id === TRACK_INTRODUCTION;
  const inText = blocksOf(chapter).flatMap((block) =>
    'question' in block ? block.question : 'figure' in block ? block.figure : [],
  );
  const atEnd = questionsOf(entry).filter((id) => !inText.includes(id));

  const explore = (question: CommandQuestion) =>
    void openTerminal({
      chapter: entry.id,
      title: entry.title,
      after: chapter.after,
      machine: question.machine,
      question,
    });

  const showQuestions = () => {
    const { cards } = useProgress.getState();
    const first = [...inText, ...atEnd].find((id) => !entryOf(cards, id));
    const unanswered = document.querySelector(`[data-question-id="${first}"]`);
    unanswered?.scrollIntoView();
    unanswered?.querySelector<HTMLElement>(':is(input, select, button):enabled')?.focus({ preventScroll: true });
  };

  return (
    <>
      <p className="course-note">
        {t.minutes(entry.minutes)} · {t.difficulty[entry.difficulty]}
      </p>
      <ChapterText entry={entry} section={section} />
      {!isOpening && (
        <>
          {atEnd.length > 0 && <h3>{t.questions}</h3>}
          {atEnd.map((id) => (
            <div key={id} data-question-id={id}>
              <QuestionCard entry={entry} id={id} onTerminal={explore} />
            </div>
          ))}
          <WithMarks>
            <NextStep chapter={{ id: entry.id, showQuestions }} />
            {(labs.length > 0 || leadsToTrack) && <h3>{t.labs}</h3>}
            {leadsToTrack && <TrackRow />}
            {labs.map((id) => (
              <LabRow key={id} id={id} />
            ))}
          </WithMarks>
        </>
      )}
    </>
  );
}

function TrackRow() {
  const translate = useTranslate();

  return (
    <button type="button" className="course-row" onClick={() => navigate('#track')}>
      <span>{translate(PAGES.track.title)}</span>
    </button>
  );
}

function LabRow({ id }: { id: string }) {
  const t = useMessages(courseMessages);
  const translate = useTranslate();
  const lab = useSession(({ view }) => view.labs.find((each) => each.id === id));
  const mark = useSession(({ view }) => courseMarkOf(view.marks, id));
  return (
    <button type="button" className="course-row" data-lab={id} onClick={() => navigate(`#lab=${id}`)}>
      <span>{lab ? translate(lab.title) : id}</span>
      {mark?.done && <small className="is-good">✓ {mark.examPassed ? t.examPassed : t.finished}</small>}
      {mark?.done === false && <small className="course-note">{t.goals(mark.met, mark.of)}</small>}
    </button>
  );
}
