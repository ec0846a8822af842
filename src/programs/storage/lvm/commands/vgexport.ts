import type { Command } from '../command';
import { transfer } from './groups';

export const vgexportCommand: Command = transfer(true, 'Give volume groups up, for another host to import');
