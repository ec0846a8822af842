import type { LabFiles } from '../../lab/format/files';
import { LabError } from '../../lab/format/problem';
import { SYLLABUS_FILE } from './model';

/** The instructor's labs by the names of their folders. */
export type OwnLabs = ReadonlyMap<string, LabFiles>;

export function ownLabsOf(files: LabFiles): OwnLabs {
  const labs = new Map<string, LabFiles>();
  for (const [path, content] of Object.entries(files)) {
    const [, name, inner] = /^labs\/([^/]+)\/(.+)$/.exec(path) ?? [];
    if (name && inner) labs.set(name, { ...labs.get(name), [inner]: content });
  }
  return labs;
}

export const syllabusFiles = (text: string, labs: OwnLabs): LabFiles =>
  Object.fromEntries([
    [SYLLABUS_FILE, text],
    ...[...labs].flatMap(([name, files]) =>
      Object.entries(files).map(([path, content]) => [`labs/${name}/${path}`, content]),
    ),
  ]);

/** The lab reader names files as if they were in a lab's folder. This gives its problems their paths in the course. */
export function withPaths<R>(pathOf: (file: string) => string, read: () => R): R {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    throw new LabError(error.problems.map((problem) => ({ ...problem, file: pathOf(problem.file) })));
  }
}

export const inOwnLab = <R>(name: string, read: () => R): R => withPaths((file) => `labs/${name}/${file}`, read);
