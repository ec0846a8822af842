import { live, type ProgramTable } from '../../../shell/process';
import { systemdAnalyze } from './analyze';
import { chronyc } from './chronyc';
import { systemdCat, systemdEscape } from './helpers';
import { hostnamectl, localectl, timedatectl } from './host';
import { journalctl } from './journalctl';
import { lsmod, modprobe, rmmod } from './kmod';
import { loginctl } from './logins';
import { systemdNotify } from './notify';
import { systemdRun } from './run';
import {
  detectVirtualization,
  dmesg,
  free,
  getenforce,
  last,
  logger,
  lscpu,
  selinuxenabled,
  sestatus,
  setenforce,
  sysctl,
  uptime,
  w,
  who,
} from './system';
import { systemctl } from './systemctl';

const follows = (argv: readonly string[]) => argv.some((word) => /^(-[a-z0-9]*[fw]|--follow)/.test(word));

/** systemd's tools and the small programs around the running system. */
export const programs: ProgramTable = {
  chronyc,
  dmesg: live(dmesg, follows),
  free,
  getenforce,
  hostnamectl,
  journalctl: live(journalctl, follows),
  last,
  localectl,
  logger,
  loginctl,
  lscpu,
  lsmod,
  modprobe,
  rmmod,
  selinuxenabled,
  sestatus,
  setenforce,
  sysctl,
  systemctl,
  'systemd-analyze': systemdAnalyze,
  'systemd-cat': systemdCat,
  'systemd-detect-virt': detectVirtualization,
  'systemd-escape': systemdEscape,
  'systemd-notify': systemdNotify,
  'systemd-run': systemdRun,
  timedatectl,
  uptime,
  w,
  who,
};
