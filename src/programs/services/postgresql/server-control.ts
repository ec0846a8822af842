import { type Launch, spawnPostgres } from '../../../servers/postgresql/server';
import type { Process } from '../../../shell/process';

export const spawn = (process: Process, launch: Launch) =>
  process.transact((world, machine) =>
    spawnPostgres(world, machine, process.credentials.uid, { ...launch, unconfined: true }),
  );
