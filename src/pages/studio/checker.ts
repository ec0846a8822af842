import type { LabFiles } from '../../lab/format/files';
import { problemsOf } from '../../lab/format/read-lab';
import { checkLab, reviewLab } from '../../lab/prover/check';
import type { Finding } from '../../lab/prover/finding';
import { find } from './built-in';

export type Progress = { readonly finding: Finding } | { readonly done: number; readonly of: number };

/** What `quorate lab check` does, from the quickest to the most thorough. It runs in workers that may be ended at any time. */
export const checker = {
  read: problemsOf,
  review: (files: LabFiles) => reviewLab(files, { find }),
  prove(files: LabFiles, watcher: MessagePort) {
    const tell = (progress: Progress) => watcher.postMessage(progress);
    return checkLab(files, {
      find,
      report: (finding) => tell({ finding }),
      progress: (done, of) => tell({ done, of }),
    });
  },
};

export type Checker = typeof checker;
