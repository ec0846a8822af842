import type { ProgramTable } from '../../../shell/process';
import { ausearch } from './ausearch';
import { chcon } from './chcon';
import { getenforce } from './getenforce';
import { getsebool } from './getsebool';
import { matchpathcon } from './matchpathcon';
import { restorecon } from './restorecon';
import { selinuxenabled } from './selinuxenabled';
import { semanage } from './semanage';
import { sestatus } from './sestatus';
import { setenforce } from './setenforce';
import { setsebool } from './setsebool';

export const programs: ProgramTable = {
  ausearch,
  chcon,
  getenforce,
  getsebool,
  matchpathcon,
  restorecon,
  selinuxenabled,
  semanage,
  sestatus,
  setenforce,
  setsebool,
};
