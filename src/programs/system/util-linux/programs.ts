import type { ProgramTable } from '../../../shell/process';
import { cal } from './cal';
import { col } from './col';
import { colrm } from './colrm';
import { getopt } from './getopt';
import { logger } from './logger';
import { nologin } from './nologin';
import { rename } from './rename';
import { uuidgen } from './uuidgen';
import { whereis } from './whereis';

export const programs: ProgramTable = {
  cal,
  col,
  colrm,
  getopt,
  logger,
  nologin,
  rename,
  uuidgen,
  whereis,
};
