import { useSettings } from '../state/settings';
import { en, type TimelineWords } from './messages';
import { ko } from './ko';

/** The timeline's own words: they come with it. */
export const useTimelineWords = (): TimelineWords => (useSettings((settings) => settings.language) === 'ko' ? ko : en);
