import type { Erratum } from './erratum';
import { readErrata } from './read-errata';

const files = import.meta.glob<string>('../../../content/course/errata/*.yaml', {
  query: '?raw',
  import: 'default',
  eager: true,
});

const errata: Erratum[] = [];
for (const [path, content] of Object.entries(files).sort(([a], [b]) => (a < b ? -1 : 1)))
  errata.push(...readErrata(path.replace(/^(\.\.\/)+/, ''), content, errata));

/** The errata of the course's slides, in the slides' order. */
export const COURSE_ERRATA: readonly Erratum[] = errata;

/** The course's errata with those of an instructor's file, each after the last one for its slide. Throws LabError. */
export function withAdded(file: string, content: string): Erratum[] {
  const all = [...COURSE_ERRATA];
  for (const added of readErrata(file, content, COURSE_ERRATA)) {
    const last = all.findLastIndex(({ slide }) => slide.ko === added.slide.ko || slide.en === added.slide.en);
    all.splice(last < 0 ? all.length : last + 1, 0, { ...added, slide: all[last]?.slide ?? added.slide });
  }
  return all;
}
