// The lists of what each release stored, and of what it must still show. README.md describes the files.
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { releases } from '../../tools/evidence/files';
import { listFolder } from '../../tools/folders';

/** The verdicts of goals, by id. Null stands for any verdict. */
export type Verdicts = Readonly<Record<string, string | null>>;

/** A command with which the student goes on, and a regular expression for its output. */
export interface NextCommand {
  readonly node: string;
  readonly cmd: string;
  readonly matches?: string;
  readonly flags?: string;
}

export interface Paper {
  readonly file: string;
  /** The specimen that the result was made from, if that is not `file`. */
  readonly specimen?: string;
  readonly name: string;
  readonly standing: string;
  /** For example `4 / 6`. */
  readonly points?: string;
  /** What the class page notes beside the grade. */
  readonly note?: string;
  readonly topics?: Readonly<Record<string, number>>;
}

export interface Progress {
  readonly goals: Verdicts;
  readonly shows?: readonly string[];
  readonly goon?: readonly NextCommand[];
  /** The verdicts after those commands. */
  readonly after?: Verdicts;
}

/** The kinds of entry in handed.json. A `lab` or `link` is an address from its # on, or a file that holds one. */
interface Kinds {
  results: { lab: string; zip?: string; papers: Paper[] };
  lab: Progress & { link?: string; zip?: string; student?: string };
  run: Progress & { link: string; lab?: string };
  page: {
    link: string;
    storage?: string;
    steps: { link?: string; click?: string; check?: string; shows?: string[] }[];
  };
  work: Progress & {
    lab: string;
    storage: string;
    student?: string;
    standing?: string;
    points?: string;
    note?: string;
  };
  draft: { storage: string; shows: string[] };
}

export interface WorldFacts extends Progress {
  /** The first machine, if it is not node1. */
  readonly machine?: string;
  readonly facts: readonly { node: string; cmd: string; out: string }[];
}

const ROOT = 'test/released';
const RELEASES = releases();

const readJson = (path: string) => JSON.parse(readFileSync(path, 'utf8'));

export function textOf(folder: string, file: string): string {
  const bytes = readFileSync(join(folder, file));
  return (file.endsWith('.br') ? brotliDecompressSync(bytes) : bytes).toString().trim();
}

/** What the engine's database holds in a browser's storage. */
export const engineStorageOf = (release: string, file: string) =>
  JSON.parse(textOf(join(ROOT, release), file)).databases[0].stores.worlds;

export const hashOf = (folder: string, link = ''): string =>
  link === '' || link.startsWith('#') ? link : textOf(folder, link);

/** A screen doesn't keep the spaces at the end of a line. */
export const trimmed = (text: string): string => text.replace(/\s+$/gm, '');

/** The entries of a list in every release that has it. Their files are in `folder`. */
function entriesOf<Entry>(list: string): (Entry & { name: string; folder: string })[] {
  return RELEASES.flatMap((release) => {
    const folder = join(ROOT, release);
    const entries: (Entry & { name: string })[] = existsSync(join(folder, list)) ? readJson(join(folder, list)) : [];
    return entries.map((entry) => ({ ...entry, name: `${release} ${entry.name}`, folder }));
  });
}

export const storedWork = <Kind extends keyof Kinds>(kind: Kind) =>
  entriesOf<Kinds[Kind] & { kind: string }>('handed.json').filter((entry) => entry.kind === kind);

export const storedClasses = () => entriesOf<{ args: string[]; csv: string }>('class.json');

/** The paths of a world's files begin with its `stem`. */
export function storedWorlds(): (WorldFacts & { name: string; folder: string; stem: string })[] {
  return RELEASES.flatMap((release) => {
    const folder = join(ROOT, release, 'worlds');
    const names = listFolder(folder).flatMap((file) => /^(.*)\.facts\.json$/.exec(file)?.[1] ?? []);
    return names.map((name) => {
      const stem = join(folder, name);
      return { ...readJson(`${stem}.facts.json`), name: `${release} ${name}`, folder, stem };
    });
  });
}

/** Whether the grade in a text such as "4 / 5" keeps a stored one: the same share of the lab's points. */
export function keepsGrade(text: string, stored: string): boolean {
  const figuresIn = (grade: string) => /([\d.]+) \/ ([\d.]+)/.exec(grade)?.slice(1).map(Number) ?? [];
  const [points = Number.NaN, of = 0] = figuresIn(text);
  const [storedPoints = 0, storedOf = 1] = figuresIn(stored);
  return points === Math.round((100 * of * storedPoints) / storedOf) / 100;
}
