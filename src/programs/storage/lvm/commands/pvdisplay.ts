import type { Command } from '../command';
import { display, MAPS } from '../report/display';

export const pvdisplayCommand: Command = display('pv', 'Describe physical volumes', 'PV', MAPS);
