import { randomHex } from '../../../kernel/random';
import { credentialsFor } from '../../../machine/accounts';
import { hashOf } from '../../../servers/mysql/accounts';
import { serverOptions } from '../../../servers/mysql/config';
import { isMariadb } from '../../../servers/mysql/flavour';
import { isEmpty, report } from '../../../servers/mysql/server';
import { orRefuse } from '../../kit/database';
import { refuse } from '../../kit/errors';
import { programName } from '../../kit/program';
import { install, serve, serverTool, settingsOf } from './server-tool';

export const mysqld = serverTool(async (process, args) => {
  if (args.includes('--print-defaults')) {
    const options = orRefuse(() =>
      serverOptions(
        process.machine,
        args.filter((word) => word !== '--print-defaults'),
      ),
    );
    return process.stdout.write(
      `${programName(process)} would have been started with the following arguments:\n${options.join(' ')} \n`,
    );
  }
  const how = !isMariadb(process.machine) && args.find((word) => /^--initialize(-insecure)?$/.test(word));
  if (!how) return serve(process, args);
  const settings = settingsOf(
    process,
    args.filter((word) => word !== how),
  );
  if (!isEmpty(process.machine, settings.datadir))
    refuse('[ERROR] [Server] --initialize specified but the data directory has files in it. Aborting.');
  const password = how === '--initialize' ? process.transact((world) => randomHex(world, 12)) : '';
  await install(process, settings, hashOf(password));
  if (!password) return;
  const logger = {
    pid: process.pid,
    log: settings.log_error ?? null,
    owner: credentialsFor(process.machine, settings.user ?? '') ?? process.credentials,
  };
  const line = process.transact((world, machine) =>
    report(world, machine, logger, 'Note', `A temporary password is generated for root@localhost: ${password}`),
  );
  if (!logger.log) await process.stderr.write(`${line}\n`);
});
