import { labs } from 'virtual:labs';
import { PARTS } from '../../../course/contents';
import type { Entry } from '../../../course/schema';
import { type Activity, activitiesOf, type Summary, type Syllabus } from '../../../course/syllabus/model';
import type { ActivityEntry } from '../../../course/syllabus/schema';
import { TOPIC_IDS, TOPICS } from '../../../drills/topics';
import { readLab } from '../../../lab/format/read-lab';
import { useMessages, useTranslate } from '../../messages';
import { chooseFile } from '../../shared/files/choose-file';
import { chosenFiles } from '../../shared/files/dropped-files';
import { addActivity, addOwnLab, type Edit } from './draft';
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
    lab: byPart('lab', (chapter) => chapter.labs.flatMap((id) => labs.filter((lab) => lab.id === id))),
    drills: TOPIC_IDS.map((id) => option('drills', { id, title: TOPICS[id] })),
  };
  const addOwn = async (zip: File) => {
    const files = await chosenFiles([zip]);
    const { id } = readLab(null, files);
    edit((draft) => addOwnLab(draft, day, id, files));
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
      <button
        type="button"
        className="button"
        onClick={() => chooseFile('.zip', (zip) => void addOwn(zip).catch(report))}
      >
        {t.addOwn}
      </button>
    </div>
  );
}
