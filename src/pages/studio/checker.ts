import type {
  ComparisonProgress,
  ProofProgress,
  Row,
  RowPicture,
  Scenario,
  Side,
} from '../../authoring/scenario/model';
import { findsSlip } from '../../explain/slip/in-script';
import type { LabFiles } from '../../lab/format/files';
import { problemsOf } from '../../lab/format/read-lab';
import { checkLab, reviewLab } from '../../lab/prover/check';
import type { Finding } from '../../lab/prover/finding';
import { findBuiltInLab } from './built-in';

export type Progress = { readonly finding: Finding } | { readonly done: number; readonly of: number };

/** The stages of `quorate lab check`, and those of a scenario. They run in workers that may be terminated at any time. */
export const checker = {
  read: problemsOf,
  review: (files: LabFiles) => reviewLab(files, { find: findBuiltInLab }),
  prove(files: LabFiles, tell: (progress: Progress) => void, allMutants: boolean) {
    return checkLab(files, {
      allMutants,
      find: findBuiltInLab,
      findsSlip,
      report: (finding) => tell({ finding }),
      progress: (done, of) => tell({ done, of }),
    });
  },
  compareScenario: async (scenario: Scenario, tell: (progress: ComparisonProgress) => void) =>
    (await import('../../authoring/scenario/compare')).compareScenario(scenario, tell),
  commonRow: async (scenario: Scenario, picture: RowPicture) =>
    (await import('../../authoring/scenario/compare')).commonRow(scenario, picture),
  proveScenario: async (scenario: Scenario, tell: (progress: ProofProgress) => void) =>
    (await import('../../authoring/scenario/prove')).proveScenario(scenario, tell),
  ownCluster: async () => (await import('./own-cluster')).ownCluster(),
  watchScenario: async (scenario: Scenario, row: Row, side: Side) =>
    (await import('./scenario-replay')).replayOf(scenario, row, side),
};

export type Checker = typeof checker;
