/** The block that defines a tracked file. */
import type { TrackedFile, VrrpTrack } from '../../../world/keepalived';
import type { Context } from './context';
import { readWeight } from './tracks';

export function readTrackedFile({ parser, files, trackable }: Context): void {
  const name = parser.value();
  const track: VrrpTrack = { kind: 'file', name, weight: 1, isReversed: false };
  const file: TrackedFile = { name, path: '', value: 0 };
  parser.block({
    file: () => (file.path = parser.value()),
    weight: () => readWeight(parser, track, 'track_file'),
    init_file() {
      const value = Number(parser.words.find((word) => /^-?\d+$/.test(word)) ?? 0);
      file.initial = { value, overwrites: parser.words.includes('overwrite') };
    },
  });

  if (file.path === '') parser.report(`No file set for track_file ${name} - ignoring`);
  else {
    files.push(file);
    trackable.push(track);
  }
}
