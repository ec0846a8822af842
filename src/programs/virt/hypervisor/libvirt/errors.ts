import { FileError } from '../../../../machine/files';

/** A failure in libvirt's words. Tools put what they were trying before the reason. */
export class LibvirtError extends Error {
  override readonly name = 'LibvirtError';
  readonly lines: readonly string[];

  constructor(...lines: readonly string[]) {
    super(lines.at(-1));
    this.lines = lines;
  }
}

export const invalid = (reason: string) => new LibvirtError(`Requested operation is not valid: ${reason}`);

export const notSimulated = (what: string) => new LibvirtError(`Operation not supported: ${what} is not simulated`);

/** Does something whose failures are told below a heading. */
export async function attempt<T>(heading: string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw error instanceof LibvirtError ? new LibvirtError(heading, ...error.lines) : error;
  }
}

/** Does something to files; the system's complaint follows `words`. */
export function onFiles<T>(words: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw error instanceof FileError ? new LibvirtError(`${words}: ${error.text}`) : error;
  }
}
