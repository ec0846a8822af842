import * as z from 'zod/mini';
import type { LabFiles } from '../../lab/format/files';
import { LIMITS } from '../../lab/format/limits';
import { FILES, unknown } from '../../lab/format/mistakes';
import { LabError, type Problem, problemIn } from '../../lab/format/problem';
import { shapedBy } from '../../lab/format/reading/shape';
import { Source } from '../../lab/format/reading/source';
import type { Mistake } from '../../text/mistake';
import { nearest } from '../../text/nearest';
import { asTranslated } from '../../text/translated';
import { ENTRIES } from '../contents';
import type { Entry } from '../schema';
import { drillActivity } from './drill-activity';
import { inOwnLab, type OwnLabs, ownLabsOf, withPaths } from './files';
import { MISTAKES } from './mistakes';
import { type Activity, gradedIn, type Summary, SYLLABUS_FILE, type Syllabus } from './model';
import { type ActivityEntry, type SyllabusFile, syllabusSchema } from './schema';

const labSummarySchema = z.object({
  id: z.string(),
  title: z.union([z.string(), z.object({ ko: z.string(), en: z.string() })]),
  duration: z.optional(z.number()),
});

/** Reads only what a list of activities shows. The rest of a lab is checked when it is handed out or opened. */
export function summaryOf(files: LabFiles): Summary {
  const source = new Source(files['lab.yaml'] ?? '');
  const { title, ...summary } = shapedBy(labSummarySchema, source.value, source);
  return { ...summary, title: asTranslated(title) };
}

/** Checks `course.yaml` against its schema. Throws LabError. */
export function parseSyllabus(files: LabFiles): { file: SyllabusFile; source: Source } {
  const text = files[SYLLABUS_FILE] ?? '';
  if (text.trim() === '') throw new LabError([problemIn(SYLLABUS_FILE, MISTAKES.empty())]);
  if (text.length > LIMITS.text) throw new LabError([problemIn(SYLLABUS_FILE, FILES.tooLong(LIMITS.text))]);
  return withPaths(
    () => SYLLABUS_FILE,
    () => {
      const source = new Source(text.replace(/\r\n?/g, '\n'));
      return {
        source,
        file: shapedBy(
          syllabusSchema,
          source.mapTexts((value) => value.trim()),
          source,
        ),
      };
    },
  );
}

function activityOf(entry: ActivityEntry, own: OwnLabs, builtIn: readonly Summary[]): Activity | Mistake {
  if ('drills' in entry) return drillActivity(entry);
  if ('chapter' in entry) {
    const { id, title, minutes } = ENTRIES.find(({ id }) => id === entry.chapter) as Entry;
    return { kind: 'chapter', id, title, duration: minutes };
  }
  const { lab: name, ...options } = entry;
  const files = own.get(name);
  if (files) return { kind: 'lab', ...inOwnLab(name, () => summaryOf(files)), files, ...options };
  const lab = builtIn.find(({ id }) => id === name);
  if (lab)
    return { kind: 'lab', id: lab.id, title: lab.title, duration: lab.duration, exercises: lab.exercises, ...options };
  const known = [...own.keys(), ...builtIn.map(({ id }) => id)];
  return nearest(name, known) ? unknown('value', name, known) : MISTAKES.noLab(name);
}

/** Throws LabError. */
export function readSyllabus(files: LabFiles, builtInLabs: readonly Summary[]): Syllabus {
  const { file, source } = parseSyllabus(files);
  const own = ownLabsOf(files);
  const problems: Problem[] = [];
  const graded = new Set<string>();
  const days = file.days.map(({ title, activities }, day) => ({
    title: title === undefined ? undefined : asTranslated(title),
    activities: activities.flatMap((entry, index): Activity[] => {
      const refuse = (mistake: Mistake) => {
        problems.push({ ...source.place(['days', day, 'activities', index]), file: SYLLABUS_FILE, ...mistake });
        return [];
      };
      const activity = activityOf(entry, own, builtInLabs);
      if ('cure' in activity) return refuse(activity);
      if (activity.kind === 'chapter') return [activity];
      const ids = gradedIn(activity).map(({ id }) => id);
      if (ids.some((id) => graded.has(id)))
        return refuse(activity.kind === 'lab' ? MISTAKES.labTwice(activity.id) : MISTAKES.drillsTwice());
      for (const id of ids) graded.add(id);
      return [activity];
    }),
  }));
  if (problems.length > 0) throw new LabError(problems);
  return { title: asTranslated(file.title), tools: file.tools, slides: file.slides, days, files };
}
