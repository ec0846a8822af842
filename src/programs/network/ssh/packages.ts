import { type Package, programs } from '../../../machine/packages/package';

const baseos = { architecture: 'x86_64', repository: 'baseos' } as const;

/** Helpers around ssh. */
export const packages: readonly Package[] = [
  {
    ...baseos,
    name: 'sshpass',
    version: '1.09-4.el9',
    repository: 'appstream',
    download: 28,
    installed: 45,
    summary: 'Non-interactive SSH authentication utility',
    license: 'GPLv2',
    files: programs('/usr/bin', 'sshpass'),
  },
];
