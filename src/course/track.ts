import source from '../../content/course/track.yaml?data';
import { trackSchema } from './schema';

/** The chapter that defines split brain and fencing. */
export const TRACK_INTRODUCTION = 'spof';

/** The stages of the track "Split brain and fencing", in order. */
export const TRACK = trackSchema.parse(source);
