import type { Command } from '../command';
import { transfer } from './groups';

export const vgimportCommand: Command = transfer(false, 'Take exported volume groups');
