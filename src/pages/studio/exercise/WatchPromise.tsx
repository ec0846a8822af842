import { useEffect, useState } from 'react';
import type { Row, RowPicture, Scenario } from '../../../authoring/scenario/model';
import { showErrorNotice } from '../notices';
import { Screen } from '../scenario/Screen';
import { runInWorker } from '../scenario/scenario-worker';
import { useStepMessages } from '../scenario/use-step-messages';
import { Watch } from '../scenario/Watch';

/** A promise is tried on every node. This plays its fault on the one that serves, as a recorded scenario does. */
export function WatchPromise({
  scenario,
  picture,
  close,
}: {
  scenario: Scenario;
  picture: RowPicture;
  close: () => void;
}) {
  const t = useStepMessages();
  const [row, setRow] = useState<Row>();

  useEffect(() => {
    const fail = (error: unknown) => {
      showErrorNotice(error);
      close();
    };
    return runInWorker(async (calls) => {
      const played = await calls.commonRow(scenario, picture);
      if (played) setRow(played);
      else fail(t.notCompared);
    }, fail);
  }, [scenario, picture, close, t]);

  return row ? <Watch scenario={scenario} row={row} close={close} /> : <Screen title={t.comparing} />;
}
