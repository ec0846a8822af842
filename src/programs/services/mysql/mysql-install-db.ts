import { isInitialised } from '../../../servers/mysql/server';
import { install, serverTool, settingsOf } from './server-tool';

export const installDb = serverTool(async (process, args) => {
  const own = /^--(force|rpm|auth-root-authentication-method=(normal|socket))$/;
  const settings = settingsOf(
    process,
    args.filter((word) => !own.test(word)).map((word) => word.replace('--ldata=', '--datadir=')),
  );
  if (isInitialised(process.machine, settings.datadir))
    return process.stdout.write('mysql.user table already exists!\nRun mysql_upgrade, not mysql_install_db\n');
  await process.stdout.write(`Installing MariaDB/MySQL system tables in '${settings.datadir}' ...\n`);
  await install(process, settings, args.some((word) => word.endsWith('-method=normal')) ? '' : undefined);
  await process.stdout.write('OK\n');
});
