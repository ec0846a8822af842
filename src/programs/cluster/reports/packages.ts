import { type Package, program } from '../../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'sos',
    version: '4.5.1-3.el9',
    architecture: 'noarch',
    repository: 'baseos',
    download: 1050,
    installed: 2750,
    summary: 'A set of tools to gather troubleshooting information from a system',
    license: 'GPLv2+',
    requires: ['bzip2', 'xz'],
    files: [program('/usr/sbin/sos', 'sos'), program('/usr/sbin/sosreport', 'sos')],
  },
];
