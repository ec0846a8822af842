import type { ProgramTable } from '../../../shell/process';
import { chcon } from './chcon';
import { getenforce } from './getenforce';
import { getsebool } from './getsebool';
import { restorecon } from './restorecon';
import { selinuxenabled } from './selinuxenabled';
import { semanage } from './semanage';
import { sestatus } from './sestatus';
import { setenforce } from './setenforce';
import { setsebool } from './setsebool';

export const programs: ProgramTable = {
  chcon,
  getenforce,
  getsebool,
  restorecon,
  selinuxenabled,
  semanage,
  sestatus,
  setenforce,
  setsebool,
};
