import { Fragment } from 'react';
import type { Debrief } from '../../../../drills/debrief';
import type { RepairStep } from '../../../../drills/repair';
import { useMessages, useTranslate } from '../../../messages';
import { CommandLine } from '../../../shared/markdown/CommandLine';
import { Fold } from '../Fold';
import { resultMessages } from '../messages';
import { answerMessages } from './messages';

/** Every step of one repair, in order, under what each is for. */
export function ModelRepair({ debrief: { repair, causes } }: { debrief: Debrief }) {
  const t = useMessages(answerMessages);
  const { solution } = useMessages(resultMessages);
  const translate = useTranslate();
  const headingOf = (purpose: RepairStep['purpose']) => {
    if (typeof purpose === 'string') return t.purposes[purpose];
    const cause = causes[purpose];
    return cause && t.purposes.cure(translate(cause.title));
  };
  return (
    <Fold title={solution}>
      <p className="goal-reason">{repair.unmet ? t.repairFails(translate(repair.unmet)) : t.repairWorks}</p>
      {repair.steps.map(({ machine, command, line, purpose }, at) => (
        <Fragment key={`${line} ${machine}`}>
          {purpose !== repair.steps[at - 1]?.purpose && <h3>{headingOf(purpose)}</h3>}
          <CommandLine machine={machine} text={command} />
        </Fragment>
      ))}
    </Fold>
  );
}
