import { profileOf } from '../../../machine/distribution/profile';
import { isActive } from '../../../machine/units';
import type { Program } from '../../../shell/process';
import { ownSyntax } from '../../kit/own-syntax';
import { USAGE } from './httpd';

/** The front end of administrators: on CentOS it hands starts and stops to systemd. */
export const apachectl: Program = ownSyntax(
  {
    works: 'configtest graceful graceful-stop help restart start status stop',
    refused: 'fullstatus',
  },
  async (process, [verb = '', ...rest], admit) => {
    const { name, reportsFailedAction } = profileOf(process.machine).httpd;
    // Debian's also signals a server that the cluster has started.
    const isOutsideSystemd = name === 'apache2' && !isActive(process.machine, `${name}.service`);
    const runServer = async (...words: string[]) => {
      const status = await process.run([`/usr/sbin/${name}`, ...words]);
      if (status !== 0 && reportsFailedAction)
        await process.stdout.write(
          `Action '${[verb, ...rest].join(' ')}' failed.\nThe Apache error log may have more information.\n`,
        );
      return status;
    };

    admit(verb);
    switch (verb) {
      case 'start':
      case 'stop':
      case 'restart':
      case 'status':
        return process.run(['/usr/bin/systemctl', verb, `${name}.service`]);
      case 'graceful':
        if (process.env.APACHE_STARTED_BY_SYSTEMD || isOutsideSystemd)
          return process.run([`/usr/sbin/${name}`, '-k', verb]);
        return process.run(['/usr/bin/systemctl', 'reload', `${name}.service`]);
      case 'graceful-stop':
        return process.run(['/usr/bin/systemctl', 'stop', `${name}.service`]);
      case 'configtest':
        return runServer('-t');
      case '':
      case '-h':
      case 'help':
        await process.stderr.write(USAGE(`/usr/sbin/${name}`));
        return 1;
      default:
        return runServer(verb, ...rest);
    }
  },
);
