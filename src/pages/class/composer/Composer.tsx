import { useState } from 'react';
import { type Activity, activitiesOf, type Syllabus } from '../../../course/syllabus/model';
import { parseSyllabus, readSyllabus } from '../../../course/syllabus/read';
import { toolSetOf } from '../../../kernel/tool-set';
import { problemText } from '../../../lab/format/problem';
import { useMessages } from '../../messages';
import { activityMessages } from '../../shared/activity-messages';
import { ASSIGNABLE_LABS } from '../../shared/assignable-labs';
import { chooseFile } from '../../shared/files/choose-file';
import { readSyllabusFiles } from '../../shared/files/syllabus-files';
import { useSettings } from '../../shared/state/settings';
import { ToolSwitch } from '../../shared/tools/ToolSwitch';
import { EditionSwitch } from '../../student/catalogue/EditionSwitch';
import { catalogueMessages } from '../../student/catalogue/messages';
import { ActivityRow } from './ActivityRow';
import { AddActivity } from './AddActivity';
import { AppendDialog } from './AppendDialog';
import { CourseHandOut } from './CourseHandOut';
import { appendCourse, type Edit, newCourse } from './draft';
import { composerMessages } from './messages';
import { PrintDay } from './PrintDay';
import { TitleInput } from './TitleInput';
import { type Propose, useDraft } from './use-draft';
import './course-form.css';

/** Puts an instructor's course together, and hands it out. */
export default function Composer(props: { syllabus: Syllabus | null; propose: Propose }) {
  const t = useMessages(composerMessages);
  const language = useSettings((settings) => settings.language);
  const { syllabus, problems, report, replace, edit, undo } = useDraft(props.syllabus, props.propose);
  const [opened, setOpened] = useState<Syllabus | null>(null);
  const open = (file: File) =>
    void readSyllabusFiles([{ path: file.name, file }])
      .then((files) =>
        syllabus && activitiesOf(syllabus).length > 0
          ? setOpened(readSyllabus(files, ASSIGNABLE_LABS))
          : replace(files),
      )
      .catch(report);
  return (
    <div className="composer">
      <div className="composer-bar">
        <p>{t.about}</p>
        <button
          type="button"
          className={syllabus ? 'button' : 'button primary'}
          onClick={() => replace(newCourse(t.untitled))}
        >
          {t.create}
        </button>
        <button type="button" className="button" onClick={() => chooseFile('.zip,.yaml,.yml,.txt', open)}>
          {t.open}
        </button>
        {syllabus && (
          <button type="button" className="button" disabled={!undo} onClick={undo}>
            {t.undo}
          </button>
        )}
      </div>
      {problems.length > 0 && (
        <p role="alert" className="composer-problems">
          {[t.unchanged, ...problems.slice(0, 5).map((problem) => problemText(problem, language))].join('\n')}
        </p>
      )}
      {syllabus && <Outline syllabus={syllabus} edit={edit} report={report} />}
      {syllabus && <CourseHandOut files={syllabus.files} />}
      {syllabus && opened && (
        <AppendDialog
          course={syllabus}
          opened={opened}
          append={(files) => edit((draft) => appendCourse(draft, syllabus, readSyllabus(files, ASSIGNABLE_LABS)))}
          replace={replace}
          close={() => setOpened(null)}
        />
      )}
    </div>
  );
}

function Outline({ syllabus, edit, report }: { syllabus: Syllabus; edit: Edit; report: (error: unknown) => void }) {
  const t = useMessages(composerMessages);
  const names = useMessages(activityMessages);
  const { duration } = useMessages(catalogueMessages);
  const { title, days } = parseSyllabus(syllabus.files).file;
  return (
    <>
      <div className="composer-bar">
        <TitleInput
          label={t.title}
          title={title}
          change={(title = t.untitled) => edit(({ file }) => Object.assign(file, { title }))}
        />
        <ToolSwitch
          value={toolSetOf(syllabus)}
          choose={(tools) => edit(({ file }) => Object.assign(file, { tools }))}
        />
        <EditionSwitch
          value={syllabus.slides}
          choose={(slides) => edit(({ file }) => Object.assign(file, { slides }))}
        />
      </div>
      {days.map(({ title, activities: entries }, day) => {
        const name = names.day(day + 1);
        const activities = syllabus.days[day]?.activities ?? [];
        return (
          <section key={name} className="composer-day" aria-label={name}>
            <div className="composer-bar">
              <strong>{name}</strong>
              <TitleInput
                label={t.subject}
                title={title}
                change={(title) => edit(({ file }) => file.days.splice(day, 1, { title, activities: entries }))}
              />
              <small>{duration(activities.reduce((sum, activity) => sum + (activity.duration ?? 0), 0))}</small>
              {activities.length > 0 && <PrintDay {...{ syllabus, day }} />}
              {days.length > 1 && (
                <button
                  type="button"
                  className="quiet-button"
                  onClick={() => edit(({ file }) => file.days.splice(day, 1))}
                >
                  {t.removeDay}
                </button>
              )}
            </div>
            <ol>
              {entries.map((entry, index) => {
                const activity = activities[index] as Activity;
                // A chapter may be listed twice.
                const repeats = activities.slice(0, index).filter(({ id }) => id === activity.id).length;
                return <ActivityRow key={`${activity.id} ${repeats}`} {...{ activity, entry, day, index, edit }} />;
              })}
            </ol>
            <AddActivity {...{ syllabus, day, edit, report }} />
          </section>
        );
      })}
      <button type="button" className="button" onClick={() => edit(({ file }) => file.days.push({ activities: [] }))}>
        {t.addDay}
      </button>
    </>
  );
}
