import { readFileSync } from 'node:fs';
import { parse } from 'yaml';

/** A file's text without the byte order mark and the carriage returns that an editor on Windows may have added. */
export const readText = (file) => readFileSync(file, 'utf8').replace(/^\ufeff|\r(?=\n)/g, '');

/**
 * `import text from './FILE?raw'` gives the same text on every system. `import value from './FILE.yaml?data'` gives the
 * parsed file: parsing YAML is slow, so it is done when bundling.
 */
export function contentFiles() {
  return {
    name: 'quorate-content-files',
    enforce: 'pre',
    load: {
      filter: { id: /(\.yaml\?data|\?raw)$/ },
      handler(id) {
        const file = id.slice(0, id.lastIndexOf('?'));
        this.addWatchFile(file);
        const value = id.endsWith('?raw') ? readText(file) : parse(readText(file));
        return { code: `export default ${JSON.stringify(value)};`, map: { mappings: '' }, moduleType: 'js' };
      },
    },
  };
}
