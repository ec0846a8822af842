import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { siteFiles } from './site-files.ts';
import type { WorkerBundle } from './workers.ts';

/** Makes the built page installable, and run without a network once it has been loaded. */
export function offline(workers: () => Promise<WorkerBundle>): Plugin {
  return {
    name: 'quorate-offline',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const files = ['./', ...(await siteFiles(['src/pages/student/boot.ts'], bundle, await workers()))];
        const hash = createHash('sha1').update(files.join('\n'));
        for (const one of Object.values(bundle)) hash.update(one.type === 'chunk' ? one.code : one.source);
        const constants = `const FILES = ${JSON.stringify(files)};\nconst VERSION = '${hash.digest('hex').slice(0, 12)}';\n`;
        const source = readFileSync(join(import.meta.dirname, 'service-worker.js'), 'utf8');
        this.emitFile({ type: 'asset', fileName: 'service-worker.js', source: constants + source });
      },
    },
  };
}
