import type { Command } from '../command';
import { display } from '../report/display';

export const vgdisplayCommand: Command = display('vg', 'Describe volume groups', 'VG', '-s, --short  a line for each');
