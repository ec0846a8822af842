import type { ReactNode } from 'react';
import type { ExamResult } from '../../../../engine/ports';
import type { LabView } from '../../../../engine/view';
import { useMessages } from '../../../messages';
import { useOpensWhen } from '../../lab/pane/open-pane';
import { Pane, PaneOpener } from '../../lab/pane/Pane';
import { resultMessages } from '../messages';
import { FINDINGS, useChosenTile } from './chosen-tile';
import { TileReport } from './TileReport';

interface Props {
  readonly lab: LabView;
  readonly result: ExamResult;
  /** A failure is reported without being asked. */
  readonly opensAtOnce: boolean;
  /** The cards of the failure. */
  readonly children?: ReactNode;
}

/** What a finished test has seen: its failure, or the tile that was pressed. The button stays here. */
export function Findings({ lab, result, opensAtOnce, children }: Props) {
  const t = useMessages(resultMessages);
  const hasChosen = useChosenTile(({ id }) => id !== null);
  const hasFailed = result.faults.some(({ verdict }) => verdict !== 'passed');
  useOpensWhen(hasFailed && opensAtOnce, FINDINGS);
  if (!hasFailed && !hasChosen) return null;

  return (
    <>
      <PaneOpener pane={FINDINGS}>{t.findings}</PaneOpener>
      <Pane id={FINDINGS} title={t.findings}>
        <TileReport lab={lab} result={result} />
        {children}
      </Pane>
    </>
  );
}
