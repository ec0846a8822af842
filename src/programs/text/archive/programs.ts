import type { ProgramTable } from '../../../shell/process';
import { bzip2 } from './bzip2';
import { compressor } from './compressor';
import { gzip } from './gzip';
import { tar } from './tar';
import { unzip } from './unzip';
import { xz } from './xz';
import { zip } from './zip';

export const programs: ProgramTable = {
  bzip2: compressor(bzip2),
  gunzip: compressor(gzip),
  gzip: compressor(gzip),
  tar,
  unzip,
  xz: compressor(xz),
  zcat: compressor(gzip),
  zip,
};
