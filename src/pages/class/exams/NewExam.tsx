import { useDeferredValue, useMemo, useState } from 'react';
import { type ExamSettings, NEW_EXAM_SETTINGS } from '../../../classroom/sittings/changes';
import {
  type ExamChoice,
  type ExamKeys,
  isNarrowChoice,
  isTooShort,
  newExamKeys,
  secretExam,
  withTitle,
} from '../../../classroom/sittings/new-exam';
import { SKILLS } from '../../../course/skills';
import { TITLE_MAX } from '../../../course/syllabus/schema';
import { APPENDIX_HEADINGS } from '../../../drills/tasks/appendix-headings';
import { EXAM_MINUTES, TASK_SKILLS, type TaskSkill } from '../../../drills/tasks/code';
import { examSkillsOf } from '../../../drills/tasks/draw-exam';
import { builtInKinds } from '../../../drills/tasks/library';
import type { LabFiles } from '../../../lab/format/files';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { PaperText } from '../print/PaperText';
import { examMessages } from './messages';
import styles from './new-exam.module.css';
import { SettingFields, withSettingFields } from './SettingFields';

const LENGTHS = [EXAM_MINUTES.least, 30, 45, EXAM_MINUTES.usual, 90, 120, EXAM_MINUTES.most];

export interface CreatedExam {
  readonly id: string;
  readonly files: LabFiles;
  readonly settings: ExamSettings;
}

interface Props {
  /** Those of the class's other exams. */
  readonly titles: readonly string[];
  readonly create: (exam: CreatedExam) => void;
  readonly cancel: () => void;
}

/** One form for a drawn exam, beside a sample paper. */
export default function NewExam({ titles, create, cancel }: Props) {
  const words = useMessages(examMessages);
  const { app } = useMessages();
  const [keys] = useState(newExamKeys);
  const [choice, setChoice] = useState<ExamChoice>({ minutes: EXAM_MINUTES.usual, skills: [] });
  const [failure, setFailure] = useState('');
  const shownChoice = useDeferredValue(choice);
  const isNarrow = useMemo(() => isNarrowChoice(keys, shownChoice), [keys, shownChoice]);
  const lacksTime = useMemo(() => isTooShort(keys, shownChoice), [keys, shownChoice]);

  function submit(fields: FormData): void {
    const settings = withSettingFields(NEW_EXAM_SETTINGS, fields);
    const title = String(fields.get('title')).trim();

    if (titles.some((other) => other.toLowerCase() === title.toLowerCase())) setFailure(words.newExam.titleTaken);
    else if (settings) create({ id: keys.id, files: withTitle(secretExam(keys, choice), title), settings });
    else setFailure(words.settings.closesFirst);
  }

  return (
    <div className={styles.page}>
      <form
        className={styles.form}
        onSubmit={(event) => {
          event.preventDefault();
          submit(new FormData(event.currentTarget));
        }}
      >
        <h2>{words.newExam.heading}</h2>
        <label>
          {words.newExam.title}
          <input name="title" required pattern=".*\S.*" maxLength={TITLE_MAX} autoComplete="off" ref={focus} />
        </label>
        <SkillChoice chosen={choice.skills} choose={(skills) => setChoice({ ...choice, skills })} />
        {lacksTime && (
          <p role="status" className="is-warn">
            {words.newExam.tooShort}
          </p>
        )}
        {isNarrow && !lacksTime && (
          <p role="status" className="is-warn">
            {words.newExam.narrow}{' '}
            {choice.minutes > EXAM_MINUTES.least ? words.newExam.widenOrShorten : words.newExam.widen}
          </p>
        )}
        <div className={styles.pairs}>
          <SettingFields settings={NEW_EXAM_SETTINGS} />
          <label>
            {words.settings.minutes}
            <select
              value={choice.minutes}
              onChange={({ target }) => setChoice({ ...choice, minutes: Number(target.value) })}
            >
              {LENGTHS.map((minutes) => (
                <option key={minutes}>{minutes}</option>
              ))}
            </select>
          </label>
        </div>
        <p className={styles.quiet}>{words.newExam.closed}</p>
        {failure && (
          <p role="alert" className="is-warn">
            {failure}
          </p>
        )}
        <div className="class-buttons">
          <button type="submit" className="button primary large">
            {words.newExam.create}
          </button>
          <button type="button" className="button large" onClick={cancel}>
            {app.cancel}
          </button>
        </div>
      </form>
      <SamplePaper keys={keys} choice={shownChoice} />
    </div>
  );
}

const focus = (input: HTMLInputElement | null) => input?.focus();

function SkillChoice({ chosen, choose }: { chosen: readonly TaskSkill[]; choose: (skills: TaskSkill[]) => void }) {
  const words = useMessages(examMessages).newExam;
  const language = useSettings((settings) => settings.language);
  const offered = examSkillsOf(builtInKinds());
  const toggle = (skill: TaskSkill) =>
    choose(chosen.includes(skill) ? chosen.filter((each) => each !== skill) : [...chosen, skill]);

  return (
    <fieldset className={styles.skills}>
      <legend>{words.skills}</legend>
      <button type="button" aria-pressed={chosen.length === 0} onClick={() => choose([])}>
        {words.allSkills}
      </button>
      {TASK_SKILLS.filter((skill) => offered.includes(skill)).map((skill) => (
        <button key={skill} type="button" aria-pressed={chosen.includes(skill)} onClick={() => toggle(skill)}>
          {SKILLS.find(({ id }) => id === skill)?.title[language]}
        </button>
      ))}
    </fieldset>
  );
}

function SamplePaper({ keys, choice }: { keys: ExamKeys; choice: ExamChoice }) {
  const words = useMessages(examMessages).newExam;
  const language = useSettings((settings) => settings.language);
  const files = useMemo(() => secretExam(keys, choice), [keys, choice]);
  const [requests = ''] = (files[`${language}.md`] ?? '').split(`\n## ${APPENDIX_HEADINGS.system[language]}\n`);
  const [, ...tasks] = requests.split(/^## /m);

  return (
    <section className={styles.sample} aria-label={words.sample}>
      <h3>{words.sample}</h3>
      <p className={styles.quiet}>{words.aboutSample}</p>
      {tasks.map((task, at) => {
        const [heading, ...lines] = task.split('\n');
        return (
          <details key={heading} open={at === 0}>
            <summary>{heading}</summary>
            <div className="prose">
              <PaperText text={lines.join('\n')} withKey={false} />
            </div>
          </details>
        );
      })}
    </section>
  );
}
