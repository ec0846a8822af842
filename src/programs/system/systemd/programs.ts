import { live, type ProgramTable } from '../../../shell/process';
import { chronyc } from './chronyc';
import { hostnamectl } from './hostnamectl';
import { journalctl } from './journalctl';
import { localectl } from './localectl';
import { loginctl } from './loginctl';
import { systemctl } from './systemctl';
import { systemdAnalyze } from './systemd-analyze';
import { systemdCat } from './systemd-cat';
import { detectVirtualization } from './systemd-detect-virt';
import { systemdEscape } from './systemd-escape';
import { systemdNotify } from './systemd-notify';
import { systemdRun } from './systemd-run';
import { timedatectl } from './timedatectl';

export const programs: ProgramTable = {
  chronyc,
  hostnamectl,
  journalctl: live(journalctl, (argv) => argv.some((word) => /^(-[a-z0-9]*[fw]|--follow)/.test(word))),
  localectl,
  loginctl,
  systemctl,
  'systemd-analyze': systemdAnalyze,
  'systemd-cat': systemdCat,
  'systemd-detect-virt': detectVirtualization,
  'systemd-escape': systemdEscape,
  'systemd-notify': systemdNotify,
  'systemd-run': systemdRun,
  timedatectl,
};
