import { useMemo, useState } from 'react';
import { HISTORY_FILE, historyText } from '../../../classroom/gradebook/history-file';
import { syllabusLink } from '../../../course/syllabus/pack';
import { syllabusSchema } from '../../../course/syllabus/schema';
import { syllabusForStudents } from '../../../course/syllabus/student-edition';
import type { LabFiles } from '../../../lab/format/files';
import { jsonSchemaOf } from '../../../lab/format/json-schema';
import { LINK_LENGTH_MAX, packZip, SAFE_LINK_LENGTH } from '../../../lab/format/pack';
import { LabError, problemText } from '../../../lab/format/problem';
import { useMessages } from '../../messages';
import { download } from '../../shared/files/download';
import { useSettings } from '../../shared/state/settings';
import { copyText } from '../../shared/terminals/clipboard';
import { entriesIn } from '../gradebook/entry-store';
import { SCHEMA_FILE } from './draft';
import { composerMessages } from './messages';

/** A course that didn't come through the composer may have a lab with a mistake. */
function editionOf(course: LabFiles): { files: LabFiles; link: string } | LabError {
  try {
    const files = syllabusForStudents(course);
    return { files, link: `${new URL('./', location.href).href}#${syllabusLink(files)}` };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    return error;
  }
}

const save = (name: string, files: LabFiles) => download(name, packZip(files), 'application/zip');

export function CourseHandOut({ files }: { files: LabFiles }) {
  const t = useMessages(composerMessages);
  const language = useSettings((settings) => settings.language);
  const edition = useMemo(() => editionOf(files), [files]);
  const [copied, setCopied] = useState('');
  if (edition instanceof LabError)
    return (
      <p className="composer-problems">
        {edition.problems.map((problem) => problemText(problem, language)).join('\n')}
      </p>
    );
  const link = edition.link.length > LINK_LENGTH_MAX ? '' : edition.link;
  const saveWhole = () =>
    save('course-with-solutions.zip', {
      ...files,
      [HISTORY_FILE]: historyText(entriesIn()),
      [SCHEMA_FILE]: JSON.stringify(jsonSchemaOf(syllabusSchema, language)),
    });
  return (
    <div className="composer-day">
      <label className="composer-bar">
        <strong>{t.link}</strong>
        <input readOnly value={link} onFocus={({ target }) => target.select()} />
      </label>
      <div className="composer-bar">
        <button
          type="button"
          className="button primary"
          disabled={!link}
          onClick={async () => setCopied((await copyText(link)) ? link : '')}
        >
          {link && copied === link ? t.copied : t.copy}
        </button>
        <button type="button" className="button" onClick={() => save('course.zip', edition.files)}>
          {t.studentZip}
        </button>
        <button type="button" className="button" onClick={saveWhole}>
          {t.fullZip}
        </button>
        {link && (
          <a href={link} target="_blank" rel="noopener">
            {t.preview}
          </a>
        )}
      </div>
      <small>
        {link ? t.handOut : t.tooLong(LINK_LENGTH_MAX)} {link.length > SAFE_LINK_LENGTH && t.long(link.length)}
      </small>
    </div>
  );
}
