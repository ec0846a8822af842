import type { SearchFault } from '../../search/schedule';

/** The kinds of faults that `brokenBy` and `withstands` can name. */
export const SEARCH_KINDS = [
  'power-off',
  'reset',
  'reboot',
  'freeze',
  'link',
  'storage-path',
  'kill',
  'corosync',
  'fence-outage',
] as const satisfies readonly SearchFault['kind'][];

export type SearchKind = (typeof SEARCH_KINDS)[number];
