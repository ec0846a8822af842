import { type Package, programs } from '../../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'policycoreutils-python-utils',
    version: '3.5-1.el9',
    architecture: 'noarch',
    repository: 'appstream',
    download: 77,
    installed: 135,
    summary: 'Tools that change the SELinux policy',
    license: 'GPL-2.0-or-later',
    files: programs('/usr/sbin', 'semanage'),
  },
];
