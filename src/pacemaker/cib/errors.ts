/** Error codes of CIB operations. They use errno names where one exists. */
export type CibErrorCode =
  | 'EPERM'
  | 'ENOENT'
  | 'ENXIO'
  | 'EACCES'
  | 'EEXIST'
  | 'EINVAL'
  | 'ENOTCONN'
  | 'EPROTO'
  | 'ETIME'
  | 'no-file'
  | 'invalid'
  | 'schema'
  | 'old'
  | 'diff'
  | 'no-quorum'
  | 'schema-unchanged'
  | 'bad-name-value';

interface CibErrorFacts {
  /** `pcmk_strerror` text. */
  message: string;
  /** The exit status of a tool that fails with this error. */
  status: number;
}

const FACTS: Readonly<Record<CibErrorCode, CibErrorFacts>> = {
  EPERM: { message: 'Operation not permitted', status: 4 },
  ENOENT: { message: 'No such file or directory', status: 66 },
  ENXIO: { message: 'No such device or address', status: 105 },
  EACCES: { message: 'Permission denied', status: 4 },
  EEXIST: { message: 'File exists', status: 108 },
  EINVAL: { message: 'Invalid argument', status: 70 },
  ENOTCONN: { message: 'Transport endpoint is not connected', status: 102 },
  EPROTO: { message: 'Protocol error', status: 71 },
  ETIME: { message: 'Timer expired', status: 124 },
  'no-file': { message: 'No such device or address', status: 105 },
  invalid: { message: 'Update does not conform to the configured schema', status: 78 },
  schema: { message: 'Update does not conform to the configured schema', status: 78 },
  old: { message: 'Update was older than existing configuration', status: 103 },
  diff: { message: 'Application of update diff failed', status: 65 },
  'no-quorum': { message: 'Operation requires quorum', status: 106 },
  'schema-unchanged': { message: 'Schema is already the latest available', status: 1 },
  'bad-name-value': { message: 'Bad name/value pair given', status: 1 },
};

/** The failure of a CIB operation, with Pacemaker's message and exit status. */
export class CibError extends Error {
  /** The exit status of a tool that fails with this error. */
  readonly status: number;

  constructor(
    readonly code: CibErrorCode,
    /** Additional output of the tool: the rejected CIB, the `<failed>` element or schema errors. */
    readonly details: { stdout?: string; stderr?: string } = {},
  ) {
    super(FACTS[code].message);
    this.name = 'CibError';
    this.status = FACTS[code].status;
  }
  /** Whether the client failed to connect to the CIB or to load it. */
  get isUnconnected(): boolean {
    return this.code === 'ENOTCONN' || this.code === 'no-file' || this.code === 'invalid';
  }
}
