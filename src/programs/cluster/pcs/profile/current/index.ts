import { help } from '../course/help';
import type { PcsProfile } from '../profile';
import { commandLine } from './command-line';
import { resourceCommands } from './resource';

/** pcs 0.12.0.2, as Debian 13 has it. */
export const CURRENT: PcsProfile = {
  commandLine,
  commands: {
    ...resourceCommands,
  },
  help,
};
