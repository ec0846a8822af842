import type { World } from '../../world/world';
import type { WallClock } from '../clock/wall-clock';
import type { PlaybackView, Speed } from '../view';
import type { Playback } from './playback';
import type { Recording } from './recording';

/** Playing time in ms for which a recording's end stays in sight before the next one begins. */
const HOLD_MS = 1_200;

/** Plays recordings one after another, and stops on the last frame of the last one. */
export class RecordingPlayer implements Playback {
  readonly clock = this;
  readonly #recordings: readonly Recording[];
  readonly #wallClock: WallClock;
  #index = 0;
  #position = 0;
  #speed: Speed = 1;
  #wallTime: number;

  constructor(
    recordings: readonly Recording[],
    wallClock: WallClock,
    /** All trials of the exam that is played, also those after a failure. */
    readonly finale?: readonly string[],
  ) {
    this.#recordings = recordings;
    this.#wallClock = wallClock;
    this.#wallTime = wallClock.now();
  }

  get recording(): Recording {
    return this.#recordings[this.#index] as Recording;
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
      finale: this.finale,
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

  /** Pauses at a position of the current recording. */
  seek(position: number): void {
    this.#position = Math.max(0, Math.min(this.recording.length, position));
    this.#speed = 0;
  }

  step(): void {
    this.seek(this.recording.events.find((position) => position > this.#position) ?? this.recording.length);
  }

  /** Goes on where another player is, if that shows the same worlds. */
  resumeFrom(other: RecordingPlayer): void {
    if (other.recording.moments !== this.recording.moments) return;
    this.#position = other.#position;
    this.#speed = other.#speed;
  }

  skipToEnd(): void {
    this.#index = this.#recordings.length - 1;
    this.#position = this.recording.length;
  }

  get #isLast(): boolean {
    return this.#index === this.#recordings.length - 1;
  }

  get #isOver(): boolean {
    return this.#isLast && this.#position >= this.recording.length;
  }

  #advance(): void {
    const now = this.#wallClock.now();
    this.#position += (now - this.#wallTime) * this.speed;
    this.#wallTime = now;
    if (this.#isLast || this.#position < this.recording.length + HOLD_MS) return;
    this.#index++;
    this.#position = 0;
  }
}
