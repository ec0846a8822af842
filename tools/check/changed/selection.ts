// Nearly every test imports the whole simulator, so `vitest related` would choose them all. These rules choose the nearest.
import { basename, dirname, join } from 'node:path/posix';

export interface Project {
  readonly files: readonly string[];
  readonly read: (path: string) => string;
}

export interface Selection {
  readonly tests: string[];
  readonly transcripts: string[];
  readonly labs: string[];
  readonly chapters: string[];
  /** Changed files for which no test was found. */
  readonly untested: string[];
}

const TRANSCRIPT = /^src\/programs\/.+\/examples\/[^/]+\.txt$/;
const TEST = /\.test\.tsx?$/;
const LAB = /^labs\/([^/]+)\/lab\.yaml$/;
const CHAPTER = /^content\/course\/(?:chapters|outputs)\/([^/]+)\.yaml$/;
const COURSE_LIST = /^content\/course\/(contents|glossary)\.yaml$/;
const RELATIVE_IMPORT = /(?<=(?:from |import\()')\.[^'?]*/g;
const LINKS_TEST = 'tools/manual/links.test.ts';
const COURSE_TEST = 'src/course/content.test.ts';
/** A module that more tests import is part of their set-up rather than their subject. */
const IMPORTERS_MAX = 8;
const OTHER_TRANSCRIPTS_MAX = 3;

const moduleName = (path: string) => path.replace(/(\/index)?\.tsx?$/, '');

export function select(changed: readonly string[], project: Project): Selection {
  const tests = project.files.filter((path) => TEST.test(path) && !path.endsWith('.release.test.ts'));
  const imports = new Map(tests.map((test) => [test, importsOf(test, project)]));
  const transcripts = new Map(
    project.files.filter((path) => TRANSCRIPT.test(path)).map((path) => [path, project.read(path)]),
  );

  function nearest(path: string): string[] {
    if (TEST.test(path) || TRANSCRIPT.test(path)) return [path];
    if (path.startsWith('labs/')) return [`labs/${path.split('/')[1]}/lab.yaml`];
    if (CHAPTER.test(path) || COURSE_LIST.test(path)) return [COURSE_TEST];
    if (path.endsWith('.md') && !path.startsWith('content/')) return [LINKS_TEST];

    const importers = tests.filter((test) => imports.get(test)?.includes(moduleName(path)));
    const neighbours = tests.filter((test) => dirname(test) === dirname(path));
    return [
      ...neighbours,
      ...(importers.length <= IMPORTERS_MAX ? importers : []),
      ...transcriptsFor(path, transcripts),
    ];
  }

  const existing = new Set(project.files);
  const found = new Map(changed.map((path) => [path, nearest(path).filter((each) => existing.has(each))]));
  const chosen = [...new Set([...found.values()].flat())].sort();
  return {
    tests: chosen.filter((path) => TEST.test(path)),
    transcripts: chosen.filter((path) => TRANSCRIPT.test(path)),
    labs: chosen.flatMap((path) => LAB.exec(path)?.[1] ?? []),
    chapters: [...new Set(changed.flatMap((path) => (existing.has(path) && CHAPTER.exec(path)?.[1]) || []))],
    untested: changed.filter((path) => existing.has(path) && found.get(path)?.length === 0),
  };
}

function importsOf(path: string, { read }: Project): string[] {
  return (read(path).match(RELATIVE_IMPORT) ?? []).map((name) => moduleName(join(dirname(path), name)));
}

/** The transcripts that type a file's name, preferably in its own family, or else all of the family's. */
function transcriptsFor(path: string, transcripts: ReadonlyMap<string, string>): string[] {
  const family = /^src\/programs\/[^/]+\/[^/]+\//.exec(path)?.[0];
  if (!family) return [];

  const name = basename(moduleName(path)).replace(/\W/g, '[-_.]');
  const matching = (pattern: string) =>
    [...transcripts].flatMap(([file, text]) => (new RegExp(pattern, 'm').test(text) ? file : []));
  const isOwn = (file: string) => file.startsWith(family);

  // Within its family, the name may be that of a subcommand.
  const own = matching(String.raw`^\S+[#$] .*\b${name}\b`).filter(isOwn);
  if (own.length > 0) return own;
  const others = matching(String.raw`^\S+[#$] (.*[;|&] )?${name}\b`).slice(0, OTHER_TRANSCRIPTS_MAX);
  return others.length > 0 ? others : [...transcripts.keys()].filter(isOwn);
}
