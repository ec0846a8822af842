/** Linux error codes that file operations give, and the text `strerror` has for each. */
export const errorText = {
  ENOENT: 'No such file or directory',
  EACCES: 'Permission denied',
  EPERM: 'Operation not permitted',
  EEXIST: 'File exists',
  ENOTDIR: 'Not a directory',
  EISDIR: 'Is a directory',
  ENOTEMPTY: 'Directory not empty',
  ELOOP: 'Too many levels of symbolic links',
  EINVAL: 'Invalid argument',
  EBUSY: 'Device or resource busy',
  EROFS: 'Read-only file system',
  ENAMETOOLONG: 'File name too long',
  ENOSPC: 'No space left on device',
  ENXIO: 'No such device or address',
  EBADF: 'Bad file descriptor',
  EXDEV: 'Invalid cross-device link',
  EIO: 'Input/output error',
  ESTALE: 'Stale file handle',
  EBADE: 'Invalid exchange',
  EMEDIUMTYPE: 'Wrong medium type',
  EUCLEAN: 'Structure needs cleaning',
  ENOTCONN: 'Transport endpoint is not connected',
  EOPNOTSUPP: 'Operation not supported',
  EUSERS: 'Too many users',
  EBADR: 'Invalid request descriptor',
} as const;

export type FileErrorCode = keyof typeof errorText;

/** An errno from a simulated file operation. The simulated program is expected to catch and report it. */
export class FileError extends Error {
  constructor(
    readonly code: FileErrorCode,
    readonly path: string,
  ) {
    super(`${path}: ${errorText[code]}`);
    this.name = 'FileError';
  }
  /** The error's message as `strerror` returns it. */
  get text(): string {
    return errorText[this.code];
  }
}
