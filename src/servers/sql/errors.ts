/** What can be wrong with a statement. Each server has its own words for them. */
export type FaultKind =
  | 'syntax'
  | 'unsupported'
  | 'no-table'
  | 'nothing-to-drop'
  | 'table-exists'
  | 'no-column'
  | 'column-exists'
  | 'ambiguous'
  | 'no-key'
  | 'key-exists'
  | 'two-primary-keys'
  | 'no-function'
  | 'no-type'
  | 'value-count'
  | 'duplicate'
  | 'null'
  | 'no-default'
  | 'too-long'
  | 'out-of-range'
  | 'bad-value'
  | 'division'
  | 'check'
  | 'no-parent'
  | 'has-children'
  | 'bad-reference'
  | 'conflict'
  | 'interrupted'
  | 'full'
  | 'no-space'
  | 'unreadable'
  | 'unwritable'
  | 'other';

export interface FaultDetails {
  /** Where in the statement's text. */
  at?: number | undefined;
  table?: string;
  columns?: readonly string[];
  values?: readonly string[];
  type?: string;
  row?: number;
}

export class SqlError extends Error {
  constructor(
    readonly kind: FaultKind,
    /** The name or word that it is about. */
    readonly subject = '',
    readonly details: FaultDetails = {},
  ) {
    super(`${kind}: ${subject}`);
  }
}

export function fault(kind: FaultKind, subject?: string, details?: FaultDetails): never {
  throw new SqlError(kind, subject, details);
}

/** No answer comes for now: the disk, the network or the server's process stands still. */
export class StalledError extends Error {}

/** The file system has given up under the server. */
export class DiskLostError extends Error {}
