import { entryOf } from '../../kernel/records';
import { changeDirectory, type DirectoryChange, withFields } from './systems';

/** The programs that the server packages have gained, each list beside a program that shows the package is installed. */
const ADDED = [
  { folder: 'usr/bin', beside: 'pg_ctl', names: 'pg_basebackup pg_controldata pg_rewind' },
  { folder: 'usr/bin', beside: 'pg_lsclusters', names: 'pg_basebackup pg_ctlcluster' },
  {
    folder: 'usr/lib/postgresql/15/bin',
    beside: 'pg_ctl',
    names: 'psql pg_isready pg_basebackup pg_controldata pg_rewind',
  },
];

export const addPostgresqlPrograms: DirectoryChange = (root) =>
  ADDED.reduce(
    (tree, { folder, beside, names }) =>
      changeDirectory(tree, folder.split('/'), (directory) => {
        const sibling = entryOf(directory.entries, beside);
        if (sibling?.kind !== 'file' || sibling.program !== beside) return directory;
        const added = names.split(' ').flatMap((program) => {
          const old = entryOf(directory.entries, program);
          // An empty file was a placeholder. Anything else of that name is the student's.
          const isMissing = !old || (old.kind === 'file' && !old.content && !old.link && old.program !== program);
          return isMissing ? [[program, { ...sibling, program }] as const] : [];
        });
        return withFields(directory, { entries: withFields(directory.entries, Object.fromEntries(added)) });
      }),
    root,
  );
