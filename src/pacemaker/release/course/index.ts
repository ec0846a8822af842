import type { Release } from '../types';
import { cib } from './cib';
import { daemons } from './daemons';
import { display } from './display';
import { liveTools } from './live-tools';
import { scheduler } from './scheduler';
import { tools } from './tools';

/** Pacemaker 2.1.5. */
export const COURSE: Release = {
  version: '2.1.5',
  build: 'a3f44794f94',
  featureSet: '3.16.1',
  apiVersion: '2.25',
  cib,
  daemons,
  scheduler,
  display,
  tools,
  liveTools,
};
