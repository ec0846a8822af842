import { useMemo } from 'react';
import { stopsOf } from '../../../course/figures';
import type { Explainer } from '../../../course/schema';
import { figureFrameAt, type Recording, unpackFrames } from '../../../engine/figures/recording';
import type { Millis } from '../../../world/time';
import { useTranslate } from '../../messages';
import { useSettings } from '../../shared/state/settings';
import { sentenceOf } from '../topology/statements/sentence';
import { RecordedScene } from './RecordedScene';

interface Props {
  readonly explainer: Explainer;
  readonly recording: Recording;
  readonly position: Millis;
  readonly isPlaying: boolean;
  readonly value: string;
  /** Absent while the knob is locked. */
  readonly onTurn?: (value: string) => void;
}

/** A figure's picture. It is loaded lazily, since a chapter's text must not wait for the topology's code. */
export default function FigureScene({ explainer, recording, position, isPlaying, value, onTurn }: Props) {
  const translate = useTranslate();
  const language = useSettings((settings) => settings.language);
  const frames = useMemo(() => unpackFrames(recording), [recording]);
  const frame = figureFrameAt(frames, position);

  const stops = stopsOf(explainer).map(({ value, label }) => ({
    value,
    label: typeof label === 'string' ? label : translate(label),
  }));
  const cut =
    explainer.control === 'cut' ? { name: translate(explainer.knob), stops, value, onChange: onTurn } : undefined;

  return (
    <>
      <RecordedScene frame={frame} position={position} aspects={explainer.draws} cut={cut} />

      {/* The picture changes faster than a screen reader speaks, so it is described once time stands still. */}
      <p className="spoken" role="status">
        {!isPlaying && position > 0 && sentenceOf(frame.view, language).title}
      </p>
    </>
  );
}
