import type { Command } from '../command';
import { resizing } from './lvresize';

export const lvextendCommand: Command = resizing('Make a logical volume larger', '[+]');
