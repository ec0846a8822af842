import type { ProgramTable } from '../../../shell/process';
import { adduser } from './adduser';
import { chage } from './chage';
import { chpasswd } from './chpasswd';
import { deluser } from './deluser';
import { gpasswd } from './gpasswd';
import { groupadd } from './groupadd';
import { groupdel } from './groupdel';
import { groupmod } from './groupmod';
import { groups } from './groups';
import { id } from './id';
import { last } from './last';
import { passwd } from './passwd';
import { runuser } from './runuser';
import { su } from './su';
import { sudo } from './sudo';
import { useradd } from './useradd';
import { userdel } from './userdel';
import { usermod } from './usermod';
import { visudo } from './visudo';
import { who } from './who';
import { whoami } from './whoami';

export const programs: ProgramTable = {
  adduser,
  chage,
  chpasswd,
  deluser,
  gpasswd,
  groupadd,
  groupdel,
  groupmod,
  groups,
  id,
  last,
  passwd,
  runuser,
  su,
  sudo,
  useradd,
  userdel,
  usermod,
  visudo,
  who,
  whoami,
};
