import type { ProgramTable } from '../../../shell/process';
import { adduser, deluser } from './adduser';
import { groups, id, whoami } from './identity';
import { gpasswd, groupadd, groupdel, groupmod, useradd, userdel, usermod } from './manage';
import { chage, chpasswd, passwd } from './passwd';

/** Users, groups and passwords. */
export const programs: ProgramTable = {
  adduser,
  deluser,
  chage,
  chpasswd,
  gpasswd,
  groupadd,
  groupdel,
  groupmod,
  groups,
  id,
  passwd,
  useradd,
  userdel,
  usermod,
  whoami,
};
