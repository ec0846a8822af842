import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import type { Catalogue } from '../lab/catalogue';
import type { LabFiles } from '../lab/format/files';
import type { FindLab } from '../lab/worlds/lab-world';
import { CliError } from './cli-error';
import { labCatalogue, readLabFiles } from './labs';

interface Located {
  readonly name: string;
  /** Its folder's name; a zip has none. */
  readonly id?: string;
  readonly read: () => Promise<LabFiles>;
  readonly find: FindLab;
}

/** Looks for the lab named by `after` in the same directory first, then in the course. */
const among =
  (neighbours: () => Catalogue): FindLab =>
  (id) => {
    const beside = neighbours();
    return (beside.has(id) ? beside : labCatalogue()).lab(id);
  };

/** A lab by its id, or by the path of its folder, its lab.yaml or its zip. */
export function locate(name: string, catalogue: Catalogue, folder = '.'): Located {
  if (catalogue.has(name)) return { name, id: name, read: () => catalogue.files(name), find: among(() => catalogue) };
  const found = [join(folder, name), name].find((path) => existsSync(path));
  if (found === undefined)
    throw new CliError(`there is no lab "${name}"; there are: ${catalogue.labs.map(({ id }) => id).join(', ')}`);
  const path = resolve(basename(found) === 'lab.yaml' ? dirname(found) : found);
  return {
    name: basename(path),
    id: statSync(path).isDirectory() ? basename(path) : undefined,
    read: async () => readLabFiles(path),
    find: among(() => labCatalogue(dirname(path))),
  };
}
