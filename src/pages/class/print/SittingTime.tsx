import type { SatPaper } from '../../../classroom/sittings/protocol';
import { useMessages } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { classMessages } from '../messages';

/** The time that a sitting had, with any change by the instructor, and how it ended. */
export function SittingTime({ sitting: { startedAt, deadline, end }, isReopened }: SatPaper) {
  const words = useMessages(classMessages);
  const language = useSettings((settings) => settings.language);
  const timeOf = (at: number) => new Date(at).toLocaleTimeString(language);
  const minutes = Math.round((deadline - startedAt) / 6_000) / 10;

  return (
    <>
      <p>{isReopened ? words.sat.reopened(timeOf(deadline)) : words.minutes(minutes)}</p>
      <p>
        {words.sat.began(timeOf(startedAt))} {end && words.sat[end.by](timeOf(end.at))}
      </p>
    </>
  );
}
