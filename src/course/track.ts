import source from '../../content/course/track.yaml?data';
import { trackSchema } from './schema';

/** The stages of the track "Split brain and fencing", in order. */
export const TRACK = trackSchema.parse(source);
