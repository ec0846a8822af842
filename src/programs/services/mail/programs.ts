import type { ProgramTable } from '../../../shell/process';
import { mail } from './mail';
import { postconf, postfix, postqueue, postsuper, sendmail } from './postfix';

export const programs: ProgramTable = { postconf, postfix, postqueue, postsuper, sendmail, 's-nail': mail };
