import { converter } from './line-endings';

export const dos2unix = converter('Unix', (text) => text.replace(/^\ufeff|\r(?=\n)/g, ''));
