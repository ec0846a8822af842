import { useEffect } from 'react';
import { SYLLABUS_LINK } from '../../../course/syllabus/model';
import { problemText } from '../../../lab/format/problem';
import { useMessages } from '../../messages';
import { showError } from '../../shared/state/actions';
import { useSettings } from '../../shared/state/settings';
import { Dialog } from '../../shared/ui/Dialog';
import { syllabusMessages } from './messages';
import { joinSyllabus, useSyllabus } from './state';

function followLink(): void {
  const link = location.hash;
  if (!new URLSearchParams(link.slice(1)).has(SYLLABUS_LINK)) return;
  joinSyllabus(import('../../../course/syllabus/pack').then(({ syllabusOfLink }) => syllabusOfLink(link))).then(() => {
    // Otherwise Back or a reload would replace a later version of the course.
    if (location.hash === link && useSyllabus.getState().isSaved) history.replaceState(null, '', '#home');
  }, showError);
}

/** Joins the course in the page's address, and says what is wrong with a course that can't be opened. */
export function SyllabusLink() {
  const t = useMessages(syllabusMessages);
  const language = useSettings((settings) => settings.language);
  const problems = useSyllabus((state) => state.problems);
  useEffect(() => {
    followLink();
    addEventListener('hashchange', followLink);
    return () => removeEventListener('hashchange', followLink);
  }, []);
  if (problems.length === 0) return null;
  const texts = new Set(problems.slice(0, 5).map((problem) => problemText(problem, language)));
  return (
    <Dialog title={t.refused} close={() => useSyllabus.setState({ problems: [] })}>
      {[...texts].map((text) => (
        <p key={text}>{text}</p>
      ))}
    </Dialog>
  );
}
