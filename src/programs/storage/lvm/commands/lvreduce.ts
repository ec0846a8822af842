import type { Command } from '../command';
import { resizing } from './lvresize';

export const lvreduceCommand: Command = resizing('Make a logical volume smaller', '[-]');
