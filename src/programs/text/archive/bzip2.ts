import { MAGIC } from '../../../machine/bzip2/format';
import { packBzip2 } from '../../../machine/bzip2/pack';
import { Bzip2Error, unpackBzip2 } from '../../../machine/bzip2/unpack';
import { holding } from '../../../shell/memory';
import { type Codec, corrupt } from './codec';

function unpack(packed: Uint8Array): Uint8Array {
  try {
    return unpackBzip2(packed, holding);
  } catch (error) {
    if (!(error instanceof Bzip2Error)) throw error;
    return corrupt();
  }
}

export const bzip2: Codec = {
  name: 'bzip2',
  suffix: '.bz2',
  version: 'bzip2, a block-sorting file compressor.  Version 1.0.8, 13-Jul-2019.',
  magic: MAGIC,
  foreign: 'is not a bzip2 file.',
  broken: 'data integrity (CRC) error in data',
  pack: packBzip2,
  unpack,
};
