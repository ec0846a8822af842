import { labs, steppedLabs } from 'virtual:labs';
import { labsOf, PARTS } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import { SHOP_LAB } from '../../../course/shop';
import { type Activity, activitiesOf, type Summary, type Syllabus } from '../../../course/syllabus/model';
import type { ActivityEntry } from '../../../course/syllabus/schema';
import { isOtherEditionsCourse } from '../../../course/whole-course';
import { TOPIC_IDS, TOPICS } from '../../../drills/topics';
import { useMessages, useTranslate } from '../../messages';
import { AddOwnLab } from './AddOwnLab';
import { addActivity, type Edit } from './draft';
import { composerMessages } from './messages';

interface Props {
  readonly syllabus: Syllabus;
  readonly day: number;
  readonly edit: Edit;
  readonly report: (error: unknown) => void;
}

/** The lists from which a day gets its activities. */
export function AddActivity({ syllabus, day, edit, report }: Props) {
  const t = useMessages(composerMessages);
  const translate = useTranslate();
  const listed = activitiesOf(syllabus);
  const option = (kind: Activity['kind'], { id, title }: Summary) => (
    <option key={id} value={id} disabled={listed.some((activity) => activity.kind === kind && activity.id === id)}>
      {translate(title)}
    </option>
  );
  const byPart = (kind: Activity['kind'], of: (chapter: Entry) => Summary[]) =>
    PARTS.filter(({ chapters }) => chapters.flatMap(of).length > 0).map(({ title, chapters }) => (
      <optgroup key={title.en} label={translate(title)}>
        {chapters.flatMap(of).map((summary) => option(kind, summary))}
      </optgroup>
    ));
  const options = {
    chapter: byPart('chapter', (chapter) => [chapter]),
    lab: [
      ...steppedLabs.filter(({ id }) => !isOtherEditionsCourse(id, syllabus.slides)).map((lab) => option('lab', lab)),
      ...byPart('lab', (chapter) =>
        labsOf(chapter, syllabus.slides).flatMap((id) => labs.filter((lab) => lab.id === id)),
      ),
      // The shop runs through the course, so it is in no part.
      ...labs.filter(({ id }) => id === SHOP_LAB).map((shop) => option('lab', shop)),
    ],
    drills: TOPIC_IDS.map((id) => option('drills', { id, title: TOPICS[id] })),
  };
  return (
    <div className="composer-bar composer-add">
      {(['chapter', 'lab', 'drills'] as const).map((kind) => (
        <select
          key={kind}
          aria-label={t.add[kind]}
          value=""
          onChange={({ target }) => edit((draft) => addActivity(draft, day, { [kind]: target.value } as ActivityEntry))}
        >
          <option value="">{t.add[kind]}</option>
          {options[kind]}
        </select>
      ))}
      <AddOwnLab {...{ syllabus, day, edit, report }} />
    </div>
  );
}
