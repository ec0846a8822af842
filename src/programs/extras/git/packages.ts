import { type Package, programs } from '../../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'git',
    version: '2.39.1-1.el9',
    architecture: 'x86_64',
    repository: 'appstream',
    download: 61,
    installed: 66,
    summary: 'Fast Version Control System',
    license: 'GPLv2',
    files: programs('/usr/bin', 'git'),
  },
];
