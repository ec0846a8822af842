import type { Command } from '../command';
import { display, MAPS } from '../report/display';

export const lvdisplayCommand: Command = display('lv', 'Describe logical volumes', 'VG|LV', MAPS);
