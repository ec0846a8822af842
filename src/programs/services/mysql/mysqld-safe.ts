import { credentialsFor } from '../../../machine/accounts';
import { exists, makeDirectory, parentPath } from '../../../machine/files';
import { orRefuse } from '../../kit/database';
import { serve, serverTool, settingsOf } from './server-tool';

export const mysqldSafe = serverTool(async (process, args) => {
  const { datadir, user = 'mysql', pid_file: pidFile } = settingsOf(process, args);
  const owner = credentialsFor(process.machine, user);
  if (owner && pidFile && !exists(process.machine, parentPath(pidFile)))
    orRefuse(() =>
      process.transact((world, machine) =>
        makeDirectory(machine, parentPath(pidFile), {
          as: process.credentials,
          time: world.epoch + world.now,
          uid: owner.uid,
          gid: owner.gid,
        }),
      ),
    );
  await process.stdout.write(`mysqld_safe Starting mariadbd daemon with databases from ${datadir}\n`);
  await serve(process, [...args, `--user=${user}`]);
});
