import { converter } from './line-endings';

export const unix2dos = converter('DOS', (text) => text.replace(/\r?\n/g, '\r\n'));
