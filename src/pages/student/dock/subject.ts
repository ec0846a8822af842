import stagedLabs from 'virtual:staged-labs';
import track from '../../../../content/course/track.yaml?raw';

/** Read by pattern, because the first screen can't wait for a YAML parser. */
const TRACK_LABS = [...track.matchAll(/^ +labs: \[(.*)\]/gm)].flatMap(([, labs = '']) => labs.split(', '));

/** Whether a built-in activity is about watching faults, or names a subject to draw. Others keep the large terminal. */
export function hasWideStage(activity: string): boolean {
  const [kind, name = ''] = activity.split(' ');
  return kind === 'lab' ? [...TRACK_LABS, ...stagedLabs].includes(name) : name !== 'bare';
}
