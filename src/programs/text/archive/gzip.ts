import { Gunzip, gzipSync } from 'fflate';
import { inflated } from '../../kit/inflate';
import { type Codec, corrupt } from './codec';

export const gzip: Codec = {
  name: 'gzip',
  suffix: '.gz',
  version: 'gzip 1.12',
  magic: [0x1f, 0x8b],
  foreign: 'not in gzip format',
  broken: 'unexpected end of file',
  // The time is left out, so that the same bytes give the same file.
  pack: (bytes) => gzipSync(bytes, { mtime: 0 }),
  unpack(bytes) {
    try {
      return inflated(new Gunzip(), bytes);
    } catch (error) {
      // The library throws plain errors for data that is cut off or broken.
      if (error instanceof Error && 'code' in error) corrupt();
      throw error;
    }
  },
};
