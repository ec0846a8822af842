/** A chosen or dropped file is only a reference, and may be gone or changed by the time it is read. */
export class InaccessibleFileError extends Error {
  constructor(readonly path: string) {
    super(`cannot read ${path}`);
  }
}

/** Reads a file, or its first `length` bytes. Rejects with InaccessibleFileError. */
export async function bytesOf(file: File, length = Infinity): Promise<Uint8Array<ArrayBuffer>> {
  try {
    return new Uint8Array(await (file.size > length ? file.slice(0, length) : file).arrayBuffer());
  } catch (error) {
    throw error instanceof DOMException ? new InaccessibleFileError(file.name) : error;
  }
}

/** What a file is packed as, by its first bytes, since anyone may rename it. Rejects with InaccessibleFileError. */
export async function packingOf(file: File): Promise<'zip' | 'gzip' | null> {
  const start = String.fromCharCode(...(await bytesOf(file, 2)));
  return start === 'PK' ? 'zip' : start === '\x1f\x8b' ? 'gzip' : null;
}
