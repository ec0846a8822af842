import { help } from '../course/help';
import type { PcsProfile } from '../profile';
import { commandLine } from './command-line';
import { resource, resourceCommands } from './resource';
import { status, statusCommands } from './status';
import { stonith, stonithCommands } from './stonith';

/** pcs 0.12.0.2, as Debian 13 has it. */
export const CURRENT: PcsProfile = {
  commandLine,
  commands: {
    ...resourceCommands,
    ...statusCommands,
    ...stonithCommands,
  },
  help,
  resource,
  status,
  stonith,
};
