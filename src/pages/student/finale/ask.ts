import type { PlaybackRequests } from '../../../engine/playback/requests';
import { engine } from '../../shared/state/engine';

/** Asks the engine about what plays on the stage. */
export function askPlayback<Name extends keyof PlaybackRequests>(
  name: Name,
  ...params: Parameters<PlaybackRequests[Name]>
) {
  return engine().ask('playback', [name, ...params]) as ReturnType<PlaybackRequests[Name]>;
}
