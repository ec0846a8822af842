import { releaseToGrade } from '../../classroom/roster/roster';
import type { Submission } from '../../classroom/roster/submissions';
import { useMessages } from '../messages';
import { download } from '../shared/files/download';
import { classMessages } from './messages';

/** Saves a result that another release has to grade. One from a class server or a backup is no file of its own. */
export function SaveResult({ submission }: { submission: Submission }) {
  const words = useMessages(classMessages);
  const { label, text } = submission;
  if (!label || !releaseToGrade(submission)) return null;

  const stem = `${label.lab}-${label.name}`.replace(/[^\p{L}\p{N}]+/gu, '-');
  const save = () =>
    text.startsWith('{')
      ? download(`${stem}.result.json`, text, 'application/json')
      : download(`${stem}.txt`, text, 'text/plain');

  return (
    <button type="button" className="button" onClick={save}>
      {words.save}
    </button>
  );
}
