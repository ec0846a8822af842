import type { Plugin } from 'vite';
import { siteFiles } from './site-files.ts';
import type { WorkerBundle } from './workers.ts';

const PAGES = {
  'index.html': 'src/pages/student/boot.ts',
  'class.html': 'src/pages/class/main.tsx',
  'lms.html': 'src/pages/class/lms/frame.ts',
};

/** Lists the files of a SCORM or cmi5 package. It has no studio, and installs no service worker on the LMS's origin. */
export function lmsFiles(workers: () => Promise<WorkerBundle>): Plugin {
  return {
    name: 'quorate-lms-files',
    apply: 'build',
    generateBundle: {
      order: 'post',
      async handler(_options, bundle) {
        const files = [...Object.keys(PAGES), ...siteFiles(Object.values(PAGES), bundle, await workers())];
        this.emitFile({ type: 'asset', fileName: 'lms-files.json', source: JSON.stringify(files.sort()) });
      },
    },
  };
}
