import type { SittingState, SittingWork } from '../../../../classroom/sittings/protocol';
import { useMessages, useTranslate } from '../../../messages';
import { download } from '../../../shared/files/download';
import { showError } from '../../../shared/state/actions';
import { useSettings } from '../../../shared/state/settings';
import type { Membership } from '../live/membership';
import { examOf } from './exams';
import { sittingMessages } from './messages';
import { openWork } from './sitting';
import { useSitting } from './state';

/** In the class bar: the sittings whose work the class server lacks, each with a file for the instructor. */
export function MissingWorkNotice({ member }: { member: Membership }) {
  const missing = useSitting((state) => state.missing);
  const open = useSitting((state) => state.open?.sitting);
  const isOpenMissing = useSitting((state) => state.open?.problem === 'missing');
  const stored = missing?.student === member.id ? missing.works.filter(({ sitting }) => sitting.id !== open?.id) : [];

  return (
    <>
      {open && isOpenMissing && <Notice member={member} sitting={open} read={openWork} />}
      {stored.map((work) => (
        <Notice key={work.sitting.id} member={member} sitting={work.sitting} read={() => work} />
      ))}
    </>
  );
}

interface Props {
  readonly member: Membership;
  readonly sitting: SittingState;
  readonly read: () => SittingWork | undefined;
}

function Notice({ member, sitting, read }: Props) {
  const t = useMessages(sittingMessages).missing;
  const translate = useTranslate();
  const exam = examOf(member, sitting.lab);
  const isStillRunning = exam?.sittings.some(({ id, end }) => id === sitting.id && !end);

  const save = async () => {
    const { workText } = await import('../../../../classroom/sittings/work-text');
    const work = read();
    const { language } = useSettings.getState();
    if (work) download(`${member.name}-${sitting.lab}.txt`, workText(work, member.name, language), 'text/plain');
  };

  return (
    <div className="class-offer">
      <b role="alert">
        {t.lacks(exam ? translate(exam.title) : sitting.lab)} {isStillRunning ? t.sendAgain : t.handOver}
      </b>
      <button type="button" className="button primary" onClick={() => void save().catch(showError)}>
        {t.save}
      </button>
    </div>
  );
}
