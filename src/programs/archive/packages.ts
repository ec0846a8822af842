import { type Package, programs } from '../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'zip',
    version: '3.0-35.el9',
    architecture: 'x86_64',
    repository: 'baseos',
    download: 266,
    installed: 720,
    summary: 'A file compression and packaging utility compatible with PKZIP',
    license: 'BSD',
    files: programs('/usr/bin', 'zip'),
  },
  {
    name: 'unzip',
    version: '6.0-56.el9',
    architecture: 'x86_64',
    repository: 'baseos',
    download: 182,
    installed: 390,
    summary: 'A utility for unpacking zip files',
    license: 'BSD',
    files: programs('/usr/bin', 'unzip'),
  },
];
