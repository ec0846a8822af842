import { FileError } from '../../../machine/files';
import type { Process } from '../../../shell/process';
import type { Place } from '../../../storage/io';
import { complain } from '../../system/coreutils/common';
import { openDevice } from './access';
import { canonical } from './findmnt';

export async function each(
  process: Process,
  names: readonly string[],
  change: (place: Place) => string | undefined,
): Promise<number> {
  let status = 0;
  for (const name of names) {
    try {
      const device = await openDevice(process, canonical(process, name), 'write');
      const problem = process.transact((world, machine) => change({ world, machine, device }));
      if (problem === undefined) continue;
      await complain(process, `${name}: ${problem}`);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      await complain(process, `cannot open ${name}: ${error.text}`);
    }
    status = 255;
  }
  return status;
}
