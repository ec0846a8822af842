import type { ProgramTable } from '../../../shell/process';
import { postconf } from './postconf';
import { postfix } from './postfix';
import { postqueue } from './postqueue';
import { postsuper } from './postsuper';
import { mail } from './s-nail';
import { sendmail } from './sendmail';

export const programs: ProgramTable = { postconf, postfix, postqueue, postsuper, sendmail, 's-nail': mail };
