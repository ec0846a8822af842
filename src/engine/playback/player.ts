import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { PlaybackView, Speed } from '../view';
import type { Playback } from './playback';
import type { Recording } from './recording';

/** Plays a recording, and stops on its last frame. */
export class RecordingPlayer implements Playback {
  readonly clock = this;
  readonly #wallClock: WallClock;
  #position = 0;
  #speed: Speed = 1;
  #wallTime: number;

  constructor(
    readonly recording: Recording,
    wallClock: WallClock,
  ) {
    this.#wallClock = wallClock;
    this.#wallTime = wallClock.now();
  }

  /** Only this moves the position on, so that the other parts of one view agree with it. */
  get world(): World {
    this.#advance();
    return this.recording.worldAt(this.#position);
  }

  get view(): PlaybackView {
    const { name, length, events, moments } = this.recording;
    return {
      ...name,
      elapsed: this.recording.worldAt(this.#position).now - moments[0].now,
      over: this.#isOver,
      track: { position: Math.min(length, this.#position), length, events },
    };
  }

  get speed(): Speed {
    return this.#isOver ? 0 : this.#speed;
  }

  leadingTo(shown: World): World[] {
    // By position, not by time: the fault strikes in the same instant as the first frame.
    return this.recording.upTo(this.#position).filter((world) => world !== shown);
  }

  /** Playing from the end begins again. */
  setSpeed(speed: Speed): void {
    this.#advance();
    if (this.#isOver && speed > 0) this.#position = 0;
    this.#speed = speed;
  }

  /** Pauses at a position of the recording. */
  seek(position: number): void {
    this.#position = Math.max(0, Math.min(this.recording.length, position));
    this.#speed = 0;
  }

  step(): void {
    this.seek(this.recording.events.find((position) => position > this.#position) ?? this.recording.length);
  }

  skipToEnd(): void {
    this.#position = this.recording.length;
  }

  get #isOver(): boolean {
    return this.#position >= this.recording.length;
  }

  #advance(): void {
    const now = this.#wallClock.now();
    this.#position += (now - this.#wallTime) * this.speed;
    this.#wallTime = now;
  }
}
