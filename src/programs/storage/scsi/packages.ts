import { baseos, type Package, programs } from '../../../machine/packages/package';

const base = { ...baseos } as const;

export const packages: readonly Package[] = [
  {
    ...base,
    name: 'sg3_utils',
    version: '1.47-9.el9',
    download: 914,
    installed: 3100,
    summary: 'Utilities for devices that use SCSI command sets',
    license: 'GPLv2+ and BSD',
    files: programs('/usr/bin', 'rescan-scsi-bus.sh sg_persist sg_inq sg_readcap sg_turs'),
  },
  {
    ...base,
    name: 'lsscsi',
    version: '0.32-6.el9',
    download: 70,
    installed: 140,
    summary: 'List SCSI devices (or hosts) and associated information',
    license: 'GPLv2+',
    files: programs('/usr/bin', 'lsscsi'),
  },
];
