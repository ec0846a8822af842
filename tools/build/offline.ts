import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';

/** Makes the built page installable, and run without a network once it has been loaded. */
export function offline(): Plugin {
  return {
    name: 'quorate-offline',
    apply: 'build',
    generateBundle: {
      order: 'post',
      handler(_options, bundle) {
        const files = [
          './',
          './favicon.svg',
          ...Object.keys(bundle).filter((name) => !/\.(html|map)$/.test(name)),
        ].sort();
        const hash = createHash('sha1').update(files.join('\n'));
        for (const one of Object.values(bundle)) hash.update(one.type === 'chunk' ? one.code : one.source);
        const constants = `const FILES = ${JSON.stringify(files)};\nconst VERSION = '${hash.digest('hex').slice(0, 12)}';\n`;
        const source = readFileSync(join(import.meta.dirname, 'service-worker.js'), 'utf8');
        this.emitFile({ type: 'asset', fileName: 'service-worker.js', source: constants + source });
      },
    },
  };
}
