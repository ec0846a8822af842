/** Packed archives of texts, for programs that make or read one themselves. */
import { bytesOf, textOf } from '../../../machine/bytes';
import { bzip2 } from './bzip2';
import { type Codec, isPackedBy, unpackWith } from './codec';
import { type Member, readArchive, writeArchive } from './format';
import { gzip } from './gzip';
import { xz } from './xz';

export const CODECS: readonly Codec[] = [gzip, bzip2, xz];

/** Root's files by name; a name that ends in a slash is a directory. `time` in Unix ms. */
export function tarball(codec: Codec, files: Iterable<readonly [string, string]>, time: number): string {
  const common = { uid: 0, gid: 0, user: 'root', group: 'root', time: Math.floor(time / 1000), target: '' };
  const members = [...files].map(
    ([name, text]): Member => ({
      ...common,
      ...(name.endsWith('/') ? { kind: 'directory', mode: 0o700 } : { kind: 'file', mode: 0o600 }),
      name,
      content: bytesOf(text),
    }),
  );
  return textOf(codec.pack(writeArchive(members)));
}

/** Undefined where it isn't an archive. Throws CodecError. */
export function filesIn(archive: string): [name: string, text: string][] | undefined {
  const bytes = bytesOf(archive);
  const codec = CODECS.find((each) => isPackedBy(each, bytes));
  return readArchive(codec ? unpackWith(codec, bytes) : bytes)?.map(({ name, content }) => [name, textOf(content)]);
}
