import { appstream, type Package, programs } from '../../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'start-stop-daemon',
    version: '1.21.22-1.el9',
    ...appstream,
    download: 24,
    installed: 44,
    summary: "Debian's tool that starts and stops daemons",
    note: "real CentOS gets start-stop-daemon with EPEL's dpkg. It is offered here so that your scripts can use it.",
    license: 'GPLv2+',
    files: programs('/usr/sbin', 'start-stop-daemon'),
  },
];
