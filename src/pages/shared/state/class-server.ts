import { CLASS_SERVER_META } from '../../../classroom/live/page-marker';

export const isOnClassServer = (): boolean => document.querySelector(`meta[name=${CLASS_SERVER_META}]`) !== null;
