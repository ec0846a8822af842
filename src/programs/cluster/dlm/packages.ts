import { configFile, directory, type Package, programs, unitFile } from '../../../machine/packages/package';

export const packages: readonly Package[] = [
  {
    name: 'dlm',
    version: '4.2.0-1.el9',
    architecture: 'x86_64',
    repository: 'resilientstorage',
    download: 112,
    installed: 270,
    summary: 'dlm control daemon and tool',
    license: 'GPLv2 and GPLv2+ and LGPLv2+',
    requires: ['corosync'],
    files: [
      ...programs('/usr/sbin', 'dlm_controld dlm_tool'),
      directory('/etc/dlm'),
      configFile('/etc/sysconfig/dlm', '# DLM_CONTROLD_OPTS=""\n'),
      unitFile(
        'dlm.service',
        '[Unit]\nDescription=dlm control daemon\nDocumentation=man:dlm_controld man:dlm.conf man:dlm_stonith\nRequires=corosync.service\nAfter=corosync.service\n\n[Service]\nType=notify\nEnvironmentFile=-/etc/sysconfig/dlm\nExecStartPre=/sbin/modprobe dlm\nExecStart=/usr/sbin/dlm_controld --foreground $DLM_CONTROLD_OPTS\n\n[Install]\nWantedBy=multi-user.target\n',
      ),
    ],
  },
];
