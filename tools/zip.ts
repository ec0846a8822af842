// `npm run build:zip`: packs the built site as quorate.zip, to be unpacked on any web server.
import { readFileSync, writeFileSync } from 'node:fs';
import { zipSync } from 'fflate';
import { filesBelow, sourcePath } from './build/graph';

const entries = filesBelow(['dist']).map((path) => [sourcePath(path).replace('dist', 'quorate'), readFileSync(path)]);
writeFileSync('quorate.zip', zipSync(Object.fromEntries(entries)));
console.log(`quorate.zip: ${entries.length} files`);
