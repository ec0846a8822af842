import { useEffect, useMemo, useState } from 'react';
import type { Row, RowPicture, Scenario, Side } from '../../../authoring/scenario/model';
import { frameAt, type Recording, unpackFrames } from '../../../engine/figures/recording';
import { useMessages, useTranslate } from '../../messages';
import { TimeStrip } from '../../shared/ui/TimeStrip';
import { RecordedScene } from '../../student/figure/RecordedScene';
import { usePlayhead } from '../../student/figure/use-playhead';
import { prefersStills } from '../../student/finale/stills';
import { showErrorNotice } from '../notices';
import { Screen } from './Screen';
import { StatusMark } from './StatusMark';
import { runInWorker } from './scenario-worker';
import { SIDES } from './TestRow';
import styles from './TestStep.module.css';
import { useStepMessages } from './use-step-messages';
import { Waiting } from './Waiting';

/** Simulated milliseconds per real one. */
const RATE = 2;

type Films = Readonly<Record<Side, Recording>>;

interface Props {
  readonly scenario: Scenario;
  /** A promise has no row, since it is tried on every node. Its kind of fault is played on the one that serves. */
  readonly fault: Row | RowPicture;
  readonly close: () => void;
}

/** One fault on both clusters, side by side. */
export function Watch({ scenario, fault, close }: Props) {
  const t = useStepMessages();
  const translate = useTranslate();
  const [played, setPlayed] = useState<{ row: Row; films: Films }>();

  useEffect(() => {
    const fail = (error: unknown) => {
      showErrorNotice(error);
      close();
    };
    return runInWorker(async (calls) => {
      const row = typeof fault === 'string' ? await calls.commonRow(scenario, fault) : fault;
      if (!row) return fail(t.notCompared);

      const broken = await calls.watchScenario(scenario, row, 'broken');
      const repaired = await calls.watchScenario(scenario, row, 'repaired');
      setPlayed({ row, films: { broken, repaired } });
    }, fail);
  }, [scenario, fault, close, t]);

  const name = typeof fault === 'string' ? played?.row.name : fault.name;

  return (
    <Screen title={name ? translate(name) : t.comparing} back={{ label: t.backToTests, close }}>
      {played ? <Player {...played} /> : <Waiting text={t.preparing} />}
    </Screen>
  );
}

function Player({ row, films }: { row: Row; films: Films }) {
  const t = useStepMessages();
  const { clock } = useMessages();
  const translate = useTranslate();
  const frames = useMemo(
    () => ({ broken: unpackFrames(films.broken), repaired: unpackFrames(films.repaired) }),
    [films],
  );
  const events = useMemo(
    () => SIDES.flatMap((side) => films[side].changes.map(({ elapsed }) => elapsed)).sort((one, other) => one - other),
    [films],
  );
  const duration = Math.max(films.broken.duration, films.repaired.duration);
  const initial = prefersStills() ? duration : 0;
  const { position, isPlaying, playFrom, seek, togglePlay } = usePlayhead({ duration, initial, rate: RATE, events });
  const time = t.seconds(Math.round(position / 1000));

  // biome-ignore lint/correctness/useExhaustiveDependencies: it starts once
  useEffect(() => playFrom(initial), []);

  return (
    <>
      <div className={styles.films}>
        {SIDES.map((side) => (
          <section key={side} aria-label={t.sides[side]}>
            <h3>{t.sides[side]}</h3>
            <p className={styles.outcome}>
              <StatusMark status={row[side].isGood ? 'good' : 'bad'} />
              {translate(row[side].text)}
            </p>
            <div className={styles.film}>
              <RecordedScene frame={frameAt(frames[side], position)} position={position} />
            </div>
          </section>
        ))}
      </div>
      <div>
        <TimeStrip
          from={0}
          to={duration}
          position={position}
          isPlaying={isPlaying}
          names={{ pause: clock.pause, slider: clock.title, position: time }}
          onTogglePlay={togglePlay}
          onSeek={seek}
        >
          <span className={styles.time}>{time}</span>
        </TimeStrip>
      </div>
    </>
  );
}
