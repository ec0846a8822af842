import { bytesOf, textOf } from '../../../machine/bytes';
import {
  FileError,
  listDirectory,
  makeDirectory,
  readFileIfThere,
  removeFile,
  writeFile,
} from '../../../machine/files';
import { strftime } from '../../../machine/strftime';
import { configDirectory, LioError, lioOf, saveFile } from '../../../servers/lio/state';
import type { Machine } from '../../../world/machine';
import type { World } from '../../../world/world';
import { gzip } from '../../text/archive/gzip';
import type { Context } from './node';
import { preference } from './preferences';
import { savedText } from './saved-form';

/** Throws LioError. */
export function writeConfig(world: World, machine: Machine, path: string): void {
  try {
    writeFile(machine, path, savedText(lioOf(machine)), {
      time: world.epoch + world.now,
      mode: 0o600,
      makeParents: true,
    });
  } catch (error) {
    throw error instanceof FileError ? new LioError(`Could not open ${path}`) : error;
  }
}

/** Keeps a copy of the file that is about to be replaced, unless the latest copy is the same. */
function backUp({ world, machine, out, preferences }: Context): void {
  const old = readFileIfThere(machine, saveFile(machine));
  if (old === undefined) return;
  const time = world.epoch + world.now;
  const folder = `${configDirectory(machine)}/backup/`;
  const path = `${folder}saveconfig-${strftime('%Y%m%d-%H:%M:%S', time)}-json.gz`;
  const copies = () => listDirectory(machine, folder).filter((name) => name.startsWith('saveconfig-'));
  const packed = textOf(gzip.pack(bytesOf(old)));
  const kept = Number(preference(preferences, 'max_backup_files'));
  try {
    makeDirectory(machine, folder, { time, parents: true, mode: 0o600 });
    if (readFileIfThere(machine, folder + copies().at(-1)) === packed) return;
    writeFile(machine, path, packed, { time, mode: 0o600 });
    for (const name of copies().reverse().slice(kept)) removeFile(machine, folder + name, { time });
    out.info(`Last ${kept} configs saved in ${folder}.`);
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    out.display(`Could not create backup file ${path}: ${error.text}.`);
  }
}

/** Throws LioError. */
export function saveConfig(context: Context, path = saveFile(context.machine)): void {
  if (path === saveFile(context.machine)) backUp(context);
  writeConfig(context.world, context.machine, context.absolute(path));
  context.out.info(`Configuration saved to ${path}`);
}
