import type { CommandChanges } from '../changes';
import { withOptions } from './change';

export const resourceCommands: CommandChanges = {
  'resource move': withOptions('', '--autodelete'),
  'resource show': null,
};
