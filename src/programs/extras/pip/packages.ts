import { type Package, program } from '../../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'python3-pip',
    version: '21.2.3-6.el9',
    architecture: 'noarch',
    repository: 'appstream',
    download: 1800,
    installed: 7000,
    summary: 'A tool for installing and managing Python3 packages',
    license: 'MIT',
    provides: ['pip', 'python-pip'],
    requires: ['python3'],
    files: [program('/usr/bin/pip3', 'pip3'), program('/usr/bin/pip', 'pip3')],
  },
];
