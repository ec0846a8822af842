import type { ProgramTable } from '../../../shell/process';
import { bzip2 } from './bzip2';
import { compressor } from './compressor';
import { gzip } from './gzip';
import { tar } from './tar';
import { unzip } from './unzip';
import { xz } from './xz';
import { zgrep } from './zgrep';
import { zip } from './zip';
import { zless } from './zless';

export const programs: ProgramTable = {
  bzip2: compressor(bzip2),
  gunzip: compressor(gzip),
  gzip: compressor(gzip),
  tar,
  unzip,
  xz: compressor(xz),
  zcat: compressor(gzip),
  zegrep: zgrep('-E'),
  zfgrep: zgrep('-F'),
  zgrep: zgrep(),
  zip,
  zless,
};
