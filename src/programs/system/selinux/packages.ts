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
  {
    name: 'python3-policycoreutils',
    version: '3.5-1.el9',
    architecture: 'noarch',
    repository: 'appstream',
    download: 2100,
    installed: 5600,
    summary: 'Python modules for the SELinux policy',
    license: 'GPL-2.0-or-later',
    provides: ['policycoreutils-python3'],
  },
];
