import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { recover } from '../kernel/expected-errors';
import { memoize } from '../kernel/memoize';
import { Catalogue, type LabSource } from '../lab/catalogue';
import { contentOf, filesOf, isLitter, type LabFiles, tally } from '../lab/format/files';
import { unpackZip } from '../lab/format/pack';
import { LabError } from '../lab/format/problem';
import { Source } from '../lab/format/reading/source';
import type { LabFile } from '../lab/format/schema';
import { hasSteps, ownerOf } from '../lab/steps/outline';
import { partFiles } from '../lab/steps/part-files';
import { readSteppedLab } from '../lab/steps/stepped-lab';
import { asTranslated } from '../text/translated';

/** The course's labs. */
const FOLDER = fileURLToPath(new URL('../../labs/', import.meta.url));

/** Sorts after every exercise of the course. It is a letter because locales sort punctuation before letters. */
const UNNUMBERED = 'z';

/** The catalogue of a folder of labs. A folder's name is the lab's id. In the order of the exercises. */
export function labCatalogue(folder = FOLDER): Catalogue {
  const ids = readdirSync(folder).filter((name) => existsSync(join(folder, name, 'lab.yaml')));
  const filesOf = memoize((id: string) => readLabFiles(join(folder, id)), 2);
  const isStepped = memoize((id: string) => hasSteps(readFileSync(join(folder, id, 'lab.yaml'), 'utf8')), ids.length);
  const partsOfLab = (id = '') =>
    ids.includes(id) && isStepped(id) ? recover(LabError, [], () => readSteppedLab(filesOf(id)).parts) : [];
  const partOf = (id: string) => partsOfLab(ownerOf(id)).find((part) => part.id === id);
  const filesAnywhere = async (id: string) => (await (ids.includes(id) ? catalogue : labCatalogue()).lab(id)).files;

  let labs: LabSource['labs'] | undefined;
  const catalogue: Catalogue = new Catalogue({
    // Parsing every lab.yaml takes longer than checking one lab does.
    get labs() {
      labs ??= ids
        .filter((id) => !isStepped(id))
        .map((id) => summary(folder, id))
        .sort((a, b) => a.exercise.localeCompare(b.exercise) || a.id.localeCompare(b.id));
      return labs;
    },
    get parts() {
      return ids.flatMap((id) => partsOfLab(id));
    },
    get steppedLabs() {
      return ids.filter((id) => isStepped(id)).map((id) => summary(folder, id));
    },
    has: (id) => ids.includes(id) || partOf(id) !== undefined,
    async read(id) {
      const part = partOf(id);
      return part ? partFiles(filesOf(part.of), part, filesAnywhere) : readLabFiles(join(folder, id));
    },
  });
  return catalogue;
}

/** Each grading thread lists the labs as it starts, so the rest of a file is parsed only if it has an unusual layout. Throws LabError. */
function listedFields(text: string): Partial<LabFile> {
  const parse = (yaml: string) => new Source(yaml).value as Partial<LabFile>;
  const blocks = text.split(/^(?=[^\s#])/m).filter((block) => /^["']?(exercise|title|world)\b/.test(block));
  return recover(LabError, null, () => parse(blocks.join(''))) ?? parse(text);
}

function summary(folder: string, id: string) {
  let file: Partial<LabFile> = {};
  try {
    file = listedFields(contentOf('lab.yaml', readFileSync(join(folder, id, 'lab.yaml'))));
  } catch (error) {
    // The error is reported when the lab is read.
    if (!(error instanceof LabError)) throw error;
  }
  return {
    id,
    exercise: String(file.exercise ?? UNNUMBERED),
    title: asTranslated(file.title ?? id),
    world: file.world ?? '',
  };
}

/** A lab's folder or zip. Throws LabError. */
export function readLabFiles(path: string): LabFiles {
  const count = tally();
  const read = (name: string, file: string) => {
    count(name, statSync(file).size);
    return readFileSync(file);
  };
  if (statSync(path).isFile()) return unpackZip(read(path, path), path);
  const below = (prefix: string): [string, Uint8Array][] =>
    readdirSync(join(path, prefix), { withFileTypes: true }).flatMap((entry) => {
      const name = prefix + entry.name;
      // A zip beside lab.yaml is the lab itself, packed earlier.
      if (isLitter(name) || /^[^/]*\.zip$/.test(name)) return [];
      if (entry.isDirectory()) return below(`${name}/`);
      const file = join(path, name);
      return statSync(file, { throwIfNoEntry: false })?.isFile() ? [[name, read(name, file)]] : [];
    });
  return filesOf(below(''));
}
