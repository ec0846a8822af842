import { appstream, configFile, directory, type Package, programs, unitFile } from '../../../machine/packages/package';

const UNIT = `[Unit]
Description=Stock levels over HTTP
After=network.target

[Service]
Type=forking
PIDFile=/run/stockd.pid
ExecStart=/usr/sbin/stockd

[Install]
WantedBy=multi-user.target
`;

export const packages: readonly Package[] = [
  {
    name: 'stockd',
    version: '1.0-1.el9',
    ...appstream,
    download: 14,
    installed: 24,
    summary: 'A small web service to practise resource agents on',
    note: 'stockd exists only in Quorate. It stands for an application of your own.',
    files: [
      ...programs('/usr/sbin', 'stockd'),
      directory('/etc/stockd'),
      configFile('/etc/stockd/stock.csv', 'apples,12\npears,7\n'),
      unitFile('stockd.service', UNIT),
    ],
  },
];
