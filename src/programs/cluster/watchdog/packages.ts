import { configFile, directory, type Package, programs, unitFile } from '../../../machine/packages/package';

const UNIT = `[Unit]
Description=watchdog daemon

[Service]
ExecStart=/usr/sbin/watchdog --foreground

[Install]
WantedBy=multi-user.target
`;

const CONFIG = `# Each program in this directory is called with "test" at every interval.
#test-directory = /etc/watchdog.d
#interval = 1
#test-timeout = 60

# A program that has failed for so many seconds is called with "repair".
# If that doesn't help, the machine reboots.
#retry-timeout = 60
#repair-maximum = 1
`;

export const packages: readonly Package[] = [
  {
    name: 'watchdog',
    version: '5.16-2.el9',
    architecture: 'x86_64',
    repository: 'appstream',
    download: 108,
    installed: 250,
    summary: 'Reboots the machine when a health check fails',
    files: [
      ...programs('/usr/sbin', 'watchdog'),
      configFile('/etc/watchdog.conf', CONFIG),
      directory('/etc/watchdog.d'),
      unitFile('watchdog.service', UNIT),
    ],
  },
];
