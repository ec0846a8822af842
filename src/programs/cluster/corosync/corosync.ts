import { COROSYNC_CONF } from '../../../corosync/config';
import { configWarnings, loadConfig } from '../../../corosync/problems';
import { COROSYNC_VERSION } from '../../../corosync/startup';
import { notSimulated } from '../../../kernel/support';
import { profileOf } from '../../../machine/distribution/profile';
import { normalizePath, readFileIfThere } from '../../../machine/files';
import { strftimeExtended } from '../../../machine/strftime';
import { failWith } from '../../kit/errors';
import { letters } from '../../kit/options';
import { program } from '../../kit/program';

const DAEMON_USAGE = `usage:
        -c     : Read this file instead of corosync.conf.
        -f     : Do not detach from the terminal.
        -t     : Only check the configuration.
        -v     : Print the version and how it was built.
`;

/** The daemon run by hand: its version and the test of a configuration. Starting it is systemd's. */
export const corosync = program(
  {
    options: letters('c:ftv', { harmless: 'f' }),
    usage: DAEMON_USAGE,
  },
  async (process, options) => {
    if (options.has('v')) {
      const lines = [
        `Corosync Cluster Engine, version '${COROSYNC_VERSION}'`,
        '',
        `Built-in features: ${profileOf(process.machine).corosync.features}`,
        'Available crypto models: nss openssl',
        'Available compression models: zlib lz4 lz4hc lzo2 lzma bzip2 zstd',
      ];
      return process.stdout.write(`${lines.join('\n')}\n`);
    }
    const loaded = loadConfig(process.world, process.machine, options.value('c'), process.cwd);
    const text = readFileIfThere(process.machine, normalizePath(options.value('c') ?? COROSYNC_CONF, process.cwd));
    const format = /^\s*timestamp:\s*on\s*$/m.test(text ?? '') ? '%b %d %T' : '%b %d %T.%3N';
    const stamp = (level: string) =>
      `${strftimeExtended(format, process.world.epoch + process.world.now)} ${level.padEnd(7)} [MAIN  ]`;
    if (loaded.kind === 'problem') {
      const { problem } = loaded;
      if (problem.exitsAt === null) return failWith(process, problem.message, problem.status);
      await process.stderr.write(`${stamp('error')} ${problem.message}\n`);
      const exit = `Corosync Cluster Engine exiting with status ${problem.status} at ${problem.exitsAt}.`;
      return failWith(process, `${stamp('error')} ${exit}`, problem.status);
    }
    if (!options.has('t'))
      return process.machine.corosync
        ? failWith(process, `${stamp('error')} Another Corosync instance is already running.`, 9)
        : failWith(process, `corosync: ${notSimulated('starting the daemon by hand', 'systemctl start corosync')}`, 1);
    for (const warning of configWarnings(loaded.settings))
      await process.stderr.write(`${stamp('warning')} ${warning}\n`);
    await process.stderr.write(`${stamp('notice')} Corosync Cluster Engine exiting normally\n`);
    return 0;
  },
);
