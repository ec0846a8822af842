import type { PublicView } from '../../../engine/view';
import type { DiskView } from '../../../views/disk-view';
import type { diskMessages } from './messages';

/** Whether machines that have this disk mounted are writing to one file system without coordination. */
export const hasRivalWriters = ({ health }: PublicView, { users }: DiskView): boolean =>
  health.violations.some(
    ({ kind, machines }) =>
      kind === 'mounted-twice' &&
      machines.every((name) => users.some(({ machine, access }) => machine === name && access === 'mounted')),
  );

export const diskLabel = ({ name, users }: DiskView, t: typeof diskMessages.en): string =>
  [t.disk(name), ...users.map(({ machine, access }) => `${machine} ${t.access[access]}`)].join(', ');
