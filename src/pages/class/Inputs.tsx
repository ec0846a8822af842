import { useRef } from 'react';
import { submissionsInText } from '../../classroom/roster/submissions';
import { useMessages } from '../messages';
import { chosenFiles } from '../shared/files/dropped-files';
import { useSettings } from '../shared/state/settings';
import { durationText } from '../shared/time-text';
import { labAt } from './lab-address';
import { classMessages } from './messages';
import { RegradeOption } from './RegradeOption';
import { takeResults } from './result-files';
import { addSubmissions, openLab, setTimeLimit, useClass } from './state';
import '../student/classroom/class.css';

const LIMITS_SECONDS = [10, 60, 300, 1800];

export function LabChoice() {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { course, lab } = useClass();
  const take = (files: File[]) => void openLab(() => chosenFiles(files));
  return (
    <>
      <h2>{words.lab}</h2>
      <label>
        {words.course}
        <select value={lab?.isCourse ? lab.id : ''} onChange={({ target: { value } }) => void openLab(() => value)}>
          <option value="" disabled>
            {words.choose}
          </option>
          {course.map(({ id, title }) => (
            <option key={id} value={id}>
              {title[language]}
            </option>
          ))}
        </select>
      </label>
      <form action={(form) => void openLab(() => labAt(String(form.get('link'))))}>
        <label>
          {words.link}
          <input name="link" required autoComplete="off" />
        </label>
        <button type="submit" className="button">
          {words.open}
        </button>
      </form>
      <div className="class-buttons">
        <FileButton name="lab" label={words.labZip} take={take} />
        <FileButton name="lab-folder" label={words.labFolder} take={take} folder />
      </div>
    </>
  );
}

export function ResultChoice() {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const { seconds, lab } = useClass();
  return (
    <>
      <h2>{words.results}</h2>
      <div className="class-buttons">
        <FileButton name="results" label={words.files} take={takeResults} isMain />
        <FileButton name="results-folder" label={words.folder} take={takeResults} folder />
      </div>
      <form
        className="class-codes"
        action={(form) => addSubmissions(submissionsInText(words.pasted, String(form.get('codes'))))}
      >
        <label>
          {words.codes}
          <textarea name="codes" required rows={2} placeholder="QR1.…" />
        </label>
        <button type="submit" className="button">
          {words.add}
        </button>
      </form>
      <label>
        {words.limit}
        <select value={seconds} onChange={({ target }) => setTimeLimit(Number(target.value))}>
          {LIMITS_SECONDS.map((limit) => (
            <option key={limit} value={limit}>
              {durationText(limit * 1000, language)}
            </option>
          ))}
        </select>
      </label>
      {lab && <RegradeOption key={lab.id} lab={lab} />}
    </>
  );
}

export function FileButton(props: {
  name: string;
  label: string;
  folder?: boolean;
  single?: boolean;
  isMain?: boolean;
  take: (files: File[]) => void;
}) {
  const input = useRef<HTMLInputElement>(null);
  return (
    <>
      <button
        type="button"
        className={props.isMain ? 'button primary' : 'button'}
        onClick={() => input.current?.click()}
      >
        {props.label}
      </button>
      <input
        ref={input}
        name={props.name}
        type="file"
        multiple={!props.single}
        hidden
        {...(props.folder && { webkitdirectory: '' })}
        onChange={({ target }) => {
          if (target.files?.length) props.take([...target.files]);
          target.value = '';
        }}
      />
    </>
  );
}
